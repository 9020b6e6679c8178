use super::*;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

/// Its clock stands still, so all ids collide.
#[derive(Default)]
struct Memory {
    values: RefCell<BTreeMap<String, String>>,
    is_full: Cell<bool>,
}

impl Store for Memory {
    fn keys(&self) -> Vec<String> {
        self.values.borrow().keys().cloned().collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.values.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> Result<(), Failure> {
        if self.is_full.get() {
            return Err("full");
        }
        self.values.borrow_mut().insert(key.into(), value.into());
        Ok(())
    }

    fn remove(&self, key: &str) {
        self.values.borrow_mut().remove(key);
    }

    fn now_ms(&self) -> u64 {
        7
    }
}

fn content(text: &str) -> Content {
    Content { text: text.into(), typed: None }
}

fn listed(library: Library<'_>) -> Vec<String> {
    library.all().iter().map(|saved| format!("{}: {}", saved.name, saved.content.text)).collect()
}

#[test]
fn two_tabs_keep_each_others_work() {
    let library = Library(&Memory::default());
    let both = library.add("Shop", "free", content("start")).unwrap();
    library.rename(both.id, "My\nshop").unwrap();
    let first = library.update(&both, "free", content("a")).unwrap();
    let second = library.update(&both, "free", content("b")).unwrap();
    library.update(&second, "free", content("b2")).unwrap();
    assert_eq!(listed(library), ["My shop (2): b2", "My shop: a"]);

    let deleted = library.delete(first.id).unwrap();
    library.update(&first, "free", content("a2")).unwrap();
    library.insert(deleted).unwrap();
    assert_eq!(listed(library), ["My shop (3): a", "My shop (2): b2", "My shop: a2"]);
    assert_eq!(library.add(&second.name, "free", content("")).unwrap().name, "My shop (4)");
}

#[test]
fn a_draft_of_format_1_moves_once_and_opens_even_without_room() {
    let (store, text) = (Memory::default(), "format = 1\ntitle = 'Größer'\n");
    store.set("faultline.whiteboard.1.brief.feed.text", text).unwrap();
    store.set("faultline.whiteboard.1.brief.feed.typed", "for\0mat").unwrap();
    for (is_full, keys) in [(true, 2), (false, 1), (false, 1)] {
        store.is_full.set(is_full);
        let [saved] = &Library(&store).all()[..] else { panic!("not one design") };
        assert_eq!(
            (&*saved.name, &*saved.slot, store.keys().len()),
            ("Größer", "brief.feed", keys)
        );
        assert_eq!(saved.content, Content { typed: Some("for\0mat".into()), ..content(text) });
    }
    let value = store.get("faultline.whiteboard.2.7").unwrap();
    assert_eq!(value, format!("7\nbrief.feed\nGrößer\n{text}\0for\0mat"));
}

#[test]
fn a_name_follows_the_title_until_the_user_chooses_one() {
    let library = Library(&Memory::default());
    let mut saved = library.add("", "free", content("")).unwrap();
    for title in ["Shop", "Blog"] {
        saved = library.update(&saved, "free", content(&format!("title = '{title}'"))).unwrap();
        assert_eq!(saved.name, title);
    }
    library.rename(saved.id, "Mine").unwrap();
    assert_eq!(library.update(&saved, "free", content("title = 'Wiki'")).unwrap().name, "Mine");
}
