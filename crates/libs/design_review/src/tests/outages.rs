//! The outages of On call. A review ignores their faults, and must find the weakness that each is about.

use super::harness::Subject;
use crate::report::Weakness::{Cascade, Duplicate, NoRecovery};
use crate::symptom::Cause::{Data, HealthCheck, Metastable, ScaleIn};

#[test]
fn each_outage_gives_its_own_weakness() {
    for (case, kind, cause, subject) in [
        ("canva-2024", NoRecovery, HealthCheck, "gateway"),
        ("circleci-2015", NoRecovery, Metastable, "db"),
        ("dynamodb-2015", NoRecovery, Metastable, "tables"),
        ("slack-2021", NoRecovery, ScaleIn, "web"),
        ("slack-2022", NoRecovery, Metastable, "db"),
        ("square-2017", NoRecovery, Metastable, "redis"),
        ("stack-exchange-2016", Cascade, HealthCheck, "web"),
        ("twilio-2013", Duplicate, Data(Duplicate), "charge"),
    ] {
        let path = format!("{}/../../on_call/cases/{case}.toml", env!("CARGO_MANIFEST_DIR"));
        let outage = Subject::new(&std::fs::read_to_string(path).unwrap());
        assert!(outage.baseline.design.run.faults.is_empty());
        let found = outage.first(&|found| {
            (found.kind, found.cause, &found.subject[..]) == (kind, cause, subject)
        });
        assert!(found.is_some(), "{case}: {:?}", outage.labels());
    }
}
