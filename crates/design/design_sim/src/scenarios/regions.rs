//! Distance, home regions and partitions.

use super::{assert_near, edited, file, play};
use crate::goals::Goal;
use crate::system::call::Outcome;

/// Users in Europe write their own records. The store's primary is in America, unless its settings move it.
fn saving(store: &str, faults: &str) -> String {
    let components = format!(
        "api = {{ kind = 'service', region = 'each', machines = 2 }}\ndb = {{ kind = 'store', region = 'each', work = '0s'{store} }}"
    );
    let flow = "rate = 10, arrivals = 'steady', region = 'eu', own = true, writes = 'user', timeout = '1s'";
    let run = format!("seconds = 10\nnetwork = '0s'\nregions = ['us', 'eu']\nfaults = [{faults}]");
    file(&components, "user = { keys = 1001 }", "api.go = ['write user to db']", flow, &run)
}

#[test]
fn each_crossing_costs_a_round_trip() {
    for (store, millis) in
        [("", 80.0), (", homes = true, shards = 3", 0.0), (", homes = true, sync = true", 80.0)]
    {
        assert_near(play(&saving(store, "")).mean_ms(), millis, 0.01);
    }
}

#[test]
fn a_partition_stops_the_writes_that_need_the_other_region() {
    let fault = "'partition eu at 2s for 3s'";
    // A synchronous write of the partition's last second is answered in time.
    for (store, share) in [("", 0.3), (", homes = true, sync = true", 0.205)] {
        let played = play(&saving(store, fault));
        assert_near(played.share(Outcome::TimedOut), share, 0.011);
        assert!(played.why(Goal::Answered).starts_with("A partition kept db"));
    }
    let played = play(&saving(", homes = true", fault));
    assert_eq!((played.share(Outcome::Done), played.harm().lost), (1.0, 0));
    assert!(played.state.system.shards.iter().all(|shard| shard.log.is_empty()));
}

#[test]
fn a_synchronous_write_is_answered_when_its_partition_ends() {
    let text = saving(", homes = true, sync = true", "'partition eu at 2s for 3s'");
    let played = play(&edited(&text, "timeout = '1s'", "timeout = '5s'"));
    assert_eq!((played.share(Outcome::Done), played.harm().lost), (1.0, 0));
    // Thirty of the 100 writes wait for half of the partition, on average.
    assert_near(played.mean_ms(), 510.0, 60.0);
}

#[test]
fn after_its_sync_timeout_a_partitioned_primary_acknowledges_alone() {
    let store = ", homes = true, sync = true, sync-timeout = '2s'";
    // Only the writes of the first second wait for longer than their timeout, in each partition anew.
    let played = play(&saving(store, "'partition eu at 1s for 3s', 'partition eu at 5s for 4s'"));
    assert_near(played.share(Outcome::TimedOut), 0.2, 0.025);
    assert_eq!(played.harm().lost, 0);
    assert!(played.state.system.shards.iter().all(|shard| shard.log.is_empty()));
    let lost = |second: u32| {
        let faults = format!("'partition eu at 1s', 'kill region eu at {second}s'");
        play(&saving(store, &faults)).harm().lost
    };
    assert!(lost(2) == 0 && lost(6) > 0);
    // A primary that was replaced meanwhile waits for its replicas when it is the primary again.
    let faults = "'partition eu at 1s for 8s', 'kill db at 4s'";
    let replaced = play(&saving(&format!("{store}, failover = '1s'"), faults));
    assert!(replaced.state.system.controls.0.alone.0.is_empty());
}

#[test]
fn a_failover_loses_all_that_a_partition_has_kept_from_the_replica() {
    let text = saving("", "'partition eu at 2s', 'kill db at 4s'");
    assert_eq!(play(&edited(&text, "region = 'eu'", "region = 'us'")).harm().lost, 21);
}

#[test]
fn only_a_write_of_the_same_user_makes_an_answer_own_stale() {
    let reading = |reader: &str| {
        let flow =
            format!("[flows]\nget = {{ to = 'api.get', rate = 2000, reads = 'user', {reader} }}");
        play(&edited(
            &saving("", ""),
            "[flows]",
            &format!("api.get = ['read user from db']\n{flow}"),
        ))
    };
    assert!(reading("region = 'eu', own = true").lapses().own_stale > 0);
    let stranger = reading("region = 'eu'");
    assert!(stranger.lapses().own_stale == 0 && stranger.harm().stale > 0);
}
