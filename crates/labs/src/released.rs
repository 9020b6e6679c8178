//! The paths under which releases offered the kit and the labs. New code imports from the crates themselves.

#[doc(hidden)]
pub use balance;
#[doc(hidden)]
pub use lab_kit::check::grid::{Axis, Claim, Grid, Judged};
#[doc(hidden)]
pub use lab_kit::check::tally::{Counting, Published, Tally};
#[doc(hidden)]
pub use lab_kit::check::{Small, grid, tally, words};
#[doc(hidden)]
pub use lab_kit::measure::{Formula, formula, numbers, sheet};
#[cfg(feature = "view")]
#[doc(hidden)]
pub use lab_kit::view::{lazy as later, space_time, stage};
#[cfg(feature = "view")]
#[doc(hidden)]
pub use lab_kit::web::{browser, clipboard};
#[cfg(feature = "view")]
#[doc(hidden)]
pub use lab_kit::worker_job as drill;
#[doc(hidden)]
pub use lab_kit::{
    Chunk, Data, Lab, Lesson, Missing, PinnedTrace as Way, Preset, Source, Unbuildable, chunk,
    guide, intake, lines, preset, presets, until,
};
#[doc(hidden)]
pub use labs_concurrency::{blocking_queue, threads};
#[cfg(feature = "view")]
#[doc(hidden)]
pub use labs_network::socket;
#[doc(hidden)]
pub use labs_network::{chat, websocket};
#[doc(hidden)]
pub use labs_replication::{coordination, failover, failure_detector, one_seat, replicated_store};
#[doc(hidden)]
pub use labs_sharding::{blog, hash_ring, id_schemes, snowflake};
#[doc(hidden)]
pub use labs_storage::{index_pages, merkle};
#[doc(hidden)]
pub use labs_traffic::{cdn, load_balancing};
#[doc(hidden)]
pub use labs_transactions::{
    commit_race, saga, shop, textbook_two_phase_commit, three_phase_commit, two_phase_commit,
};
#[doc(hidden)]
pub use tables as table;

#[doc(hidden)]
pub mod drill {
    pub use lab_kit::web::worker_job::{WorkerJob as Drill, *};
}

#[cfg(feature = "view")]
#[doc(hidden)]
pub mod face {
    pub use lab_kit::view::{Callbacks as Hand, Legend, LegendProps, Scene, View as Face, legend};
}

#[doc(hidden)]
pub mod lab {
    pub use lab_kit::{
        Card, Data, Entry, Lab, Lesson, Listed, PinnedTrace as Way, Preset, ReadData, Source,
        Unbuildable,
    };
}

#[doc(hidden)]
pub mod listing {
    pub use lab_kit::Listing;
}

#[cfg(feature = "view")]
#[doc(hidden)]
pub mod real {
    pub use lab_kit::web::real::{PanelContext as Ground, *};
}

#[doc(hidden)]
pub mod trial {
    pub use lab_kit::check::Trial;
}

#[doc(hidden)]
pub mod cluster {
    pub use labs_transactions::cluster::*;
    #[cfg(feature = "view")]
    pub use labs_transactions::shop::view;
}

#[cfg(test)]
mod tests {
    use crate::{Lab, Way, saga::Saga};

    #[test]
    fn a_labs_pinned_traces_keep_their_released_name() {
        let traces: &[Way] = Saga::WAYS;
        assert!(!traces.is_empty());
        assert_eq!(traces.len(), crate::find("saga").unwrap().ways.len());
    }
}
