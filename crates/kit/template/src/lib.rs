//! The lab that `cargo xtask new-lab` copies. It is in no list, but passes the tests of all labs.

mod my_lab;

lab_kit::chapter! {
    title: "Template",
    afterwards: "what a lab consists of",
    labs: [
        my_lab::MyLab => "acknowledgement timeout idempotent at least once exactly once",
    ],
}
