//! What a lab's page shows of its session. It is read a few times a second, and not in each frame.

use crate::guide::{self, Guide};
use crate::panels::actions::Buttons;
use crate::session::{Reading, Session};
use crate::share::Feedback;
use crate::shell::browser;
use crate::tabs::many;
use crate::ui::tab_row::Tab;
use kernel::{Ghost, LawInfo, Mark};
use lab_kit::view::space_time::{Look, Story};
use lab_kit::view::workspace::Playback;
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use yew::Html;

/// While the run plays, what is said aloud is renewed this often, in milliseconds.
const SAYING_MS: f64 = 4_000.0;

/// What is shown of a session, and how.
pub(super) struct Show {
    pub reading: Reading,
    pub guided: Rc<guide::Shown>,
    /// The lab's own column at this reading, once it was drawn.
    pub own_side: OnceCell<Html>,
    /// The same as it was drawn last, of whichever reading.
    pub last_side: RefCell<Html>,
    /// What the picture got last, so that a frame copies no recipe.
    pub playback: RefCell<Option<Playback>>,
    pub reading_ms: f64,
    pub buttons: Rc<Buttons>,
    /// What *Break it* will do, in a lab with the steps.
    pub fault: String,
    /// Whether the buttons were arranged since the user did something.
    pub is_arranged: bool,
    /// Whether something new was drawn since the reading.
    pub is_behind: bool,
    pub marks: Rc<[Mark]>,
    pub ghosts: Rc<[Ghost]>,
    /// What a reader of the screen hears.
    pub said: String,
    pub said_ms: f64,
    /// The width of the picture's canvas; zero until it is known.
    pub width: u32,
    pub is_still: bool,
    pub tab: Tab,
    /// The view that the tab *Check* had last.
    pub check_view: Tab,
    /// Whether the lesson is drawn below the story.
    pub has_lesson: bool,
    /// What is told below the stage, where the lab has something to tell, and of which stretch.
    pub story: Option<Rc<Story>>,
    pub look: Look,
    /// The width of what stands below the stage.
    pub below: u32,
    pub laws: Rc<[LawInfo]>,
    /// The many runs that were asked for last.
    pub many_asked: Option<Rc<many::Asked>>,
    /// Counts the presses on “Measure my run from Play”.
    pub many_presses: u32,
    /// What became of the latest command to hand the run on.
    pub telling: Feedback,
    pub is_helping: bool,
}

impl Show {
    pub fn new(session: Option<&Session>) -> Show {
        Show {
            reading: Reading::default(),
            guided: Rc::default(),
            own_side: OnceCell::new(),
            last_side: RefCell::default(),
            playback: RefCell::default(),
            reading_ms: f64::MIN,
            buttons: Rc::default(),
            fault: String::new(),
            is_arranged: false,
            is_behind: false,
            marks: Rc::new([]),
            ghosts: Rc::new([]),
            said: String::new(),
            said_ms: f64::MIN,
            width: 0,
            is_still: browser::is_motion_reduced(),
            tab: Tab::Play,
            check_view: Tab::Check,
            has_lesson: false,
            story: None,
            look: Look::default(),
            below: 0,
            laws: session.map_or_else(Vec::new, |session| session.run().laws()).into(),
            many_asked: None,
            many_presses: 0,
            telling: Feedback::default(),
            is_helping: false,
        }
    }

    pub fn read(&mut self, session: &Session, guide: &Guide, now_ms: f64) {
        self.reading = session.reading();
        self.guided = Rc::new(guide.read(session, &mut self.reading));
        self.own_side.take();
        self.reading_ms = now_ms;
        self.is_behind = false;
        let run = session.run();
        let buttons = Rc::make_mut(&mut self.buttons);
        let was_arranged = std::mem::replace(&mut self.is_arranged, true);
        if !was_arranged && run.playhead().step == 0 {
            *buttons = Buttons::default();
        }
        // A task has one list of what it allows.
        let ordinary = if guide.is_in_task() { &[][..] } else { &self.reading.ordinary };
        // Buttons wait in their places, so nothing moves when their actions become possible.
        let mut coming = Vec::new();
        if !was_arranged && self.tab == Tab::Play {
            if self.reading.actions.is_empty() {
                coming = session.coming_actions();
            }
            if !ordinary.is_empty() {
                coming = buttons.set_ordinary(&session.coming_ordinary_actions(), &coming);
            }
        }
        buttons.set_repair(self.reading.repair.clone(), !was_arranged);
        let others = buttons.set_ordinary(ordinary, &self.reading.actions);
        if was_arranged {
            buttons.follow(&others);
        } else {
            if !coming.is_empty() {
                buttons.arrange(&coming);
            }
            buttons.arrange(&others);
        }
        if *self.marks != *run.marks() {
            self.marks = run.marks().into();
        }
        if *self.ghosts != *run.ghosts() {
            self.ghosts = run.ghosts().into();
        }
        self.tell(session);
        // A story speaks for itself while it plays.
        let is_due = now_ms - self.said_ms >= SAYING_MS && !guide.is_in_story();
        if self.tab == Tab::Play && self.reading.outcome.is_some() {
            // The sentence on the user's request is announced.
            self.said.clear();
        } else if !session.is_playing() || session.is_at_rest() && !guide.is_in_story() || is_due {
            self.said = self.reading.said();
            self.said_ms = now_ms;
        }
    }

    /// Tells anew what happened, where that is in sight.
    pub fn tell(&mut self, session: &Session) {
        if self.tab == Tab::Play {
            let space_time = session.entry().below_here().and_then(|below| below.space_time);
            self.story = space_time.and_then(|told| (told.read)(session.run(), self.look));
        }
    }
}
