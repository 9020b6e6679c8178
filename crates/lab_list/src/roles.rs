//! The labs by the roles that they declare.

use crate::{LABS, Listing};
pub use lab_kit::Role;

/// The labs with which the front page begins, by their slugs.
pub const FEATURED: [&str; 6] =
    ["hash-ring", "snowflake", "two-phase-commit", "blocking-queue", "chat", "cdn"];

/// Each role with its lab, in the order of the list.
pub fn all() -> impl Iterator<Item = (&'static Listing, Role)> {
    LABS.iter().flat_map(|lab| lab.roles.iter().map(move |role| (lab, *role)))
}

/// The lab that has a role.
pub fn lab(role: Role) -> Option<&'static Listing> {
    LABS.iter().find(|lab| lab.roles.contains(&role))
}

/// Whether the lab of a slug has a role.
pub fn has(slug: &str, role: Role) -> bool {
    crate::listed(slug).is_some_and(|lab| lab.roles.contains(&role))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::mem::discriminant;

    #[test]
    fn one_lab_has_each_role_that_the_page_looks_for() {
        for wanted in [Role::Hero(""), Role::CodeJudge, Role::DesignBoard] {
            let labs = all().filter(|(_, role)| discriminant(role) == discriminant(&wanted));
            assert_eq!(labs.count(), 1, "{wanted:?}");
        }
    }

    #[test]
    fn the_featured_labs_exist_and_leave_no_chapter_empty() {
        assert!(FEATURED.iter().all(|slug| crate::listed(slug).is_some()));
        for level in crate::path::LEVELS {
            assert!(level.labs.iter().any(|(slug, _)| !FEATURED.contains(slug)), "{}", level.name);
        }
    }
}
