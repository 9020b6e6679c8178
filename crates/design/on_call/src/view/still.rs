//! The static pages: what crawlers and link previews read, and what is seen until the app starts.

use super::list::{self, LEAD, QUESTION};
use super::side;
use crate::SLUG;
use crate::cases::{CASES, Shipped};
use widgets::tag;
use widgets::tag::Tag;

pub struct Still {
    /// Its path below `lab/`.
    pub path: String,
    pub question: String,
    pub summary: String,
    pub main: Tag,
}

/// That of the list, and one for each case.
pub fn stills() -> Vec<Still> {
    let main = || tag!(main, class: "oc-list");
    let of_case = |shipped: &Shipped| {
        let (case, picture) = list::opening(shipped);
        let design = &case.model.design;
        let account = tag!(details)
            .child(tag!(summary).text("What really happened"))
            .maybe(side::account(&case));
        Still {
            path: format!("{SLUG}/{}", shipped.key),
            question: design.title.clone(),
            summary: format!("{} Play an outage after {}.", design.about, case.after),
            main: main()
                .child(tag!(h1).text(design.title.clone()))
                .child(tag!(p).text(design.about.clone()))
                .maybe(side::disclaimer(&case))
                .child(picture)
                .child(account),
        }
    };
    let list = Still {
        path: SLUG.to_owned(),
        question: QUESTION.to_owned(),
        summary: LEAD.to_owned(),
        main: list::cards(main(), |key| format!("lab/{SLUG}/{key}/"), None),
    };
    [list].into_iter().chain(CASES.iter().map(of_case)).collect()
}
