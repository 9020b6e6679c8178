//! Edits against jobs that a worker loses.

use super::draft::Draft;
use design::Setting;
use kernel::Span;

pub fn late_ack(draft: &mut Draft<'_>) -> Option<()> {
    draft.subject()?.set(Setting::AckEarly, 0);
    Some(())
}

pub fn retries(draft: &mut Draft<'_>) -> Option<()> {
    draft.subject()?.set(Setting::Attempts, 0);
    Some(())
}

/// Lets a job outlast ten times the fault. The pauses are random up to their bound, so 30 s on average in the end.
pub fn attempts(draft: &mut Draft<'_>) -> Option<()> {
    let attempts = 7 + u64::from(draft.symptom.experiment.lasts).div_ceil(3);
    let queue = draft.subject()?;
    let attempts = attempts.max(2 * queue.get(Setting::Attempts));
    queue.set(Setting::Attempts, attempts);
    let (first, last) = (
        queue.backoff.unwrap_or(Span::ZERO).max(Span::secs(1)),
        queue.backoff_cap.max(queue.backoff).unwrap_or(Span::ZERO).max(Span::secs(60)),
    );
    (queue.backoff, queue.backoff_cap) = (Some(first), Some(last));
    Some(())
}
