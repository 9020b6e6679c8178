//! Below the picture: what a query can be, and the published results.

use crate::search::model::FullTextSearch;
use crate::search::published::{PUBLISHED, Published};
use kernel::{Time, World, link};
use lab_kit::Lab;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, component, html};

/// Draws what is below the picture, by code that is loaded after the picture.
pub fn draw() -> Html {
    lab_kit::apart!(page_tools_search, (), |(): ()| {
        let own = tag!(section, "aria-labelledby": "own-queries")
            .child(tag!(h2, id: "own-queries").text("Your own queries"))
            .child(tag!(p, class: "soft").text(
                "A query has up to four words, with AND, OR, NOT, \"phrases\" and parentheses. What you type \
                 becomes part of the link. For your own files, switch to For real, in Play.",
            ));
        tag!(div, class: "search-tools").child(own).child(html!(<Results />)).into()
    })
}

#[component]
fn Results() -> Html {
    let heads = ["source", "there", "here"].map(|it| tag!(th, scope: "col").text(it));
    let table = tag!(table)
        .child(tag!(thead).child(tag!(tr).children(heads)))
        .child(tag!(tbody).children(PUBLISHED.iter().filter_map(result)));
    tag!(section, "aria-labelledby": "published-scores")
        .child(tag!(h2, id: "published-scores").text("Results from elsewhere, compared with this model"))
        .child(table)
        .child(tag!(p, class: "soft").text(
            "Each result here opens its run. The textbook’s bits say which of six plays match. The next three rows \
             score “windy London”: SQLite’s value was measured, and Lucene’s is computed from its source. \
             Elasticsearch’s manuals score a word in one of five texts, of length 3, or 4 in the last row. \
             Elasticsearch computes with 32 bits, so its last digit varies.",
        ))
        .into()
}

/// A published result beside the end of its run.
fn result(published: &Published) -> Option<Tag> {
    let slug = FullTextSearch::SPEC.card.slug;
    let entry = crate::LABS.iter().find(|it| it.card.slug == slug)?.here()?;
    let mut run = entry.run(&published.scene()).ok()?;
    run.advance(Time::END, u64::MAX);
    let here =
        published.here(World::<FullTextSearch>::frame(run.machine(), run.playhead().at)?.state);
    let address = format!("#/lab/{slug}?{}", link::write(entry.params, &run));
    let source = tag!(a, href: published.source.url, target: "_blank", rel: "noreferrer")
        .text(published.name);
    Some(
        tag!(tr)
            .child(tag!(th, scope: "row").child(source))
            .child(tag!(td).text(published.value))
            .child(tag!(td).child(tag!(a, href: address).text(here))),
    )
}
