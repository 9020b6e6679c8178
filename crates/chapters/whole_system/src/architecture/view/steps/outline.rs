//! The five steps of a design interview, in their order.

use super::content::{Block, Subject};
use super::{api, deep_dives, entities, requirements, structure};

pub const TITLE: &str = "The design in five steps";

pub struct Step {
    pub name: &'static str,
    pub question: &'static str,
    pub blocks: fn(Subject<'_>) -> Vec<Block>,
}

impl Step {
    /// Whether it is the estimation sheet.
    pub fn is_sheet(&self) -> bool {
        self.name == STEPS[0].name
    }

    /// What it is about. Only the sheet has values on paper: all other steps describe the run.
    pub fn subject<'a>(&self, subject: Subject<'a>) -> Subject<'a> {
        if self.is_sheet() { subject } else { subject.as_run() }
    }
}

pub const STEPS: [Step; 5] = [
    Step {
        name: "Requirements",
        question: "How much load must the system carry?",
        blocks: requirements::blocks,
    },
    Step { name: "Entities", question: "What does the system store?", blocks: entities::blocks },
    Step { name: "API", question: "Which requests do clients send?", blocks: api::blocks },
    Step {
        name: "Structure",
        question: "Which components serve the requests, and at what price?",
        blocks: structure::blocks,
    },
    Step {
        name: "Deep dives",
        question: "Where does it break first, and what helps?",
        blocks: deep_dives::blocks,
    },
];
