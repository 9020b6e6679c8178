//! A lab without its model's type, as the page and the command line use it.

use crate::check::CheckSpec;
use crate::chunk::{Chunk, Missing};
use crate::fix::FixSpec;
use crate::guide::Guide;
#[cfg(feature = "view")]
use crate::guide::TextJudge;
use crate::guide::texts::Texts;
use crate::lab::declaration::{InputSpec, Lab, Spec};
use crate::lab::document;
use crate::lab::intake::Data;
use crate::lab::unbuildable::Unbuildable;
use crate::measure::formula::Formula;
#[cfg(feature = "view")]
use crate::view::lab_view::Below;
use kernel::machine::ActionOffer;
use kernel::model::Allowance;
use kernel::sweep::{Length, Plan};
use kernel::world::Searcher;
use kernel::{Machine, Param, Rank, Recipe, Run, Span, Stop, Time, World};
use std::ops::Deref;

/// Makes the machine of a recipe.
type Build = fn(&Recipe, Option<&Data>, Searcher) -> Result<Box<dyn Machine>, Unbuildable>;

/// What a lab must be to stand in the list: with views it needs one.
#[cfg(not(feature = "view"))]
pub use crate::lab::declaration::Lab as Listed;

/// What a lab must be to stand in the list: with views it needs one.
#[cfg(feature = "view")]
pub use crate::view::lab_view::View as Listed;

/// A lab behind one type: its [`Spec`], to which it dereferences, and its code.
pub struct Entry {
    spec: Spec,
    /// The parameters that the page lists: all but the hidden ones.
    pub listed_params: &'static [Param],
    /// The version of the model.
    pub version: u32,
    /// See [`Model::BUDGETS`](kernel::Model::BUDGETS).
    pub allowances: &'static [Allowance],
    /// See [`Model::MESSAGES`](kernel::Model::MESSAGES).
    pub has_messages: bool,
    build: Build,
    searcher: Searcher,
    /// The code that `searcher` leads to, where it is loaded apart.
    search: Option<&'static Chunk<Searcher>>,
    /// The chunk that has [`Spec::fix`] in its stead, where that is loaded apart.
    fix_apart: Option<&'static Chunk<&'static FixSpec>>,
    concerns: fn(&dyn Machine, &str) -> bool,
    warning: fn(&dyn Machine, &str) -> Option<String>,
    pub(crate) explain_miss: fn(&dyn Machine, &str) -> Option<String>,
    pub(crate) is_over: fn(&dyn Machine) -> bool,
    pub(crate) menu: fn(&dyn Machine) -> Vec<ActionOffer>,
    summary: fn(&dyn Machine) -> String,
    speed: fn(&dyn Machine) -> Option<f64>,
    /// The lab's view, with the topic that a stop speaks of.
    #[cfg(feature = "view")]
    pub picture: fn(&dyn Machine, &crate::view::scene::Scene, Option<&str>) -> yew::Html,
    /// The colours of named things in its picture.
    #[cfg(feature = "view")]
    pub colours: &'static [(&'static str, widgets::diagram::Colour)],
    /// What stands below it on the tab *Play*.
    #[cfg(feature = "view")]
    pub below: fn(&dyn Machine, &crate::view::scene::Scene) -> Option<yew::Html>,
    /// The style sheet of that view.
    #[cfg(feature = "view")]
    pub style: &'static str,
    /// What the signs of its picture mean.
    #[cfg(feature = "view")]
    pub signs: &'static [widgets::legend::Sign],
    /// What the lab does for real, where it does.
    #[cfg(feature = "view")]
    pub real: fn() -> Option<&'static Chunk<crate::web::real::Real>>,
    /// The column beside the picture, in a lab with an editor.
    #[cfg(feature = "view")]
    pub side: fn() -> Option<&'static Chunk<crate::view::side::Side>>,
    /// The board beside that column.
    #[cfg(feature = "view")]
    pub workspace: fn() -> Option<&'static Chunk<crate::view::workspace::Workspace>>,
    /// The judge of texts in a split page, which must be loaded before a task is judged there.
    #[cfg(feature = "view")]
    pub judge_apart: fn() -> Option<&'static Chunk<TextJudge>>,
    /// What a worker does for that column.
    #[cfg(feature = "view")]
    pub side_work: fn() -> Option<&'static Chunk<crate::web::real::Work>>,
    /// What is told below the stage of a model that has nodes or an outline.
    #[cfg(feature = "view")]
    pub space_time: Option<crate::view::space_time::SpaceTime>,
    /// The chunk that has `below`, `space_time` and the lesson's texts in their stead, where they are loaded apart.
    #[cfg(feature = "view")]
    below_apart: Option<&'static Chunk<(Below, Texts)>>,
}

impl Deref for Entry {
    type Target = Spec;

    fn deref(&self) -> &Spec {
        &self.spec
    }
}

impl Entry {
    /// The entry of a lab.
    pub const fn of<L: Listed>() -> Entry {
        let spec = L::SPEC;
        let mut listed_params = spec.params;
        while let [first @ .., Param { rank: Rank::Hidden, .. }] = listed_params {
            listed_params = first;
        }
        let trials = if cfg!(target_arch = "wasm32") { &[] } else { spec.check.trials };
        let judge = if cfg!(feature = "split") { None } else { spec.input.judge };
        Entry {
            spec: Spec {
                check: CheckSpec { trials, ..spec.check },
                input: InputSpec { judge, ..spec.input },
                ..spec
            },
            listed_params,
            version: L::VERSION,
            allowances: L::BUDGETS,
            has_messages: L::MESSAGES,
            build: build::<L>,
            searcher: World::<L>::SEARCHER,
            search: None,
            fix_apart: None,
            concerns: concerns::<L>,
            warning: warning::<L>,
            explain_miss: explain_miss::<L>,
            is_over: is_over::<L>,
            menu: menu::<L>,
            summary: summary::<L>,
            speed: speed::<L>,
            #[cfg(feature = "view")]
            picture: crate::view::lab_view::stage::<L>,
            #[cfg(feature = "view")]
            colours: L::COLOURS,
            #[cfg(feature = "view")]
            below: crate::view::lab_view::below::<L>,
            #[cfg(feature = "view")]
            style: L::STYLE,
            #[cfg(feature = "view")]
            signs: L::SIGNS,
            #[cfg(feature = "view")]
            real: L::real,
            #[cfg(feature = "view")]
            side: L::side,
            #[cfg(feature = "view")]
            workspace: L::workspace,
            #[cfg(feature = "view")]
            side_work: L::side_work,
            #[cfg(feature = "view")]
            judge_apart: L::judge,
            #[cfg(feature = "view")]
            space_time: L::SPACE_TIME,
            #[cfg(feature = "view")]
            below_apart: None,
        }
    }

    /// The same lab with its search in a chunk, which `searcher` calls.
    #[cfg(feature = "split")]
    pub const fn searched_by(self, search: &'static Chunk<Searcher>, searcher: Searcher) -> Entry {
        Entry { searcher, search: Some(search), ..self }
    }

    /// Loads the lab's search. With the feature `split` this must come before a search begins.
    ///
    /// # Errors
    /// When its code cannot be loaded; asking again tries again.
    pub async fn load_search(&self) -> Result<(), Missing> {
        if let Some(search) = self.search {
            search.load(|_| ()).await?;
        }
        Ok(())
    }

    /// The same lab with its choices in a chunk.
    #[cfg(feature = "split")]
    pub const fn with_fix(self, fix: &'static Chunk<&'static FixSpec>) -> Entry {
        Entry { fix_apart: Some(fix), spec: Spec { fix: &FixSpec::NONE, ..self.spec }, ..self }
    }

    /// The choices of *Fix it* and their judge, where their code is here.
    pub fn fix(&self) -> Option<&'static FixSpec> {
        self.fix_apart.map_or(Some(self.spec.fix), Chunk::here)
    }

    /// Loads that code.
    ///
    /// # Errors
    /// When it cannot be loaded; asking again tries again.
    pub async fn load_fix(&self) -> Result<&'static FixSpec, Missing> {
        match self.fix_apart {
            Some(chunk) => chunk.load(|_| ()).await,
            None => Ok(self.spec.fix),
        }
    }

    /// The same lab with its lesson, and what stands below its picture, in a chunk.
    #[cfg(feature = "split")]
    pub const fn with_below(self, below: &'static Chunk<(Below, Texts)>) -> Entry {
        let Texts { lesson, interview, systems } = Texts::NONE;
        let spec =
            Spec { lesson, guide: Guide { interview, systems, ..self.spec.guide }, ..self.spec };
        let below_apart = Some(below);
        Entry { below: |_, _| None, space_time: None, below_apart, spec, ..self }
    }

    /// The texts of the lesson. A split page has them once it has what stands below the picture.
    pub(crate) fn texts(&self) -> Texts {
        #[cfg(feature = "view")]
        if let Some((_, texts)) = self.below_apart.and_then(Chunk::here) {
            return texts;
        }
        let Guide { interview, systems, .. } = self.guide;
        Texts { lesson: self.lesson, interview, systems }
    }

    /// What stands below the picture, where its code is here.
    #[cfg(feature = "view")]
    pub fn below_here(&self) -> Option<Below> {
        let own = Below { draw: self.below, space_time: self.space_time };
        self.below_apart.map_or(Some(own), |chunk| Some(chunk.here()?.0))
    }

    /// Loads that code. The first to get it has `greet` called.
    ///
    /// # Errors
    /// When it cannot be loaded; asking again tries again.
    #[cfg(feature = "view")]
    pub async fn load_below(&self, greet: fn(Below)) -> Result<(), Missing> {
        if let Some(chunk) = self.below_apart.filter(|chunk| chunk.here().is_none()) {
            greet(chunk.load(|_| ()).await?.0);
        }
        Ok(())
    }

    /// The machine that a recipe makes, at step 0.
    ///
    /// # Errors
    /// When the parameters or the data do not make one.
    pub fn machine(
        &self,
        recipe: &Recipe,
        data: Option<&Data>,
    ) -> Result<Box<dyn Machine>, Unbuildable> {
        let (given, wanted) = (recipe.params.len(), self.params.len());
        if given != wanted {
            return Err(Unbuildable::Params { given, wanted });
        }
        for (param, value) in self.params.iter().zip(&recipe.params) {
            let (low, high) = param.range.bounds();
            if !(low..=high).contains(value) {
                return Err(Unbuildable::OutOfRange(param, *value));
            }
        }
        if let Some(driver) = self.play.driver.filter(|_| self.is_by_hand(&recipe.params)) {
            return (driver.build)(recipe).map_err(Unbuildable::Refused);
        }
        let document =
            self.input.document.zip(recipe.data).and_then(|(key, it)| document::data(key, it));
        let data = match recipe.data {
            None => None,
            Some(digest) => match document.as_ref().or(data).filter(|data| data.digest == digest) {
                None => return Err(Unbuildable::DataMissing(digest)),
                found => found,
            },
        };
        (self.build)(recipe, data, self.searcher)
    }

    /// Whether a law is worth listing for this machine: see [`Lab::concerns`].
    pub fn concerns(&self, machine: &dyn Machine, law: &str) -> bool {
        (self.concerns)(machine, law)
    }

    /// The laws that are not worth listing under these parameter values, and the text of a recipe's [`Recipe::data`].
    pub fn unrelated(&self, params: &[i64], data: Option<u64>) -> Vec<&'static str> {
        let data = self.only_document(data);
        let recipe = Recipe { params: params.to_vec(), data, ..Recipe::default() };
        let Ok(machine) = self.machine(&recipe, None) else { return Vec::new() };
        let laws = machine.laws();
        laws.iter().map(|law| law.name).filter(|law| !self.concerns(&*machine, law)).collect()
    }

    /// What is wrong now though a law is not broken: see [`Lab::warning`].
    pub fn warning(&self, machine: &dyn Machine, law: &str) -> Option<String> {
        (self.warning)(machine, law)
    }

    /// What a search says that has seen this situation: see [`Price`](crate::check::Price).
    pub fn price(&self, law: &str) -> Option<&'static str> {
        self.check.prices.iter().find(|price| price.situation == law).map(|price| price.text)
    }

    /// Whether only steps are left that change nothing, and no user action: see [`Lab::is_over`].
    pub fn is_over(&self, run: &Run) -> bool {
        let step = run.playhead().step;
        (self.is_over)(run.machine())
            && run.recipe().inputs.last().is_none_or(|input| input.step <= step)
    }

    /// The picture in one or two sentences.
    pub fn summary(&self, machine: &dyn Machine) -> String {
        (self.summary)(machine)
    }

    /// How many seconds of a run pass in one of a person's, where the lab says so: see [`Lab::speed`].
    pub fn speed(&self, machine: &dyn Machine) -> Option<f64> {
        (self.speed)(machine)
    }

    /// How much of a recipe's run is measured: up to its own stop, where it has one.
    pub fn length(&self, recipe: &Recipe) -> Length {
        if recipe.stop == Stop::default() {
            return self.measure.length;
        }
        let Stop { at, steps } = recipe.stop;
        let fits = Time::ZERO + self.measure.length.warm_up < at;
        let warm_up = if fits { self.measure.length.warm_up } else { Span::ZERO };
        Length { warm_up, stop: Stop { at, steps: steps.min(Plan::STEPS) } }
    }

    /// The metrics that are drawn together with one, by their keys, itself among them.
    pub fn family_of(&self, metric: &str) -> Option<&'static [&'static str]> {
        self.measure.families.iter().copied().find(|family| family.contains(&metric))
    }

    /// The closed forms of a metric, by its key.
    pub fn formulas_of(&self, metric: &str) -> impl Iterator<Item = &'static Formula> {
        self.measure.formulas.iter().filter(move |formula| formula.metric == metric)
    }
}

fn build<L: Lab>(
    recipe: &Recipe,
    data: Option<&Data>,
    searcher: Searcher,
) -> Result<Box<dyn Machine>, Unbuildable> {
    let model = L::build(&recipe.params, data).map_err(Unbuildable::Refused)?;
    Ok(Box::new(World::searched_by(model, recipe.seed, recipe.fault_rates, searcher)))
}

fn menu<L: Lab>(machine: &dyn Machine) -> Vec<ActionOffer> {
    crate::play::menu::<L>(machine)
        .or_else(|| (const { L::SPEC.play.driver }?.menu)(machine))
        .unwrap_or_default()
}

fn concerns<L: Lab>(machine: &dyn Machine, law: &str) -> bool {
    match World::<L>::frame(machine, machine.now()) {
        Some(frame) => frame.model.concerns(law),
        None => const { L::SPEC.play.driver }.is_none_or(|driver| (driver.concerns)(machine, law)),
    }
}

fn explain_miss<L: Lab>(machine: &dyn Machine, figure: &str) -> Option<String> {
    let frame = World::<L>::frame(machine, machine.now())?;
    frame.model.explain_miss(frame.state, figure)
}

fn warning<L: Lab>(machine: &dyn Machine, law: &str) -> Option<String> {
    match World::<L>::frame(machine, machine.now()) {
        Some(frame) => frame.model.warning(frame.state, law),
        None => (const { L::SPEC.play.driver }?.warning)(machine, law),
    }
}

fn is_over<L: Lab>(machine: &dyn Machine) -> bool {
    World::<L>::frame(machine, machine.now()).is_some_and(|frame| frame.model.is_over(frame.state))
}

fn summary<L: Lab>(machine: &dyn Machine) -> String {
    World::<L>::frame(machine, machine.now())
        .map(|frame| frame.model.summary(frame.state))
        .or_else(|| (const { L::SPEC.play.driver }?.summary)(machine))
        .unwrap_or_default()
}

fn speed<L: Lab>(machine: &dyn Machine) -> Option<f64> {
    World::<L>::frame(machine, machine.now())?.model.speed()
}
