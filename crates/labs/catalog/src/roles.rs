//! The labs by the roles that they declare.

use crate::{LABS, Listing};
pub use lab_kit::Role;

/// The labs of the prototypes, by their slugs. The front page numbers them, and a learner's path begins with them.
pub const FEATURED: [&str; 8] = [
    "hash-ring",
    "snowflake",
    "two-phase-commit",
    "blocking-queue",
    "threads",
    "websocket",
    "chat",
    "cdn",
];

/// The lab after this one on a learner's path: the prototypes, and then the other labs in the order of the list.
pub fn after(slug: &str) -> Option<&'static Listing> {
    let others = LABS.iter().filter(|lab| !FEATURED.contains(&lab.card.slug));
    let path = FEATURED.into_iter().filter_map(crate::listed).chain(others);
    path.skip_while(|lab| lab.card.slug != slug).nth(1)
}

/// Each role with its lab, in the order of the list.
pub fn all() -> impl Iterator<Item = (&'static Listing, Role)> {
    LABS.iter().flat_map(|lab| lab.card.roles.iter().map(move |role| (lab, *role)))
}

/// The lab that has a role.
pub fn lab(role: Role) -> Option<&'static Listing> {
    LABS.iter().find(|lab| lab.card.roles.contains(&role))
}

/// Whether the lab of a slug has a role.
pub fn has(slug: &str, role: Role) -> bool {
    crate::listed(slug).is_some_and(|lab| lab.card.roles.contains(&role))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::mem::discriminant;

    #[test]
    fn one_lab_has_each_role_that_the_page_looks_for() {
        for wanted in [Role::Hero("", 1), Role::CodeJudge, Role::DesignBoard] {
            let labs = all().filter(|(_, role)| discriminant(role) == discriminant(&wanted));
            assert_eq!(labs.count(), 1, "{wanted:?}");
        }
    }

    #[test]
    fn the_path_has_each_lab_once_and_the_prototypes_first() {
        let next = |slug: &&str| Some(after(slug)?.card.slug);
        let path =
            Vec::from_iter(std::iter::successors(Some(FEATURED[0]), next).take(2 * LABS.len()));
        assert!(path.starts_with(&FEATURED) && path.len() == LABS.len(), "{path:?}");
    }
}
