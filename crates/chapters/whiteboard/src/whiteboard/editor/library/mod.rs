//! My designs: named designs in the browser's storage.
//!
//! Each has a key of its own, and there is no index that two tabs could disagree about. A tab overwrites only the
//! version that it has read or written itself. Otherwise it saves a copy.

pub mod browser;
#[cfg(test)]
mod tests;

use design::Design;
use kernel::{Fingerprint, order};

/// The keys of format 2 have an id behind this. A value has a line each for time, slot and name, and then the text.
/// A NUL and the typed text may follow.
const PREFIX: &str = "faultline.whiteboard.2.";
/// Format 1 had one draft for each slot, under `SLOT.text` and `SLOT.typed`.
const DRAFTS: &str = "faultline.whiteboard.1.";
pub const NAME_MAX: usize = 80;
const UNTITLED: &str = "Untitled design";

/// Keys and values that all tabs share, and a clock.
pub trait Store {
    fn keys(&self) -> Vec<String>;
    fn get(&self, key: &str) -> Option<String>;
    fn set(&self, key: &str, value: &str) -> Result<(), Failure>;
    fn remove(&self, key: &str);
    fn now_ms(&self) -> u64;
}

/// Why nothing was stored, as the rest of a sentence.
pub type Failure = &'static str;

/// What an editor saves.
#[derive(Clone, Debug, PartialEq)]
pub struct Content {
    /// The last text without a mistake.
    pub text: String,
    /// What was typed over it without becoming a design.
    pub typed: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Saved {
    pub id: u64,
    pub changed_ms: u64,
    /// The task that it belongs to.
    pub slot: String,
    pub name: String,
    pub content: Content,
}

/// The brief or the task of a design, or `free`.
pub fn slot(design: &Design, task: Option<&Design>) -> String {
    match (&design.brief, task.filter(|task| task.brief.is_none())) {
        (Some(brief), _) => format!("brief.{brief}").replace('\n', " "),
        (None, Some(task)) => format!("task.{}", Fingerprint::of(&task.write())),
        (None, None) => "free".to_owned(),
    }
}

fn key(id: u64) -> String {
    format!("{PREFIX}{id}")
}

#[derive(Clone, Copy)]
pub struct Library<'a>(&'a dyn Store);

impl Library<'_> {
    pub fn get(self, id: u64) -> Option<Saved> {
        let value = self.0.get(&key(id))?;
        let mut lines = value.splitn(4, '\n');
        let (changed_ms, slot, name) =
            (lines.next()?.parse().ok()?, lines.next()?.into(), lines.next()?.into());
        let mut texts = lines.next()?.splitn(2, '\0').map(str::to_owned);
        Some(Saved {
            id,
            changed_ms,
            slot,
            name,
            content: Content { text: texts.next()?, typed: texts.next() },
        })
    }

    fn put(self, saved: Saved) -> Result<Saved, Failure> {
        let Saved { id, changed_ms, slot, name, content: Content { text, typed } } = &saved;
        let typed = typed.as_ref().map(|typed| ["\0", typed].concat()).unwrap_or_default();
        self.0.set(&key(*id), &format!("{changed_ms}\n{slot}\n{name}\n{text}{typed}"))?;
        Ok(saved)
    }

    fn stored(self) -> Vec<Saved> {
        let keys = self.0.keys();
        keys.iter().filter_map(|key| self.get(key.strip_prefix(PREFIX)?.parse().ok()?)).collect()
    }

    /// All designs, the latest first.
    pub fn all(self) -> Vec<Saved> {
        let mut all = self.stored();
        all.extend(self.0.keys().iter().filter_map(|key| self.migrate(key)));
        order::sorted(all, |saved| (!saved.changed_ms, !saved.id))
    }

    /// Moves a draft of format 1 into the list. Without room for that it stays where it is, and still opens.
    fn migrate(self, text_key: &str) -> Option<Saved> {
        let slot = text_key.strip_prefix(DRAFTS)?.strip_suffix(".text")?;
        let typed_key = [DRAFTS, slot, ".typed"].concat();
        let content = Content { text: self.0.get(text_key)?, typed: self.0.get(&typed_key) };
        let name = Design::read(&content.text).map(|design| design.title).unwrap_or_default();
        let Ok(saved) = self.add(&name, slot, content.clone()) else {
            let (id, name) = (Fingerprint::of(&slot), self.free_name(&name, None));
            return Some(Saved { id, changed_ms: 0, slot: slot.into(), name, content });
        };
        [text_key, &typed_key].iter().for_each(|key| self.0.remove(key));
        Some(saved)
    }

    /// A name that no other design has.
    fn free_name(self, wanted: &str, own: Option<u64>) -> String {
        let wanted: String =
            wanted.trim().replace(char::is_control, " ").chars().take(NAME_MAX).collect();
        let stem = if wanted.is_empty() { UNTITLED } else { &wanted };
        let (all, mut name, mut number) = (self.stored(), stem.to_owned(), 1);
        let numbered = stem.strip_suffix(')').and_then(|stem| stem.rsplit_once(" ("));
        let stem =
            numbered.filter(|(_, end)| end.parse::<u8>().is_ok()).map_or(stem, |(stem, _)| stem);
        while all.iter().any(|other| other.name == name && Some(other.id) != own) {
            number += 1;
            name = format!("{stem} ({number})");
        }
        name
    }

    pub fn add(self, name: &str, slot: &str, content: Content) -> Result<Saved, Failure> {
        let now_ms = self.0.now_ms();
        self.insert(Saved {
            id: now_ms,
            changed_ms: now_ms,
            slot: slot.into(),
            name: name.into(),
            content,
        })
    }

    /// Stores a design beside all others. Its id and name change if they are taken.
    pub fn insert(self, mut saved: Saved) -> Result<Saved, Failure> {
        while self.0.get(&key(saved.id)).is_some() {
            saved.id = saved.id.wrapping_add(1);
        }
        self.put(Saved { name: self.free_name(&saved.name, None), ..saved })
    }

    /// Saves the version that follows the `known` one. It gets another id if another tab has changed that.
    pub fn update(self, known: &Saved, slot: &str, content: Content) -> Result<Saved, Failure> {
        let next = |saved| Saved {
            changed_ms: self.0.now_ms(),
            slot: slot.into(),
            content: content.clone(),
            ..saved
        };
        match self.get(known.id) {
            Some(stored) if stored.content == content => Ok(stored),
            Some(stored) if stored.content == known.content => {
                self.put(next(self.retitled(stored, &content.text)))
            }
            stored => self.insert(next(stored.unwrap_or_else(|| known.clone()))),
        }
    }

    /// A design with the title of its next text for a name, unless the user has named it.
    fn retitled(self, saved: Saved, text: &str) -> Saved {
        let [old, new] = [&saved.content.text, text]
            .map(|text| Design::read(text).map(|design| design.title).unwrap_or_default());
        let name = |title| self.free_name(title, Some(saved.id));
        if old != new && (saved.name.starts_with(UNTITLED) || saved.name == name(&old)) {
            return Saved { name: name(&new), ..saved };
        }
        saved
    }

    pub fn rename(self, id: u64, name: &str) -> Result<(), Failure> {
        let Some(saved) = self.get(id) else { return Ok(()) };
        self.put(Saved { name: self.free_name(name, Some(id)), ..saved }).map(drop)
    }

    /// Returns what was deleted. [`Library::insert`] undoes it.
    pub fn delete(self, id: u64) -> Option<Saved> {
        self.get(id).inspect(|_| self.0.remove(&key(id)))
    }
}
