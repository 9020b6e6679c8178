//! How long each story takes. The numbers are listed, so that the front page need not load the labs.

use lab_kit::Listing;

/// In the order of the labs. The test `minutes` computes them, and says how.
static MINUTES: &[u8] = include!("table.rs");

/// The minutes of a lab's story. A new lab may not be listed yet.
pub fn of(lab: &Listing) -> Option<u32> {
    let at = crate::LABS.iter().position(|it| it.card.slug == lab.card.slug)?;
    MINUTES.get(at).copied().map(u32::from)
}
