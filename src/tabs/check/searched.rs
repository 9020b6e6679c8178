//! A search that a user asked for. Its report stays true when the stage or the form changes afterwards.

use super::plan::Plan;
use super::props::{Asked, CheckProps};
use kernel::Recipe;
use lab_kit::Entry;
use lab_kit::check::Small;
use lab_kit::check::findings::{From, Order};
use lab_kit::check::scope::Scope;

/// A search that a user asked for.
pub struct Searched {
    /// The order for the worker.
    pub order: Order,
    /// The small system, where that is searched.
    pub small: Option<Small>,
    /// The laws that do not apply under these parameter values.
    pub unrelated: Vec<&'static str>,
    /// The parameter values of the system that is searched.
    pub params: Vec<i64>,
    /// The digest of its text, where the user has written one.
    pub document: Option<u64>,
    /// Whether the model's horizon is one of its bounds.
    pub is_up_to_horizon: bool,
    first_step: u64,
}

impl Searched {
    /// The search of the run on the stage, under the form's plan.
    pub fn new(props: &CheckProps, plan: &Plan, asked: &Asked) -> Searched {
        let entry = props.lab.0;
        if let Some(order) = asked.order.clone()
            && let Ok(Recipe { params, .. }) = entry.begin(&order.link)
        {
            let unrelated = entry.unrelated(&params, None);
            return Searched {
                order,
                small: None,
                unrelated,
                params,
                document: None,
                is_up_to_horizon: true,
                first_step: 0,
            };
        }
        let small = entry.check.small.filter(|_| plan.is_small && asked.from == From::Start);
        let params = props.searched_params(small.is_some());
        let first_step = if asked.from == From::Start { 0 } else { asked.step };
        let order = Order {
            from: asked.from,
            limits: plan.limits,
            states: plan.most_states(),
            depth: plan.most_levels(),
            go_on: plan.go_on,
            law: Scope::of_search(entry, &params, small, &plan.limits, first_step).target_law(),
            // The parameters may have been turned to where nothing is interchangeable.
            symmetry: plan.symmetry && props.interchangeable.is_some(),
            ..Order::new(entry.card.slug, asked.link.clone())
        };
        let (document, unrelated) = (props.document, entry.unrelated(&params, props.document));
        Searched { order, small, unrelated, params, document, is_up_to_horizon: false, first_step }
    }

    /// The scope of its verdict.
    pub fn scope(&self, entry: &Entry) -> Scope {
        Scope::of_search(entry, &self.params, self.small, &self.order.limits, self.first_step)
    }
}
