//! How the table of a class was read, and the controls that choose other columns.

use lab_list::marking::submissions::{Choice, Reading};
use web_sys::HtmlSelectElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

pub fn draw(reading: &Reading, choice: &Choice, on_choice: &Callback<Choice>) -> Tag {
    let select = |label: &'static str, field: fn(&mut Choice) -> &mut Vec<String>| {
        let mut choice = choice.clone();
        let chosen = field(&mut choice).concat().parse().unwrap_or(0_usize);
        let titles = reading.columns.iter().map(|column| ["column ", column].concat());
        let options = ["detect".to_owned()].into_iter().chain(titles).enumerate();
        // A browser reads `selected` only of a new option, so an option's key changes with the choice.
        let option = |(nth, title): (usize, String)| {
            tag!(option, selected: nth == chosen).text(title).key(format!("{chosen}:{nth}"))
        };
        let choose = on_choice.reform(move |event: Event| {
            let number = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            let mut choice = choice.clone();
            *field(&mut choice) = Vec::from_iter((number > 0).then(|| number.to_string()));
            choice
        });
        tag!(label).text(label).child(tag!(select).children(options.map(option)).changed(choose))
    };
    let flipped = Choice { has_header: Some(!reading.has_header), ..choice.clone() };
    let header = tag!(input, "type": "checkbox")
        .checked(reading.has_header)
        .changed(on_choice.reform(move |_| flipped.clone()));
    let controls = tag!(div, class: "row")
        .child(select("Name column", |choice| &mut choice.names))
        .child(select("Link column", |choice| &mut choice.links))
        .child(tag!(label).child(header).text("Header row"));
    tag!(div, class: "class-columns", hidden: reading.notes.is_empty())
        .child(tag!(p, class: "soft").text(reading.notes.join(" ")))
        .maybe((!reading.columns.is_empty()).then_some(controls))
}
