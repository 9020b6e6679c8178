//! The keys that the picture shows by name, with their shards.

use std::rc::Rc;

use widgets::circle::Place;
use widgets::diagram::{Size, label};

use super::Still;
use super::news::News;
use super::shown::Shown;
use crate::hash_ring::examples::examples;
use crate::hash_ring::members::NodeId;
use crate::hash_ring::model::Key;
use crate::hash_ring::placement::Placement;

/// A key that is shown by name.
#[derive(Clone, Debug, PartialEq)]
pub struct Named {
    pub name: String,
    /// The names of all keys in the picture.
    names: Rc<[String]>,
    pub digest: u64,
    /// The shards that hold it, the owner first.
    pub list: Vec<NodeId>,
    /// Its owner before the change that is shown, if it has moved.
    pub was: Option<NodeId>,
    /// The first living shard on its list.
    pub answers: Option<NodeId>,
    /// Whether its look-up is shown.
    pub is_asked: bool,
}

impl Named {
    /// Its name within a width, unlike that of any other key.
    pub fn short(&self, size: Size, is_bold: bool, width: f64) -> String {
        let name = label(Place::new(0.0, 0.0), self.name.clone()).size(size);
        let others = Vec::from_iter(self.names.iter().map(String::as_str));
        (if is_bold { name.bold() } else { name }).abbreviated(&others, width)
    }

    pub fn owner(&self) -> NodeId {
        self.list.first().copied().unwrap_or_default()
    }
}

/// The examples, or a dozen of the loaded keys; and the key that is looked up.
pub fn sample(Still { shown, news, .. }: &Still) -> Vec<Named> {
    let Shown { model, state, .. } = shown;
    let mut keys = examples(model);
    let mut asked = None;
    if let News::Asked(key) = news {
        let name = model.key_name(key);
        if keys.iter().all(|key| model.key_name(key) != name) {
            keys.push(key.clone());
        }
        asked = Some(name);
    }
    let before = news.movement(shown).map(|movement| model.places().of(&movement.before));
    let names = Rc::<[_]>::from_iter(keys.iter().map(|key| model.key_name(key)));
    let named = |key: &Key| {
        let (name, digest) = (model.key_name(key), model.digest(state, key));
        let list = model.preference(state, key);
        let was = before.as_ref().map(|before| before.strategy.locate(digest));
        Named {
            was: was.filter(|was| Some(was) != list.first()),
            answers: list.iter().copied().find(|id| !shown.is_dead(*id)),
            is_asked: asked.as_ref() == Some(&name),
            name,
            names: names.clone(),
            digest,
            list,
        }
    };
    keys.iter().map(named).collect()
}
