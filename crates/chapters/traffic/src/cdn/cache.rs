//! How a cache handles requests and responses. Edges and the shield follow the same rules.

use kernel::Cx;

use super::catalogue::Object;
use super::fact::Fact;
use super::http::Stored;
use super::message::{CacheOutcome, Copy, End, Reply, SiteNo, UserId, Waiter};
use super::model::{Cdn, Mistake};
use super::policy::Reuse;
use super::shelf::Shelf;
use super::state::{Fetch, Site, State};

/// The maximum number of concurrent fetches of a site. Each takes one slot.
const SLOTS: u8 = u8::MAX;

impl Cdn {
    /// The machine of a site that an object belongs to.
    fn shelf<'a>(&self, site: &'a mut Site, object: Object) -> Option<&'a mut Shelf> {
        let machine = self.placement.machine(&site.machines, object)?;
        site.machines[machine].as_mut()
    }

    /// The stored response that matches a request.
    fn found(&self, site: &mut Site, object: Object, who: UserId) -> Option<Stored> {
        let shelf = self.shelf(site, object)?;
        shelf.of(object).find(|stored| self.is_for(stored, who)).copied()
    }

    /// A request reaches a site.
    pub(super) fn asked(
        &self,
        state: &mut State,
        site: SiteNo,
        guest: Waiter,
        cx: &mut Cx<'_, Cdn>,
    ) {
        let now = cx.now();
        let (object, who) = (guest.request.object, guest.request.who);
        let Some(stored) = self.found(state.site_mut(site), object, who) else {
            return self.fetch(state, site, None, FetchReason::For(guest), cx);
        };
        let reuse = stored.reuse(now);
        if matches!(reuse, Reuse::Validate) {
            return self.fetch(state, site, Some(&stored), FetchReason::For(guest), cx);
        }
        if let Some(shelf) = self.shelf(state.site_mut(site), object) {
            shelf.touch(&stored);
        }
        let (how, grace_s) = match reuse {
            Reuse::Fresh => (CacheOutcome::Hit, 0),
            _ => (CacheOutcome::Stale, self.revalidating_s),
        };
        let is_old = self.is_too_old(&stored.copy, grace_s, now);
        self.answer(state, site, guest, (stored.given(now), how, is_old), cx);
        if how == CacheOutcome::Stale {
            self.fetch(state, site, Some(&stored), FetchReason::Itself(object, who), cx);
        }
    }

    /// Sends a request upstream, or coalesces it with a fetch that is already in flight.
    fn fetch(
        &self,
        state: &mut State,
        site: SiteNo,
        stored: Option<&Stored>,
        ask: FetchReason,
        cx: &mut Cx<'_, Cdn>,
    ) {
        let (object, who) = match ask {
            FetchReason::For(guest) => (guest.request.object, guest.request.who),
            FetchReason::Itself(object, who) => (object, who),
        };
        let is_shared = self.is_shared(object, who) && !stored.is_some_and(Stored::is_never_fresh);
        let fetches = &mut state.site_mut(site).fetches;
        let mut others = fetches.iter_mut().filter(|fetch| fetch.takes(object, is_shared));
        match (others.next(), ask) {
            // A background refresh is not needed while a fetch for the object is in flight.
            (Some(_), FetchReason::Itself(..)) if self.mistake != Mistake::RefreshRepeated => {
                return;
            }
            (Some(other), FetchReason::For(guest)) if self.collapses => {
                other.guests.push(guest);
                cx.tell(Fact::Joined(site, object));
                return;
            }
            _ => {}
        }
        let slot = (0..SLOTS).find(|slot| fetches.iter().all(|fetch| fetch.slot != *slot));
        let Some(slot) = slot else {
            if let FetchReason::For(guest) = ask {
                self.send(state, End::Site(site), guest, Reply::Failed, cx);
            }
            return;
        };
        cx.tell(Fact::Fetched { site, object });
        let known = stored.and_then(|stored| self.validator(stored, who));
        let (guests, request) = match ask {
            FetchReason::For(guest) => (vec![guest], guest.request),
            FetchReason::Itself(..) => (Vec::new(), self.request(state, who, object)),
        };
        let asked = cx.now();
        let fetch =
            Fetch { slot, object, who, is_shared, known, asked, is_overtaken: false, guests };
        state.site_mut(site).fetches.push(fetch);
        let me = Waiter { from: End::Site(site), slot, known, request };
        self.ask(state, me, cx);
    }

    /// A response reaches the site that sent the request.
    pub(super) fn told(
        &self,
        state: &mut State,
        (site, slot): (SiteNo, u8),
        reply: Reply,
        cx: &mut Cx<'_, Cdn>,
    ) {
        let fetches = &mut state.site_mut(site).fetches;
        let Some(at) = fetches.iter().position(|fetch| fetch.slot == slot) else { return };
        let fetch = fetches.remove(at);
        let now = cx.now();
        let (copy, how, is_old) = match reply {
            Reply::Failed => return self.failed(state, site, fetch, cx),
            Reply::Whole(copy, _, is_old) => (copy, CacheOutcome::Miss, is_old),
            Reply::Same(copy) => {
                (self.confirmed(state, site, &fetch, copy), CacheOutcome::Revalidated, false)
            }
        };
        let kept = self.keep(copy, fetch.who, fetch.asked, now);
        let may_store = !fetch.is_overtaken || self.mistake == Mistake::PurgeForgotten;
        if let (Some(stored), true) = (kept, may_store) {
            self.store(state, site, stored, how, cx);
        }
        for (nth, guest) in fetch.guests.into_iter().enumerate() {
            let who = guest.request.who;
            // The fetch may not have been made for the first waiter: the cache may have started it
            // by itself.
            let is_theirs = who == fetch.who
                || kept.is_some_and(|stored| self.serves_waiter(&stored, who, now));
            if is_theirs {
                let how = if nth == 0 { how } else { CacheOutcome::Collapsed };
                self.answer(state, site, guest, (copy, how, is_old), cx);
            } else {
                self.asked(state, site, guest, cx);
            }
        }
    }

    /// The copy that a 304 confirms. A 304 has no body, so a cache that mixes readers up keeps another's page.
    fn confirmed(&self, state: &mut State, site: SiteNo, fetch: &Fetch, copy: Copy) -> Copy {
        let mixes_up = matches!(self.mistake, Mistake::VaryIgnored | Mistake::AuthorizationIgnored);
        let held = self.found(state.site_mut(site), fetch.object, fetch.who).filter(|_| mixes_up);
        Copy { made_for: held.map_or(copy.made_for, |held| held.copy.made_for), ..copy }
    }

    fn store(
        &self,
        state: &mut State,
        site: SiteNo,
        stored: Stored,
        how: CacheOutcome,
        cx: &mut Cx<'_, Cdn>,
    ) {
        let object = stored.copy.object;
        let Some(shelf) = self.shelf(state.site_mut(site), object) else { return };
        // A 304 counts as a use and needs no more space. If the copy was evicted meanwhile, there is no body to store.
        if how == CacheOutcome::Revalidated {
            shelf.touch(&stored);
            shelf.confirm(stored);
            return;
        }
        let gone = shelf.store(stored);
        if gone > 0 {
            cx.tell(Fact::Evicted(site, gone));
        }
    }

    /// A fetch has failed. Each waiter gets a stale copy if `stale-if-error` allows that, or else an error.
    fn failed(&self, state: &mut State, site: SiteNo, fetch: Fetch, cx: &mut Cx<'_, Cdn>) {
        let now = cx.now();
        for guest in fetch.guests {
            let found = self.found(state.site_mut(site), fetch.object, guest.request.who);
            match found.filter(|stored| stored.outlives_error(now)) {
                Some(stored) => {
                    let is_old = self.is_too_old(&stored.copy, self.erring_s, now);
                    self.answer(
                        state,
                        site,
                        guest,
                        (stored.given(now), CacheOutcome::Stale, is_old),
                        cx,
                    );
                }
                None => self.send(state, End::Site(site), guest, Reply::Failed, cx),
            }
        }
    }

    fn answer(
        &self,
        state: &mut State,
        site: SiteNo,
        guest: Waiter,
        (copy, how, is_old): (Copy, CacheOutcome, bool),
        cx: &mut Cx<'_, Cdn>,
    ) {
        let is_same = guest.known == Some(copy.version);
        let reply = if is_same { Reply::Same(copy) } else { Reply::Whole(copy, how, is_old) };
        let asked = (guest.request.object, guest.request.who);
        let mut is_first = false;
        cx.record(|_| is_first = state.notes.0.served(site, asked, how, site < self.edges));
        if is_first {
            cx.tell(Fact::Warm(site));
        }
        self.send(state, End::Site(site), guest, reply, cx);
    }

    /// A site removes an object, and marks its fetches in flight for that object as overtaken by the purge.
    pub(super) fn purge_at(&self, state: &mut State, site: SiteNo, object: Object) {
        let site = state.site_mut(site);
        for shelf in site.machines.iter_mut().flatten() {
            shelf.purge(object);
        }
        for fetch in site.fetches.iter_mut().filter(|fetch| fetch.object == object) {
            fetch.is_overtaken = true;
        }
    }
}

/// Why a site sends a request upstream.
#[derive(Clone, Copy)]
enum FetchReason {
    /// A client waits for the response.
    For(Waiter),
    /// The site refreshes a stale copy in the background.
    Itself(Object, UserId),
}
