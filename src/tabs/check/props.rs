//! The tab's properties, and the search that they propose.

use crate::session::{Msg, Watch};
use crate::tabs::question::Question;
use crate::ui::lab_ref::LabRef;
use kernel::model::Allowance;
use kernel::{Budgets, Interchangeable, LawInfo};
use lab_kit::check::findings::{From, Order};
use lab_kit::check::scope::default_limits;
use std::rc::Rc;
use yew::prelude::*;

/// The run on the stage at the moment at which a search was asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// Tells it from the one before.
    pub number: u32,
    /// The run, as a link carries it.
    pub link: String,
    /// Where the search starts.
    pub from: From,
    /// The step that the run shows.
    pub step: u64,
    /// The search of *Prove it*, where that is to be repeated as it is.
    pub order: Option<Order>,
}

/// What the tab asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Inquiry {
    /// A question of the lab, by its index.
    Question(usize),
    /// Whether the run of *Play* can break a law.
    OwnRun,
    /// Whether the system on the stage can, under the settings of the form.
    Form,
}

impl Default for Inquiry {
    fn default() -> Inquiry {
        Inquiry::Question(0)
    }
}

/// The words above the picture of a question.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Heading {
    /// What the picture shows: words, or the switch between two variants.
    pub title: Html,
    /// The last step of a trace, and what has happened there.
    pub ending: Option<(u64, String)>,
    /// Whether that is no fault.
    pub is_safe: bool,
}

impl Heading {
    /// A title alone.
    pub fn titled(title: String) -> Heading {
        Heading { title: widgets::tag!(b).text(title).into(), ..Heading::default() }
    }
}

/// What the tab asks of its page.
#[derive(Clone, Debug, PartialEq)]
pub enum PageCommand {
    /// A question of the lab, by its index.
    Question(usize),
    /// A search of the run on the stage, under the settings of the form.
    Search(From),
    /// This picture beside an answer.
    Show(Watch, Heading),
    /// The run in that picture, on the tab *Play*.
    PlayOn,
}

/// Properties of the tab.
#[derive(Properties, PartialEq)]
pub struct CheckProps {
    /// The lab.
    pub lab: LabRef,
    /// The laws, in the model's order.
    pub laws: Rc<[LawInfo]>,
    /// The model's own budgets.
    pub allowances: &'static [Allowance],
    /// The values of the parameters.
    pub params: Vec<i64>,
    /// The preset that the run still is, by its index.
    pub preset: Option<usize>,
    /// Whether there are messages that can be lost or duplicated.
    pub has_messages: bool,
    /// The parts that are interchangeable under these parameters, where some are.
    pub interchangeable: Option<Interchangeable>,
    /// Whether the run is made with the person's own data.
    pub is_own_data: bool,
    /// The digest of the run's text, where the user has written one.
    pub document: Option<u64>,
    /// The preset and the parameters, as controls.
    pub system: Html,
    /// Whether it is the tab that is shown.
    pub is_shown: bool,
    /// What the tab asks.
    pub inquiry: Inquiry,
    /// Counts the times that it was asked.
    pub visit: u32,
    /// The key of a question in the address that the lab does not have.
    pub unknown_key: Option<String>,
    /// Whether the user has chosen or changed a run in *Play*.
    pub has_own_run: bool,
    /// The search of a user's run that was asked for last.
    pub asked: Option<Rc<Asked>>,
    /// Hears what the tab asks of its page.
    pub on_command: Callback<PageCommand>,
    /// Hears which question of the list is pressed.
    pub on_question: Callback<Question>,
    /// Hears what the session is to do.
    pub on: Callback<Msg>,
}

impl CheckProps {
    pub(super) fn proposes_small(&self) -> bool {
        self.lab.check.small.is_some_and(|small| small.is_proposed(self.lab.0, &self.params))
    }

    /// The parameter values of the small system, or of the one on the stage.
    pub(super) fn searched_params(&self, is_small: bool) -> Vec<i64> {
        let mut params = self.params.clone();
        if let Some(small) = self.lab.check.small.filter(|_| is_small) {
            small.turn(self.lab.0, &mut params);
        }
        params
    }

    pub(super) fn default_limits(&self, is_small: bool) -> Budgets {
        let preset = self.preset.map(|index| self.lab.presets[index].key);
        let small = self.lab.check.small.filter(|_| is_small);
        default_limits(self.lab.0, &self.searched_params(is_small), small, preset)
    }
}
