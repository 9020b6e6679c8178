//! What a lab shows: a picture of one frame, and what a user may do in it.

use crate::Lab;
use crate::chunk::Chunk;
use crate::view::scene::Scene;
use crate::view::side::Side;
use crate::view::space_time::{SPACE_TIME, SpaceTime};
use crate::view::stage::layout::Places;
use crate::view::stage::{Shown, draw};
use crate::view::workspace::Workspace;
use crate::web::real::{Real, Work};
use kernel::{Frame, Machine, World};
use widgets::diagram::Colour;
use widgets::legend::Sign;
use yew::{Html, Properties, component, html};

/// A lab with a view. A picture is a pure function of a frame and a scene.
pub trait View: Lab {
    /// The style sheet of this lab's picture. Its selectors stay within the lab's own classes;
    /// the page adopts it after its own sheets and that of the shared stage.
    const STYLE: &'static str = "";

    /// What the signs of the picture mean, where no label at the thing says it. The tab *Play* lists them.
    const SIGNS: &'static [Sign] = &[];

    /// Names that have a colour in the picture. They have the same in the sentences of the story.
    const COLOURS: &'static [(&'static str, Colour)] = &[];

    /// Whether [`View::stage`] places its [`legend`] itself.
    const PLACES_LEGEND: bool = false;

    /// What is told below the stage: the space-time diagram and what a step changed, where the model
    /// has nodes or an outline. No lab need name it.
    const SPACE_TIME: Option<SpaceTime> = Some(SPACE_TIME);

    /// The picture: one SVG of the size of the [`Canvas`](widgets::diagram::Canvas) for [`Scene::width`], which the
    /// page scales to its place. It is also drawn without a browser, so it asks none while it is drawn.
    /// Unless a lab draws its own, it is the shared stage of what is [shown](View::shown).
    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let summary = frame.model.summary(frame.state);
        let layer = |places: &Places| Self::layer(frame, places);
        draw::stage(Self::shown(frame), summary, layer, scene)
    }

    /// The picture while a stop speaks of a [topic](crate::guide::Look::Topic): with its chart, or with less.
    fn topic(frame: &Frame<'_, Self>, scene: &Scene, _topic: &str) -> Html {
        Self::stage(frame, scene)
    }

    /// What stands on the shared stage.
    fn shown(frame: &Frame<'_, Self>) -> Shown {
        Shown::of(frame)
    }

    /// What a lab draws over the shared stage: SVG, by the places of its nodes.
    fn layer(_frame: &Frame<'_, Self>, _places: &Places) -> Html {
        Html::default()
    }

    /// What stands above [`View::below`].
    fn under(_frame: &Frame<'_, Self>, _scene: &Scene) -> Html {
        Html::default()
    }

    /// What the lab does for real, under *For real* in *Play*, where it does: a chunk of its own, for
    /// few who come to a lab switch to it.
    fn real() -> Option<&'static Chunk<Real>> {
        None
    }

    /// The lab's own column beside the picture, where its system is a text: a chunk of its own, which no story needs.
    fn side() -> Option<&'static Chunk<Side>> {
        None
    }

    /// The board beside that column, where the text can also be drawn.
    fn workspace() -> Option<&'static Chunk<Workspace>> {
        None
    }

    /// [`InputSpec::judge`](crate::InputSpec::judge) as a chunk, for the table of a class.
    fn judge() -> Option<&'static Chunk<crate::guide::TextJudge>> {
        None
    }

    /// What a worker does for that column. The column finds a [`WorkerSpawner`](crate::web::real::WorkerSpawner) in its context.
    fn side_work() -> Option<&'static Chunk<Work>> {
        None
    }

    /// What stands below the stage on the tab *Play*, where the lab has more to show than a picture of
    /// the instant: a tool, a chart, or a table. A tool is a component of its own, so that a new frame does not draw
    /// it again.
    fn below(_frame: &Frame<'_, Self>, _scene: &Scene) -> Option<Html> {
        None
    }
}

/// The picture of a machine of this lab.
pub(crate) fn stage<L: View>(machine: &dyn Machine, scene: &Scene, topic: Option<&str>) -> Html {
    match (World::<L>::frame(machine, scene.now), topic) {
        (Some(frame), Some(topic)) => L::topic(&frame, scene, topic),
        (Some(frame), None) => L::stage(&frame, scene),
        (None, _) => const { L::SPEC.play.driver }
            .and_then(|it| (it.stage)(machine, scene))
            .unwrap_or_default(),
    }
}

/// What the signs of a lab's picture mean.
pub fn legend(signs: &'static [Sign]) -> Html {
    html!(<Legend {signs} />)
}

/// What a legend is drawn from.
#[derive(Properties)]
pub struct LegendProps {
    /// The signs of a lab, [`View::SIGNS`].
    pub signs: &'static [Sign],
}

/// Signs are equal where they are the same ones, so a new frame does not draw them again.
impl PartialEq for LegendProps {
    fn eq(&self, other: &LegendProps) -> bool {
        std::ptr::eq(self.signs, other.signs)
    }
}

/// Signs with their meanings, or nothing where there are none.
#[component]
pub fn Legend(props: &LegendProps) -> Html {
    if props.signs.is_empty() {
        return Html::default();
    }
    widgets::legend::legend(props.signs).into()
}

/// What stands below the stage of a machine of this lab.
pub(crate) fn below<L: View>(machine: &dyn Machine, scene: &Scene) -> Option<Html> {
    let frame = World::<L>::frame(machine, scene.now)?;
    let under = Some(L::under(&frame, scene)).filter(|under| *under != Html::default());
    match (under, L::below(&frame, scene)) {
        (Some(under), Some(below)) => Some([under, below].into_iter().collect()),
        (under, below) => under.or(below),
    }
}

/// What only the tab *Play* shows of a lab, below its picture.
#[derive(Clone, Copy)]
pub struct Below {
    /// The lab's own charts and tools.
    pub draw: fn(&dyn Machine, &Scene) -> Option<Html>,
    /// Its space-time diagram.
    pub space_time: Option<SpaceTime>,
}

impl Below {
    /// That of a lab.
    pub const fn of<L: View>() -> Below {
        Below { draw: below::<L>, space_time: L::SPACE_TIME }
    }
}
