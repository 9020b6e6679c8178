//! Random designs that mix transactions, queues, pools and zones with all faults. The engine asserts its invariants.

use super::invariants::{act_at_random, chooser, seeds};
use super::{Played, design, play};
use crate::simulation::Simulation;

/// Each `<a|b>` is a choice. A careful design takes none with `!`.
const MIXTURE: &str = "
[parts]
lb = { kind = 'nginx', timeout = '<60s|15ms>', fail-timeout = '<0s|0.2s>', PLACE machines = <1|2>, limit = <0|60>, work = '<0s|50us>' }
api = { kind = 'service', FLEET threads = <3|64>, backlog = <0|99>, pool = <0|1|3>, LIBRARY }
back = { kind = 'service', FLEET threads = <4|64>, pool = <0|2>, LIBRARY <||, probe = 'back.ask'> }
db = { kind = 'postgres', PLACE COPIES shards = <1|2>, connections = <0|40|!3>, work = '<0s|2ms>' }
stock = { kind = 'mysql', PLACE COPIES cores = 1 }
hot = { kind = 'redis', PLACE ttl = '50ms', machines = <1|2>, replicas = <0|1>, persistent = <true|false>, failover = '0.3s' }
events = { QUEUE subscribers = ['back.index', 'api.count'] }
jobs = { QUEUE region = '<a|b>' }
psp = { kind = 'outside', work = '<0s|9ms>', drops = '<0|10>%' }
[data]
order = { keys = 'new' <|, size = '200kB'> }
doc.keys = 'new'
views.keys = 3
charge.keys = 'new'
item = { keys = 30, unique = true }
balance = { keys = <1|5> <|, size = '90kB'> }
page.keys = 2
sales.keys = 2
[endpoints]
api.order = ['write order to db once <|!compensate> TRIES', <|'add sales to db atomic',|!'add sales to db atomic', 'add views to db atomic', 'write balance to db atomic',> 'publish to events <outbox|!> <|delay 9ms>', 'work <0s|1ms>']
back.index = ['limit 99/s <|wait|requeue 9ms>', 'write doc to stock once TRIES']
api.count = ['add views to db once <|split 2|!compensate> TRIES']
api.buy = ['<send back.buy via jobs|!call back.buy> TRIES']
back.buy = [<|!'write item to hot if-free compensate',> <RESERVE, PAY|PAY, RESERVE|[PAY, RESERVE]>]
api.pay = ['write charge to psp once <compensate|compensate|!> timeout 40ms <|retries 2>']
api.edit = [<LOCK, WRITE|[LOCK, 'read views from db for-update timeout 1s'], WRITE|READ, SWAP|READ, [SWAP, 'work 1ms']|!READ, WRITE|![LOCK, WRITE]>]
api.show = ['call back.ask else api.ask <|each 3 at-once 2> <|breaker 20% for 0.1s> TRIES']
back.ask = ['read page from hot else db single-flight TRIES']
api.ask = [<|'read views from db for-update timeout 1s', LOCK>]
[flows]
order = { to = 'api.order', CLIENT writes = ['order', 'doc'], adds = 'views' }
buy = { to = 'api.buy', CLIENT writes = ['item', 'charge'] }
edit = { to = 'api.edit', CLIENT reads = 'balance', writes = 'balance' }
show = { to = 'api.show', CLIENT answered = '99%' }
[actions]
act = '<restart VICTIM|mend VICTIM|set order timeout 3ms|set api.edit retries 5|set db cores 1|!set back autoscale off>'
[run]
seconds = 2
network = '<0s|250us|4ms>'
regions = ['a', 'b', 'c']
distance = '1ms'
faults = [
  'kill VICTIM SPELL', 'kill <|all> VICTIM SPELL', 'hang <VICTIM|VICTIM|psp> SPELL', 'pause <|one> VICTIM SPELL',
  'kill replica each <store|cache> SPELL', 'lock <order|balance|views> SPELL',
  'slow VICTIM 9x SPELL', 'kill region <a|b|c> SPELL', 'partition <a|b|c> SPELL', 'surge show 9x SPELL',
  'deploy <api|back|lb> at INSTANT', 'do act at INSTANT',
]
goals = { partial = 0, lost-updates = 0, lost = 0, duplicates = 0, dead-letters = 0, lag = '<2min|!1s>' }
";

/// What its capital words stand for. Each may use later ones.
const PHRASES: [(&str, &str); 16] = [
    (
        "LIBRARY",
        "lazy-pool = <true|false>, hold-connection = <true|false>, cache-reconnect = '<0s|1s>', database-reconnect = '<0s|0.5s>', \
         request-timeout = '<0s|!10ms>', ack-early = <false|!true>, attempts = <0|!1>, dead-letters = <true|false>",
    ),
    ("FLEET", "machines = <1|3>, start-up = '<0s|0.2s>', <PLACE|autoscale = 4, min-machines = 2,>"),
    ("PLACE", "region = '<a|b|each>',"),
    ("COPIES", "replicas = <0|1|2>, sync = <true|'quorum'|!false>, failover = '<0s|0.3s>',"),
    (
        "QUEUE",
        "kind = <'sqs' <|!, visibility-timeout = '30ms'>|'kafka', batch = 5>, machines = <1|2>, <|attempts = <1|3>, backoff = '<0s|0.2s>',>",
    ),
    (
        "CLIENT",
        "rate = 20, <|via = 'lb',> region = '<a|c|any>', deadline = <true|false>, timeout = '<20ms|1s>', retries = <0|2>,",
    ),
    ("RESERVE", "'write item to stock if-free <|once> compensate TRIES'"),
    ("PAY", "'call api.pay TRIES'"),
    ("LOCK", "'read balance from db for-update <timeout 30ms retries 1|timeout 1s|!>'"),
    ("READ", "'read balance from <db|hot else db> TRIES'"),
    ("SWAP", "'write balance to db if-unchanged <|once|compensate> TRIES'"),
    ("WRITE", "'write balance to db TRIES'"),
    (
        "TRIES",
        "<timeout 1s|timeout 20ms retries 2 <|backoff 0s>|timeout 50ms hedge <0s|2ms>|!|!optional>",
    ),
    ("VICTIM", "<lb|api|back|db|stock|hot|events|jobs>"),
    ("SPELL", "at INSTANT for <0.01|0.2|1.1>s"),
    ("INSTANT", "<0|0.3|0.5|0.7|1|1.4|1.9|999>s"),
];

fn mixture(seed: u64, is_careful: bool) -> String {
    let mut text =
        PHRASES.iter().fold(MIXTURE.to_owned(), |text, (word, phrase)| text.replace(word, phrase));
    while let Some(start) = text.rfind('<') {
        let end = start + text[start..].find('>').unwrap();
        let choices = Vec::from_iter(
            text[start + 1..end]
                .split('|')
                .filter(|choice| !(is_careful && choice.starts_with('!'))),
        );
        let chosen = chooser(seed, start as u64)(&choices).replace('!', "");
        text.replace_range(start..=end, &chosen);
    }
    text
}

#[test]
fn a_careful_design_keeps_its_data_and_leaves_nothing_behind() {
    for seed in seeds(30) {
        let text = mixture(seed, true);
        println!("seed {seed}");
        let played @ Played { state, .. } = &play(&text);
        let (harm, anomalies, system) = (played.harm(), played.anomalies(), &state.system);
        assert_eq!(
            [
                harm.lost,
                harm.duplicates,
                anomalies.partial,
                anomalies.lost_updates,
                anomalies.unfinished_jobs
            ],
            [0; 5],
            "{text}"
        );
        assert!(
            system.waits.is_empty() && system.locks.is_empty() && system.leases.0.is_empty(),
            "{text}"
        );
    }
}

#[test]
fn a_careless_design_keeps_the_invariants_and_is_written_as_it_was_read() {
    let (mut partial, mut lost_updates) = (0, 0);
    for seed in seeds(30) {
        println!("seed {seed}");
        let played = play(&mixture(seed, false));
        assert_eq!(design(&played.model.design.write()), *played.model.design);
        partial += played.anomalies().partial;
        lost_updates += played.anomalies().lost_updates;
    }
    assert!(partial > 0 && lost_updates > 0);
}

#[test]
fn a_user_who_acts_at_random_breaks_no_invariant() {
    let answered = seeds(40).map(|seed| {
        act_at_random(
            Simulation::new(&mixture(seed, false), seed % 4 > 0, 1.0, None).unwrap(),
            seed,
        )
    });
    assert!(answered.sum::<f64>() > 10.0);
}
