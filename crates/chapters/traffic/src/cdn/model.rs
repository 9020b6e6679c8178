//! The model's parameters, and its interface to the kernel. Its caches run the [policy](super::policy) and the
//! [eviction](super::eviction) of real caches.

use std::collections::VecDeque;

use kernel::{
    Allowance, Budget, Class, Cx, Delay, Draw, Figure, Lane, Law, Metric, Model, Place, Row, Said,
    Search, Sign, Span, Standing, Until,
};

use super::action::Action;
use super::catalogue::{Catalogue, Kind, Object, halve, kilobytes};
use super::fact::{Delivery, Fact};
use super::globe::{self, REGIONS, Region};
use super::message::{
    CacheOutcome, Copy, End, Event, Reply, Request, Since, SiteNo, UserId, Waiter, Wave,
};
use super::notes::Notes;
use super::placing::Placing;
use super::shelf::{Room, Shelf};
use super::state::{Health, Site, State};
use super::{inspect, laws, metrics, words};

/// Requests that a search may make.
pub const ASKS: Budget = Budget(Budget::FIRST);
/// Versions that it may publish.
pub const VERSIONS: Budget = Budget(Budget::FIRST + 1);
/// Purges that it may order.
pub const PURGES: Budget = Budget(Budget::FIRST + 2);
/// Edges and machines that it may stop.
pub const CRASHES: Budget = Budget(Budget::FIRST + 3);
/// How often it may slow down a link, or slow down or stop the origin.
pub const TROUBLES: Budget = Budget(Budget::FIRST + 4);
/// How often it may send many requests at once.
pub const WAVES: Budget = Budget(Budget::FIRST + 5);

/// The random stream for the time of the next request.
const NEXT: u8 = 0;
/// The random stream for the user's region.
const WHERE: u8 = 1;
/// The random stream for the user within the region.
const WHO: u8 = 2;
/// The random stream for the requested object.
const WHAT: u8 = 3;
/// The random stream for the time and the object of a change at the origin.
const CHANGE: u8 = 4;

/// How long the origin takes to generate a response.
const MAKES: Span = Span::millis(15);
/// The same while the origin is slow.
const MAKES_SLOWLY: Span = Span::millis(300);
/// The limit of the origin's queue. Further requests fail.
const QUEUE: usize = 50;
/// The factor by which a slow link multiplies the latency.
const CLOGGED: u64 = 6;
/// The time to transfer a kilobyte at 100 megabits a second.
const PER_KILOBYTE: Span = Span::micros(80);

/// The parameters.
#[derive(Clone, Debug)]
pub struct Cdn {
    /// How many regions have an edge.
    pub edges: u8,
    /// Whether there is a shield: a cache that all edges ask before the origin.
    pub has_shield: bool,
    /// How many machines an edge has.
    pub machines: u8,
    /// The capacity and the eviction policy of a machine.
    pub room: Room,
    /// Which machine an object belongs to.
    pub placement: Placing,
    /// The objects that users can request.
    pub catalogue: Catalogue,
    /// How many requests the origin serves at once; `None` for no limit.
    pub workers: Option<u8>,
    /// For how long a picture is fresh, in seconds.
    pub lifetime_s: u32,
    /// `stale-while-revalidate`: for how many seconds after its TTL a copy is served while it is revalidated.
    pub revalidating_s: u32,
    /// `stale-if-error`: for how many seconds after its TTL a copy is served while the origin does not respond.
    pub erring_s: u32,
    /// Whether requests for the same object are coalesced.
    pub collapses: bool,
    /// The delay before a purge is sent.
    pub purge_delay: Span,
    /// How many requests come in a second; zero if they are only sent by hand.
    pub visits_per_s: u32,
    /// The mean time between two changes at the origin, in seconds; zero for none.
    pub change_every_s: u32,
    /// What is done wrongly.
    pub mistake: Mistake,
}

kernel::choices! {
    /// What is done wrongly.
    pub enum Mistake {
        /// Nothing.
        None = "none",
        /// An answer is kept for everybody, though it varies by language.
        VaryIgnored = "vary",
        /// The answer to a user who said who they are is kept for everybody.
        AuthorizationIgnored = "authorization",
        /// A purge forgets what is on its way: a slow fetch puts the old version back.
        PurgeForgotten = "purge-race",
        /// The edges are purged before the shield, and fetch the old version from it again.
        PurgeEdgesFirst = "edges-first",
        /// An answer's lifetime begins when it comes, and not when it was made.
        LifetimeFromArrival = "from-arrival",
        /// Each stale answer makes the cache ask the origin, though it has asked already.
        RefreshRepeated = "refresh",
    }
}

/// How long an edge waits for a response from the origin with a body of this size.
pub(super) fn fetch(edge: Region, kilobytes: u32) -> Span {
    globe::to_home(edge) * 2 + MAKES + PER_KILOBYTE * u64::from(kilobytes)
}

impl Cdn {
    /// The shield's number, where there is one.
    pub fn shield(&self) -> Option<SiteNo> {
        self.has_shield.then_some(self.edges)
    }

    /// The next hop for a request from a user or a site.
    pub(super) fn upstream(&self, state: &State, from: End) -> End {
        match (from, self.shield()) {
            (End::Person(who), _) => self.nearest(state, who / 2),
            (End::Site(site), Some(shield)) if shield != site && state.site(shield).is_up => {
                End::Site(shield)
            }
            _ => End::Origin,
        }
    }

    /// A new site with empty caches.
    pub(super) fn site(&self, number: SiteNo) -> Site {
        // The shield is one machine with as much room as an edge.
        let is_shield = Some(number) == self.shield();
        let (machines, times) = if is_shield { (1, self.machines) } else { (self.machines, 1) };
        let room = Room { kilobytes: self.room.kilobytes * u32::from(times), ..self.room };
        let machines = (0..machines).map(|_| Some(Shelf::new(room))).collect();
        Site { is_up: true, machines, fetches: Vec::new() }
    }

    /// The nearest edge that is up, seen from a region; the origin where there is none.
    pub fn nearest(&self, state: &State, region: Region) -> End {
        let up = (0..self.edges).filter(|edge| state.site(*edge).is_up);
        up.min_by_key(|edge| globe::between(region, *edge)).map_or(End::Origin, End::Site)
    }

    /// The one-way latency between two endpoints.
    pub(super) fn way(&self, state: &State, one: End, other: End) -> Span {
        let region = |end: End| match end {
            End::Person(who) => Some(who / 2),
            End::Site(site) if site < self.edges => Some(site),
            End::Site(_) | End::Origin => None,
        };
        let far = match (region(one), region(other)) {
            (Some(from), Some(to)) if from == to => Span::ZERO,
            (Some(from), Some(to)) => globe::between(from, to),
            (Some(from), None) | (None, Some(from)) => globe::to_home(from),
            (None, None) => globe::NEXT_DOOR,
        };
        let is_clogged = [one, other].into_iter().filter_map(region).any(|at| state.is_clogged(at));
        let far = if is_clogged { far * CLOGGED } else { far };
        let is_person = matches!(one, End::Person(_)) || matches!(other, End::Person(_));
        if is_person { far + globe::LAST_MILE } else { far }
    }

    /// A user's request at this moment.
    pub(super) fn request(&self, state: &State, who: UserId, object: Object) -> Request {
        Request { who, object, floor: state.floor(object), since: Since::default() }
    }

    /// A user asks for something.
    pub(super) fn visit(
        &self,
        state: &mut State,
        who: UserId,
        object: Object,
        cx: &mut Cx<'_, Cdn>,
    ) {
        let mut request = self.request(state, who, object);
        cx.record(|now| request.since.0.0 = now);
        let guest = Waiter { from: End::Person(who), slot: 0, known: None, request };
        self.ask(state, guest, cx);
    }

    /// Sends a request to the next hop that is up, or else to the origin.
    pub(super) fn ask(&self, state: &State, guest: Waiter, cx: &mut Cx<'_, Cdn>) {
        let to = self.upstream(state, guest.from);
        cx.after(self.way(state, guest.from, to), Event::Asked(to, guest));
    }

    /// Sends a response.
    pub(super) fn send(
        &self,
        state: &mut State,
        from: End,
        guest: Waiter,
        reply: Reply,
        cx: &mut Cx<'_, Cdn>,
    ) {
        let size = match &reply {
            Reply::Whole(copy, ..) => kilobytes(copy.object),
            Reply::Same(_) | Reply::Failed => 0,
        };
        let wait = self.way(state, from, guest.from) + PER_KILOBYTE * u64::from(size);
        cx.after(wait, Event::Told(from, guest, reply));
    }

    /// A request reaches the origin.
    fn asked_origin(&self, state: &mut State, guest: Waiter, cx: &mut Cx<'_, Cdn>) {
        cx.record(|now| state.notes.0.asked_origin(now));
        if state.origin == Health::Down || state.queue.len() == QUEUE {
            return self.leave_unanswered(state, guest, cx);
        }
        if self.workers == Some(state.making) {
            return state.queue.push_back(guest);
        }
        self.make(state, guest, cx);
    }

    /// The origin fails a request.
    pub(super) fn leave_unanswered(&self, state: &mut State, guest: Waiter, cx: &mut Cx<'_, Cdn>) {
        cx.tell(Fact::Unanswered(guest.request.object));
        self.send(state, End::Origin, guest, Reply::Failed, cx);
    }

    /// The origin generates a response.
    fn make(&self, state: &mut State, guest: Waiter, cx: &mut Cx<'_, Cdn>) {
        let object = guest.request.object;
        let (version, made_for) = (state.version(object), guest.request.who);
        let copy = Copy { object, version, made_for, made: cx.now(), age_s: 0 };
        let is_same = guest.known == Some(version);
        let size = if is_same { 0 } else { kilobytes(object) };
        let reply =
            if is_same { Reply::Same(copy) } else { Reply::Whole(copy, CacheOutcome::Miss, false) };
        cx.record(|_| state.notes.0.loaded_kb += u64::from(size));
        cx.tell(Fact::Loaded(object, size));
        let makes = if state.origin == Health::Slow { MAKES_SLOWLY } else { MAKES };
        if self.workers.is_some() {
            state.making += 1;
            cx.after(makes, Event::Done);
        }
        let way = self.way(state, End::Origin, guest.from) + PER_KILOBYTE * u64::from(size);
        cx.after(makes + way, Event::Told(End::Origin, guest, reply));
    }

    /// A worker of the origin is free, and takes the next queued request.
    fn on_done(&self, state: &mut State, cx: &mut Cx<'_, Cdn>) {
        state.making -= 1;
        if let Some(next) = state.queue.pop_front() {
            self.make(state, next, cx);
        }
    }

    /// A response reaches a user.
    fn got(&self, state: &mut State, request: Request, reply: Reply, cx: &mut Cx<'_, Cdn>) {
        let (who, object) = (request.who, request.object);
        let (mut took, mut behind, mut age) = (Span::ZERO, Span::ZERO, Span::ZERO);
        let copy = match &reply {
            Reply::Whole(copy, how, is_old) => Some((copy, *how, *is_old)),
            Reply::Same(_) | Reply::Failed => None,
        };
        cx.record(|now| {
            took = now.since(request.since.0.0);
            let replaced = copy.and_then(|(copy, ..)| state.replaced(object, copy.version));
            behind = replaced.map_or(Span::ZERO, |at| now.since(at));
            age = copy.map_or(Span::ZERO, |(copy, ..)| now.since(copy.made));
            let how = copy.map(|(_, how, _)| how);
            let notes = &mut state.notes.0;
            notes.answered(who / 2, took, how);
            notes.got += u64::from(copy.is_some());
            notes.has_page |= copy.is_some() && Kind::of(object) == Kind::Page;
            notes.has_account |= copy.is_some() && Kind::of(object) == Kind::Account;
            notes.outdated += u64::from(replaced.is_some());
            notes.behind = notes.behind + behind;
            notes.age = notes.age + age;
        });
        cx.tell(match copy {
            None => Fact::Failed(who, object),
            Some((copy, how, is_old)) => Fact::Got(Delivery {
                who,
                object,
                how,
                version: copy.version,
                floor: request.floor,
                made_for: copy.made_for,
                is_old,
                took,
                behind,
                age,
            }),
        });
    }

    /// A random user requests a random object.
    fn on_visit(&self, state: &mut State, cx: &mut Cx<'_, Cdn>) {
        if !cx.fault(ASKS, Draw::next(NEXT), 1, 1) {
            return;
        }
        let who = self.somebody(cx);
        let object = self.catalogue.choose(WHAT, cx);
        self.visit(state, who, object, cx);
        let mean = Span::micros(1_000_000 / u64::from(self.visits_per_s.max(1)));
        let gap = cx.delay(Draw::next(NEXT), Delay::Exponential { mean, most: mean * 4 });
        cx.after(gap, Event::Visit);
    }

    /// A random user, weighted by the regions' shares.
    fn somebody(&self, cx: &mut Cx<'_, Cdn>) -> UserId {
        let mut sums = [0; REGIONS.len() + 1];
        for (at, place) in REGIONS.iter().enumerate() {
            sums[at + 1] = sums[at] + place.share;
        }
        let region = halve(&sums, WHERE, cx) as UserId;
        region * 2 + cx.choose(Draw::next(WHO), 2) as UserId
    }

    /// A random object changes at the origin.
    fn on_change(&self, state: &mut State, cx: &mut Cx<'_, Cdn>) {
        if !cx.fault(VERSIONS, Draw::next(CHANGE), 1, 1) {
            return;
        }
        let object = self.catalogue.choose(CHANGE, cx);
        self.publish(state, object, cx);
        let mean = Span::secs(self.change_every_s.into());
        let gap = cx.delay(Draw::next(CHANGE), Delay::Exponential { mean, most: mean * 4 });
        cx.after(gap, Event::Change);
    }

    /// The origin has a new version.
    pub(super) fn publish(&self, state: &mut State, object: Object, cx: &mut Cx<'_, Cdn>) {
        let item = state.item_mut(object);
        item.publish();
        let version = item.version;
        cx.record(|now| item.replaced.0[item.replaced.0.len() - 1] = now);
        cx.tell(Fact::Published(object, version));
    }

    /// Sends the next request of a wave.
    fn on_wave(&self, state: &mut State, wave: Wave, cx: &mut Cx<'_, Cdn>) {
        let who = self.whose(wave, cx);
        self.visit(state, who, wave.next, cx);
        if let Some(next) = self.next(wave) {
            cx.after(wave.kind.pause(), Event::Wave(next));
        }
    }

    /// The user who sends the next request of a wave.
    fn whose(&self, wave: Wave, cx: &mut Cx<'_, Cdn>) -> UserId {
        match wave.kind {
            super::message::WaveKind::Crowd => self.somebody(cx),
            // The scan is one client in Europe, and the crawler is one in North America.
            super::message::WaveKind::Scan => 0,
            super::message::WaveKind::Crawl => 4,
        }
    }
}

impl Model for Cdn {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = 2;
    const LAWS: &'static [Law<Cdn>] = laws::LAWS;
    const METRICS: &'static [Metric<Cdn>] = metrics::METRICS;
    // Connections are lost, not single messages.
    const MESSAGES: bool = false;
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: ASKS, label: "requests", limit: 3 },
        Allowance { budget: VERSIONS, label: "new versions", limit: 1 },
        Allowance { budget: PURGES, label: "purges", limit: 1 },
        Allowance { budget: CRASHES, label: "edges and machines that stop", limit: 0 },
        Allowance { budget: TROUBLES, label: "slow links, origin failures", limit: 0 },
        Allowance { budget: WAVES, label: "crowds and crawlers", limit: 0 },
    ];

    fn search(&self) -> Search {
        let longest = self.lifetime_s + self.revalidating_s.max(self.erring_s);
        // With a mistake, a response can spend its TTL at the shield and again at an edge. The extra seconds allow for
        // rounding to whole seconds.
        let until = Until::Ages(Span::secs(u64::from(longest) * 2 + 3));
        Search::Timed { grain: Span::secs(1), until }
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let sites = self.edges + u8::from(self.has_shield);
        let state = State {
            sites: (0..sites).map(|number| self.site(number)).collect(),
            origin: Health::Well,
            making: 0,
            queue: VecDeque::new(),
            clogged: 0,
            items: Vec::new(),
            purges: Vec::new(),
            notes: kernel::Aside(Notes::default()),
        };
        let visit = (self.visits_per_s > 0).then_some((Span::millis(5), Event::Visit));
        let change = (self.change_every_s > 0)
            .then_some((Span::secs(self.change_every_s.into()), Event::Change));
        (state, visit.into_iter().chain(change).collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Cdn>) {
        match event {
            Event::Visit => self.on_visit(state, cx),
            Event::Change => self.on_change(state, cx),
            Event::Wave(wave) => self.on_wave(state, wave, cx),
            Event::Done => self.on_done(state, cx),
            Event::Asked(End::Site(site), guest) => self.asked(state, site, guest, cx),
            Event::Asked(_, guest) => self.asked_origin(state, guest, cx),
            Event::Told(_, Waiter { from: End::Site(site), slot, .. }, reply) => {
                self.told(state, (site, slot), reply, cx);
            }
            Event::Told(_, guest, reply) => self.got(state, guest.request, reply, cx),
            Event::Purge(site, object) => self.on_purge(state, site, object, cx),
            Event::Purged(site, object) => self.on_purged(state, site, object, cx),
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Cdn>) {
        self.act(state, action, cx);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.menu(state, out);
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        self.can(state, *action)
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        action.price()
    }

    fn is_mishap(&self, action: &Action) -> bool {
        matches!(action.price(), Some(CRASHES | TROUBLES))
    }

    fn class(&self, event: &Event) -> Class {
        if event.lane().is_some() { Class::Message } else { Class::Timer }
    }

    fn lane(&self, event: &Event) -> Option<Lane> {
        event.lane()
    }

    fn calm(&self, state: &State) -> bool {
        state.sites.iter().all(|site| site.is_up && site.machines.iter().all(Option::is_some))
            && state.origin == Health::Well
            && state.clogged == 0
    }

    fn say(&self, fact: &Fact) -> Said {
        words::say(self, fact)
    }

    fn name_event(&self, event: &Event) -> String {
        words::name_event(self, event)
    }

    fn name_action(&self, action: &Action) -> String {
        words::name_action(self, *action)
    }

    fn write_action(&self, action: &Action) -> String {
        action.write()
    }

    fn read_action(&self, _: &State, text: &str) -> Option<Action> {
        Action::read(text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        inspect::figures(self, state)
    }

    fn nodes(&self, _: &State) -> Vec<String> {
        inspect::nodes(self)
    }

    fn standing(&self, state: &State, node: u8) -> Standing {
        inspect::standing(self, state, node)
    }

    fn place(&self, event: &Event) -> Option<Place> {
        inspect::place(self, event)
    }

    fn caption(&self, event: &Event) -> String {
        words::caption(event)
    }

    fn sign(&self, fact: &Fact) -> Option<Sign> {
        inspect::sign(self, fact)
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        inspect::outline(self, state)
    }
}
