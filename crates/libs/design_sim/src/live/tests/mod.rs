//! A live run as a person plays it.

use super::{Applied, Fault, Live};
use crate::gauges::timeline::Quantity;
use kernel::Fingerprint;

const SECOND: u64 = 1_000_000_000;

const STORM: &str = "format = 1
parts.api = { kind = 'service', cores = 64, threads = 64, backlog = 256 }
parts.db = { kind = 'store', cores = 4, work = '40ms' }
data.item = { keys = 1000 }
endpoints.api.get = ['work 5ms spread 2ms', 'read item from db takes 40ms spread 20ms timeout 250ms retries 2']
flows.get = { to = 'api.get', rate = 45, reads = 'item', timeout = '3s' }
";

impl Live {
    fn go_to(&mut self, target: u64) {
        self.seek(target);
        while self.has_work() {
            self.step();
        }
    }

    fn play(&mut self, seconds: u64) {
        self.go_to(self.now() + seconds * SECOND);
    }

    #[track_caller]
    fn replace(&mut self, from: &str, to: &str) -> Applied {
        assert!(self.text().contains(from), "{from}");
        self.edit(&self.text().replace(from, to)).unwrap()
    }

    /// The mean of the last seconds.
    fn mean(&self, quantity: Quantity, seconds: usize) -> f64 {
        let values = self.samples().iter().rev().take(2 * seconds).map(|it| quantity.of(it));
        values.filter(|value| !value.is_nan()).sum::<f64>() / (2 * seconds) as f64
    }

    fn fingerprint(&self) -> [u64; 2] {
        [Fingerprint::of(self.state()), Fingerprint::of(&self.state().system)]
    }

    fn words(&self) -> Vec<String> {
        self.marks().into_iter().map(|mark| mark.1).collect()
    }

    #[track_caller]
    fn assert_link_replays(&self) {
        let log = self.log();
        let mut copy = Live::open(&self.text(), self.model().seed, &log).expect(&log);
        copy.go_to(self.now());
        assert_eq!(
            (copy.fingerprint(), copy.load(), copy.log()),
            (self.fingerprint(), self.load(), log)
        );
    }
}

#[test]
fn a_retry_storm_outlasts_its_load_and_ends_without_retries() {
    let mut live = Live::new(STORM, 1).unwrap();
    live.play(10);
    assert!(live.mean(Quantity::Answers, 10) > 40.0);
    live.set_load(260);
    live.play(5);
    live.set_load(100);
    live.play(180);
    assert!(live.mean(Quantity::Answers, 170) < 1.0);
    assert_eq!(live.replace(" retries 2", ""), Applied::Tuned);
    live.play(55);
    assert!(live.mean(Quantity::Answered, 10) > 0.99);
    live.inject("db", Fault::Kill);
    assert_eq!(live.words(), ["load 2.6×", "load 1×", "retries off", "kill db"]);
    live.assert_link_replays();
}
