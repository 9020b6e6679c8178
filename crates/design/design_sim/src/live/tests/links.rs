//! The log, which links keep for ever.

use super::{Fault, Fingerprint, Live, SECOND, STORM};

const LOG: &str = "1~0was:api.machines:1,@get.rate:45,api.get.2.retries:2~100:260~100set:api.machines:5\
~0kill:api~0stall:db~100set:api.get.2.retries:off~0recover:db~0slow:api~0set:@get.rate:4623226492472524800";

fn shared() -> Live {
    let mut live = Live::new(STORM, 7).unwrap();
    live.play(1);
    live.set_load(260);
    live.play(1);
    live.replace("'service'", "'service', machines = 5");
    live.inject("api", Fault::Kill);
    live.inject("db", Fault::Stall);
    live.play(1);
    live.replace(" retries 2", "");
    live.inject("db", Fault::Recover);
    live.inject("api", Fault::Slow);
    live.replace("45", "12.5");
    live
}

#[test]
fn a_stored_log_keeps_its_run() {
    assert_eq!(shared().log(), LOG);
    let mut live = Live::open(&shared().text(), 7, LOG).unwrap();
    live.go_to(5 * SECOND);
    assert_eq!(Fingerprint::of(live.state()), 6_684_852_611_675_192_908);
}

#[test]
fn a_log_follows_a_new_name() {
    let mut live = shared();
    live.replace("parts.db", "parts.'db'");
    live.replace("db", "bücher");
    assert!(live.log().contains("stall:b$195$188cher"));
    live.assert_link_replays();
}

#[test]
fn a_damaged_log_is_refused() {
    let text = shared().text();
    let refusal = |log: &str| Live::open(&text, 7, log).err().expect(log);
    assert!(refusal("2~0:50").contains("newer version"));
    assert!(refusal(&LOG[..LOG.find("~0kill").unwrap()]).contains("cut off"));
    assert!(refusal(&["1", &"~0kill:db".repeat(3_000)].concat()).contains("too many"));
    for entry in [
        "",
        "0:9",
        "2:50",
        "1kill:db",
        "0kill:é",
        "99999999990:50",
        "0set:db.shards:2",
        "0set:api.cores:0",
        "0set:api.machines:201",
        "0set:@get.rate:off",
        "0set:@get.retries:65537",
    ] {
        assert!(refusal(&["1~", entry].concat()).starts_with("Change 1 "), "{entry}");
    }
}

#[test]
fn no_value_of_a_dial_panics() {
    for dial in Live::new(STORM, 1).unwrap().dials {
        for value in [0, 1 << 31, 1 << 50, 1 << 51, 1 << 63, u64::MAX] {
            let name = format!("{}.{}", dial.owner, dial.key);
            if let Ok(mut live) =
                Live::open(STORM, 1, &format!("1~0was:{name}:{value}~4set:{name}:{}", dial.value))
            {
                live.go_to(SECOND / 12);
                assert_eq!(live.marks().len(), 1);
            }
        }
    }
}
