//! The rules of topics and work queues.

use crate::mistake::{Flaw, Place};
use crate::schema::{Design, Setting};

/// The subscribers of all topics together. Each has its own partitions.
const SUBSCRIBERS_MAX: usize = 32;

impl Design {
    pub(super) fn check_queues(&self) -> Result<(), Flaw> {
        let mut count = 0;
        for (at, part) in self.parts.iter().enumerate() {
            let place = Place::Part(at);
            place.backoff(part.backoff, part.backoff_cap)?;
            let rule = "A work queue delivers single jobs. For “batch”, set ordered = true.";
            place.demand("batch", !part.is_work_queue() || part.get(Setting::Batch) == 1, rule)?;
            count += part.subscribers.len();
            place.demand(
                "subscribers",
                count <= SUBSCRIBERS_MAX,
                "A design has at most 32 subscribers.",
            )?;
            for (nth, subscriber) in part.subscribers.iter().enumerate() {
                self.known_endpoint(subscriber).map_err(|why| place.flaw("subscribers", why))?;
                let is_new = !part.subscribers[..nth].contains(subscriber);
                place.demand("subscribers", is_new, "“subscribers” has one endpoint twice.")?;
            }
        }
        Ok(())
    }
}
