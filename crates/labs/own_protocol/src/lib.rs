//! The chapter *Your own protocol*.

mod own_protocol;

pub use own_protocol::command;

pub use own_protocol::printout;

#[cfg(not(target_arch = "wasm32"))]
pub use own_protocol::speed;

/// The whole judgement of a script, for the command line.
pub use own_protocol::judge as verdict;

lab_kit::chapter! {
    title: "Your own protocol",
    afterwards: "whether a protocol that you wrote survives lost messages and crashes",
    labs: [
        own_protocol::OwnProtocol => "javascript script code editor exercise maelstrom dslabs model checker \
            counterexample debugger unique ids broadcast counter crdt leader election register linearizable \
            linearizability paxos safety liveness invariant model checking",
    ],
}
