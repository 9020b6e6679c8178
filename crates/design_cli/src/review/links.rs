//! The links that play the findings of a review.

use command_kit::program::Program;
use command_kit::recipe::turned;
use design_review::{Finding, Playback};
use kernel::{Recipe, Span, Time};

use crate::link::{link, link_of_run, recipe, whiteboard};

/// The seconds that a link shows before a fault.
const LEAD_IN: u32 = 1;

/// The address of a run just before its fault, or of a counterexample at its last step. A design that has grown too
/// long for a link has none.
pub fn playing(design: &str, playback: &Playback) -> Option<String> {
    match playback {
        Playback::Run { seed, fault, .. } => {
            let second = fault.as_ref().map(|(begin, ..)| begin.saturating_sub(LEAD_IN));
            link(design, *seed, second.map(|second| Time::ZERO + Span::secs(second.into()))).ok()
        }
        Playback::Counterexample { cues, steps } => {
            let manual = turned(whiteboard(), recipe(design), "traffic=manual").ok()?;
            link_of_run(Recipe { cues: cues.clone(), ..manual }, Some((Time::END, *steps))).ok()
        }
    }
}

/// The numbered links of findings, until they fill `bytes`. Without a finding, the link of the design.
pub fn list(design: &str, findings: &[Finding], bytes: usize) -> anyhow::Result<String> {
    if findings.is_empty() {
        return Ok(format!("\n{}\n", link(design, 1, None)?));
    }
    let mut text = "\nWatch the findings:\n".to_owned();
    for (number, finding) in (1..).zip(findings) {
        if text.len() >= bytes {
            let command = Program::running().design_command;
            return Ok(format!("{text}`{command} review` prints the other links.\n"));
        }
        let link = playing(&finding.failing, &finding.playback);
        text += &format!("{number}. {}\n", link.as_deref().unwrap_or("too long for a link"));
    }
    Ok(text)
}
