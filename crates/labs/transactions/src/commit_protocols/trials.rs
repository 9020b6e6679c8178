//! What the lab claims of itself.

use super::properties::{SAGA_UNDOES, THREE_IS_WHOLE, YOURS_GOES_ON, YOURS_IS_WHOLE};
use lab_kit::check::Trial::{self, Breaks, Shows};

pub(super) const TRIALS: &[Trial] = &[
    Shows("scarce", SAGA_UNDOES),
    Shows("coordinator-crashes", "Two-phase commit: a participant is in doubt"),
    Breaks("cut-off", THREE_IS_WHOLE),
    Breaks("cut-off&yours=three-phase", YOURS_IS_WHOLE),
    Breaks("coordinator-crashes&yours=saga", YOURS_GOES_ON),
];
