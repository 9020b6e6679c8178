//! The cases that ship. Links name them by key and version.

pub struct Shipped {
    pub key: &'static str,
    /// A fix that changes its runs raises it. `fingerprints.txt` has one run for each version.
    pub version: u32,
    pub text: &'static str,
    /// Two designs that solve its third act.
    pub solutions: [&'static str; 2],
}

macro_rules! shipped {
    ($key:literal, version $version:literal) => {
        Shipped {
            key: $key,
            version: $version,
            text: include_str!(concat!("../cases/", $key, ".toml")),
            solutions: [
                include_str!(concat!("../cases/solutions/", $key, "-a.toml")),
                include_str!(concat!("../cases/solutions/", $key, "-b.toml")),
            ],
        }
    };
}

/// From the easiest on.
pub static CASES: [Shipped; 8] = [
    shipped!("square-2017", version 1),
    shipped!("slack-2022", version 1),
    shipped!("stack-exchange-2016", version 1),
    shipped!("twilio-2013", version 1),
    shipped!("circleci-2015", version 1),
    shipped!("dynamodb-2015", version 1),
    shipped!("canva-2024", version 1),
    shipped!("slack-2021", version 1),
];

/// The digest of each third act's task. It stands apart from [`CASES`], so that the whiteboard loads no case.
/// When a task changes, add a line: its earlier links lead back too, and its stored solutions open.
pub(super) const TASKS: &[(u64, &str)] = &[
    (0x8410_a644_0464_65a3, "square-2017"),
    (0xe24b_d9ce_882a_b5f4, "slack-2022"),
    (0x4e68_fe56_a92a_f7de, "stack-exchange-2016"),
    (0x0e3b_3efe_fd41_1def, "twilio-2013"),
    (0xfe44_63eb_019a_73f7, "circleci-2015"),
    (0xcf88_ebf1_6bd7_cfe2, "dynamodb-2015"),
    (0x948b_ccbe_aaa1_1da5, "canva-2024"),
    (0xdc60_f755_fd65_98dc, "slack-2021"),
    (0xba85_8838_164d_dccd, "square-2017"),
    (0x2ecc_3530_317d_5f80, "slack-2022"),
    (0xc4b6_73b3_cf04_4531, "stack-exchange-2016"),
    (0xb0bb_5709_b496_5667, "twilio-2013"),
    (0xd5a6_366b_db94_6e4d, "circleci-2015"),
    (0x032c_bbc0_6793_b5ba, "dynamodb-2015"),
    (0x8060_7798_487f_ec4c, "canva-2024"),
    (0x5971_0af8_30be_b7a2, "slack-2021"),
    (0xb508_73f3_a2a4_e14e, "square-2017"),
    (0xd51e_cdeb_d43b_d19f, "slack-2022"),
    (0x26b1_db41_6a28_1bb4, "stack-exchange-2016"),
    (0x4f51_0268_f6c5_8b27, "twilio-2013"),
    (0x5a5c_0bb5_bba2_efec, "circleci-2015"),
    (0x210f_021d_768a_21b8, "dynamodb-2015"),
    (0xb704_0c2c_8ca5_7fd0, "canva-2024"),
    (0xe673_bb04_2084_2898, "slack-2021"),
];

/// The key of the case whose third act begins with the text of this digest.
pub fn case_of_task(digest: u64) -> Option<&'static str> {
    TASKS.iter().find(|(own, _)| *own == digest).map(|(_, key)| *key)
}
