//! Paxos under this checker and under stateright: they agree on every count.

use crate::common::paxos::Paxos;
use crate::common::paxos_peer::PaxosPeer;
use crate::common::search::{NOTHING, prove};
use stateright::{Checker, Model};

#[test]
fn stateright_agrees_on_a_protocol_with_messages() {
    let peer = PaxosPeer { drops: 0 }.checker().spawn_bfs().join();
    peer.assert_properties();
    let report = prove(Paxos, NOTHING);
    assert_eq!((report.distinct, report.generated, report.depth), (158_458, 756_709, 25));
    assert_eq!(
        (peer.unique_state_count(), peer.state_count(), peer.max_depth()),
        (158_458, 756_709, 25)
    );
}
