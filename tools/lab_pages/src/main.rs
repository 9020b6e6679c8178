//! Prints what the static page of each lab shows, as JSON. The bundler makes `lab/SLUG/index.html` of it.
//!
//! This is a program of its own, so that the bundler is compiled without the labs.

mod lesson;
mod opening;
#[cfg(test)]
mod pictures;
mod render;

use std::process::ExitCode;

use lab_kit::Entry;
use lab_kit::view::stage;
use labs::on_call;
use serde_json::{Value, json};
use widgets::tag;

/// What the page needs beside the site's style sheet. In the app, the guide's comes with its code.
const STYLE: &str = concat!(
    include_str!("../../../style/guide.css"),
    include_str!("../../../style/static_page.css")
);

fn main() -> ExitCode {
    // A build without npm has no engine for scripts. That lab gets no page, and says in the app what is missing.
    let opens = |lab: &&Entry| lab.start(lab.recipe(&lab.presets[0])).is_ok();
    match labs::entries()
        .filter(opens)
        .map(page)
        .chain(on_call::stills().into_iter().map(outage).map(Ok))
        .collect()
    {
        Ok(pages) => {
            println!("{}", Value::Array(pages));
            ExitCode::SUCCESS
        }
        Err(why) => {
            eprintln!("error: {why}");
            ExitCode::FAILURE
        }
    }
}

fn page(lab: &Entry) -> Result<Value, String> {
    let card = &lab.card;
    let opening = opening::opening(lab)
        .map_err(|why| format!("the lab {} does not reach its first stop: {why}", card.slug))?;
    let main = tag!(main).child(opening).child(lesson::lesson(lab));
    let body = tag!(div, id: "static-page", class: "lab-page")
        .child(opening::header(tag!(h1, class: "title").text(card.title)))
        .child(main);
    Ok(json!({
        "slug": card.slug,
        "title": card.title,
        "question": card.question,
        "summary": lab.lesson.what.replace('`', ""),
        "style": ([widgets::STYLE, stage::draw::STYLE, lab.style, STYLE].concat()),
        "body": render::text(body.into()),
    }))
}

fn outage(still: on_call::Still) -> Value {
    let header = opening::header(tag!(span, class: "title").text("On call"));
    let body =
        tag!(div, id: "static-page").child(header).child(still.main.child(opening::loading(false)));
    json!({
        "slug": still.path,
        "title": "On call",
        "question": still.question,
        "summary": still.summary,
        "style": ([widgets::STYLE, &on_call::STYLES.concat(), STYLE].concat()),
        "body": render::text(body.into()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lab_has_its_pictures_and_its_whole_lesson_without_a_browser() {
        for lab in labs::entries() {
            let page = page(lab).unwrap();
            let body = page["body"].as_str().unwrap();
            assert!(body.matches("<svg").count() >= 2, "{}", lab.card.slug);
            for (question, answer) in lab.guide.interview.follow_ups {
                for text in [question, answer] {
                    let text = render::text(lesson::prose(tag!(p), text).into());
                    let text = text.trim_start_matches("<p>").trim_end_matches("</p>");
                    assert!(body.contains(text), "{}: {text}", lab.card.slug);
                }
            }
        }
    }
}
