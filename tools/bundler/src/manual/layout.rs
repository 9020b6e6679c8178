//! What stands around the text of a page, and the page that lists all others.

use pulldown_cmark::HeadingLevel;

use super::contents::{CONTENTS, summary};
use super::markdown::Page;
use crate::lab_page::escaped;

const ABOUT: &str = "How to test a design with Faultline, learn and teach with it, and host it.";

pub struct Layout<'a> {
    pub pages: &'a [Page],
    /// The name of the style sheet.
    pub style: String,
    /// The element with all scripts.
    pub script: String,
}

impl Layout<'_> {
    pub fn front(&self) -> String {
        let groups = self.groups(|page| {
            format!(
                "{}<p>{}</p>",
                link(&page.file(), page.title(), ""),
                escaped(summary(&page.name))
            )
        });
        let main = format!("<h1>Manual</h1><p>{ABOUT}</p><div class=\"groups\">{groups}</div>");
        self.frame("Manual", ABOUT, "", &main)
    }

    pub fn page(&self, page: &Page) -> String {
        let sections = page.sections.iter().filter(|it| it.level == HeadingLevel::H2);
        let sections = list(sections.map(|it| link(&format!("#{}", it.anchor), &it.heading, "")));
        let groups = self.groups(|it| match it.name == page.name {
            true => link(&it.file(), it.title(), " aria-current=\"page\"") + &sections,
            false => link(&it.file(), it.title(), ""),
        });
        // The style sheet shows one of the two.
        let nav = format!(
            "<nav aria-label=\"Manual\"><div>{groups}</div>\
             <details><summary>Contents</summary>{sections}{}</details></nav>",
            link("./", "All pages of the manual", "")
        );
        self.frame(page.title(), summary(&page.name), &nav, &page.html)
    }

    fn groups(&self, item: impl Fn(&Page) -> String) -> String {
        let groups = CONTENTS.map(|(title, listed)| {
            let pages = self.pages.iter().filter(|page| listed.iter().any(|it| it.0 == page.name));
            format!("<section><h2>{title}</h2>{}</section>\n", list(pages.map(&item)))
        });
        groups.concat()
    }

    fn frame(&self, title: &str, summary: &str, nav: &str, main: &str) -> String {
        format!(
            include_str!("page.html"),
            title = escaped(title),
            summary = escaped(summary),
            style = self.style,
            script = self.script,
            nav = nav,
            main = main,
        )
    }
}

fn link(address: &str, text: &str, attributes: &str) -> String {
    format!("<a href=\"{address}\"{attributes}>{}</a>", escaped(text))
}

fn list(items: impl Iterator<Item = String>) -> String {
    items.fold("<ul>".to_owned(), |list, item| list + "<li>" + &item + "</li>") + "</ul>"
}
