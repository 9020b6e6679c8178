//! The hits in their order, each with a bar of what its words add to BM25. A press on a hit shows the factors.

use super::sight::{Sight, Topic, entry};
use super::{curve, lists, texts};
use crate::search::index::Hit;
use crate::search::model::Focus;
use crate::search::params::Scoring;
use crate::search::properties;
use crate::search::published::PUBLISHED;
use kernel::decimal::fixed;
use lab_kit::measure::numbers::counted;
use text_index::Part;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, figure, glide, label};
use widgets::tag;
use widgets::tag::Tag;

const HEADER: f64 = 36.0;
/// The room for the number at the end of a bar.
const VALUE: f64 = 44.0;
/// The height of a text above its bars, on a phone.
const LINE: f64 = 21.0;

/// The parts of a row, from the left edge of the panel.
struct Bars {
    whole: Rect,
    /// The text, where it has no card.
    text: Option<Rect>,
    /// The plain count, where it ranks the hits or would rank them otherwise.
    count: Option<Rect>,
    bm25: Rect,
    /// The values that fill the two bars.
    most: (f64, f64),
}

impl Bars {
    fn new(sight: &Sight<'_>, pitch: f64, has_count: bool) -> Bars {
        let (canvas, hits) = (sight.canvas, &sight.reply.hits);
        let height = canvas.pick((pitch - 12.0).min(40.0), 2.0 * LINE);
        let whole = Rect::new(0.0, 0.0, sight.panel().width, height);
        let beside = (sight.topic == Topic::Scores).then(|| Rect::new(44.0, 0.0, 200.0, height));
        let text = canvas.pick(beside, Some(Rect::new(36.0, 0.0, whole.width - 36.0, LINE)));
        let (x, y) = canvas.pick((beside.map_or(44.0, |it| it.right()), 0.0), (36.0, LINE));
        let room = whole.width - x;
        let share = match (has_count, shows_bm25(sight)) {
            (false, _) => 0.0,
            (true, true) => room * 0.4,
            (true, false) => room,
        };
        let length = |hit: &Hit| hit.bm25.parts.iter().map(|part| part.score.abs()).sum::<f64>();
        Bars {
            whole,
            text,
            count: has_count.then(|| Rect::new(x, y, share - VALUE, height - y)),
            bm25: Rect::new(x + share, y, (room - share - VALUE).max(0.0), height - y),
            most: (
                hits.iter().map(|hit| hit.count).fold(1, u32::max).into(),
                hits.iter().map(length).fold(1e-9, f64::max),
            ),
        }
    }
}

/// *Fix it* asks how to replace the plain count of a run by hand, so that run shows no other ranking.
fn shows_bm25(sight: &Sight<'_>) -> bool {
    let settings = &sight.model.settings;
    !settings.by_hand || settings.ranking != Scoring::Count
}

pub fn draw(sight: &Sight<'_>) -> Tag {
    let (panel, hits) = (sight.panel(), &sight.reply.hits);
    let is_counted = sight.model.settings.ranking == Scoring::Count;
    let has_count = is_counted || properties::disagreement(sight.state).is_some();
    // The lists explain rarity. A stop about repeats goes without.
    let (lists, top) = match has_count && sight.topic == Topic::Scores {
        true => (tag!(g), panel.y),
        false => lists::small(sight),
    };
    let room = panel.bottom() - top - HEADER;
    let shown = shown(sight, (room / sight.canvas.pick(40.0, 46.0)) as usize);
    let pitch = (room / shown.len().max(1) as f64).min(sight.canvas.pick(56.0, 50.0));
    let bars = Bars::new(sight, pitch, has_count);
    // Until they are ranked, the hits stand in the order of the count, or else of the lists.
    let is_ranked = sight.state.focus == Focus::Ranking;
    let order = |hit: &Hit| (u32::MAX - if has_count { hit.count } else { 0 }, hit.id);
    // The rows keep the order of their ids in the document, or a browser would not let them glide.
    let rows = sight.state.texts.iter().filter_map(|text| {
        let rank = shown.iter().position(|hit| hit.id == text.id)?;
        let before = shown.iter().filter(|other| order(other) < order(shown[rank])).count();
        let down = top + HEADER + (if is_ranked { rank } else { before }) as f64 * pitch;
        Some(pressable(sight, shown[rank], &bars, Place::new(panel.x, down)))
    });
    let used = shown.len() as f64 * pitch;
    let rest = Rect { y: panel.bottom() - room + used, height: room - used, ..panel };
    let notes = match (is_ranked, sight.reply.favourites().filter(|_| has_count)) {
        (true, _) => notes(sight, hits.len() - shown.len()),
        (false, Some((first, _))) => {
            vec![(Colour::Ink, format!("a plain count would put text {} first", first.id))]
        }
        (false, None) => {
            vec![(Colour::Ink, counted(hits.len() as u32, "hit") + ", not ranked yet")]
        }
    };
    let header = || header(sight, &bars, top, is_counted || !is_ranked);
    tag!(g)
        .child(lists)
        .child(if hits.is_empty() { nothing(sight) } else { header() })
        .maybe(spare(sight, rest))
        .child(tag!(g, class: "hits").children(rows))
        .child(sight.notes(notes))
}

fn nothing(sight: &Sight<'_>) -> Tag {
    let empty = sight.walk.lists.iter().find(|list| list.postings.is_empty() && !list.is_excluded);
    let words = empty.map(|list| format!("no segment has a list for “{}”", list.term));
    figure(sight.panel().centre(), "No hits".to_owned(), words.unwrap_or_default(), Colour::Soft)
}

/// Below a few hits: the result of a published example, or else the chart of repeats.
fn spare(sight: &Sight<'_>, rest: Rect) -> Option<Tag> {
    let settings = &sight.model.settings;
    // By hand, the chart waits until a text has repeats.
    let is_early = settings.by_hand && sight.state.stuffed().is_none();
    if rest.height < 100.0 || sight.reply.hits.is_empty() || is_early || !shows_bm25(sight) {
        return None;
    }
    Some(match PUBLISHED.iter().find(|it| it.is_shown(settings, sight.state)) {
        Some(it) => {
            figure(rest.centre().moved(0.0, -12.0), it.here(sight.state), it.meaning(), Colour::Ink)
        }
        None => curve::draw(
            Rect { y: rest.y + 4.0, height: rest.height.min(210.0) - 4.0, ..rest },
            settings.bm25().k1,
        ),
    })
}

/// The best hits. The stuffed text is always among them.
fn shown<'a>(sight: &Sight<'a>, most: usize) -> Vec<&'a Hit> {
    let mut hits: Vec<_> = sight.reply.hits.iter().collect();
    while hits.len() > most.max(1) {
        hits.remove(
            hits.iter().rposition(|hit| Some(hit.id) != sight.state.stuffed()).unwrap_or(0),
        );
    }
    hits
}

/// The names of the columns. That which orders the rows has an arrow.
fn header(sight: &Sight<'_>, bars: &Bars, top: f64, is_by_count: bool) -> Tag {
    let panel = sight.panel();
    let at = |x: f64| Place::new(panel.x + x, top + 20.0);
    let title = |x, text: &str, orders: bool| match orders {
        true => label(at(x), [text, " ↓"].concat()).start().bold(),
        false => label(at(x), text).start().colour(Colour::Soft),
    };
    let hint = sight.canvas.pick("press a bar for its factors", "press for factors");
    let hint = label(at(panel.width), hint).end().note();
    let has_room = bars.bm25.x + 60.0 + hint.width() <= panel.width;
    tag!(g)
        .child(tag!(line, class: "hairline", x1: panel.x, x2: panel.right(), y1: top + 4.0, y2: top + 4.0))
        .child(label(at(0.0), "text").start().note())
        .maybe(bars.count.map(|count| title(count.x, "plain count", is_by_count)))
        .maybe(shows_bm25(sight).then(|| title(bars.bm25.x, "BM25", !is_by_count)))
        .maybe(has_room.then_some(hint))
}

/// A hit at its place. While it has the focus, its factors stand in place of the notes.
fn pressable(sight: &Sight<'_>, hit: &Hit, bars: &Bars, at: Place) -> Tag {
    // A row that passes another hides it.
    let ground = Rect { x: 0.0, width: sight.panel().width, ..bars.whole }.draw("search-row", 0.0);
    let row = glide(at).child(ground).child(hit_row(sight, hit, bars));
    if !shows_bm25(sight) {
        return tag!(g).key(hit.id).child(row);
    }
    let factors = factors(hit);
    let name = format!("Text {}: BM25 {}. {}", hit.id, number(hit.bm25.score), factors.join(". "));
    let button = tag!(g, class: "button", role: "button", tabindex: "0", "aria-label": name)
        .child(bars.whole.inset(-2.0, -2.0).draw("face", 6.0));
    tag!(g)
        .key(hit.id)
        .child(row.child(button))
        .child(sight.notes(factors.into_iter().map(|line| (Colour::Ink, line)).collect()))
}

fn hit_row(sight: &Sight<'_>, hit: &Hit, bars: &Bars) -> Tag {
    let (mut x, size) = (bars.bm25.x, sight.canvas.pick(Size::Normal, Size::Small));
    let bar = |part: &Part| {
        let width = (bars.bm25.width * part.score.abs() / bars.most.1).max(2.0);
        let at = Rect { x, width, ..bars.bm25 };
        x = at.right();
        let (sign, colour, fill) = match part.score < 0.0 {
            true => ("−", Colour::Lost, Fill::Dashed),
            false => ("", sight.colour(&part.terms[0]).unwrap_or_default(), Fill::Tint),
        };
        let words = [sign, &part.terms.join(" ")].concat();
        let text = Size::Small.fitting(&[&words], width - 4.0).unwrap_or(sign);
        Tile::new(text).size(size).colour(colour).fill(fill).draw(at)
    };
    let parts = tag!(g).children(hit.bm25.parts.iter().map(bar));
    let value = |x: f64, text: String, is_best: bool| {
        let value = label(Place::new(x + 5.0, bars.bm25.centre().y), text).start();
        if is_best { value.bold() } else { value.colour(Colour::Soft) }
    };
    let best = sight.reply.favourites();
    let count = bars.count.map(|full| {
        let at = Rect { width: (full.width * f64::from(hit.count) / bars.most.0).max(2.0), ..full };
        let is_best = best.is_some_and(|it| it.0.count == hit.count);
        tag!(g).child(at.draw(Fill::Solid.class(Colour::Soft), 2.0)).child(value(
            at.right(),
            hit.count.to_string(),
            is_best,
        ))
    });
    let colour = if sight.difference(hit.id).is_some() { Colour::Lost } else { Colour::Ok };
    let id = Rect { width: sight.canvas.pick(34.0, 28.0), ..bars.whole };
    let is_best = best.is_some_and(|it| it.1.bm25.score == hit.bm25.score);
    tag!(g)
        .child(entry(hit.id, id, colour, Fill::Solid, false))
        .maybe(bars.text.map(|at| texts::of_hit(sight, hit.id, at)))
        .maybe(count)
        .maybe(shows_bm25(sight).then_some(parts))
        .maybe(shows_bm25(sight).then(|| value(x, number(hit.bm25.score), is_best)))
}

/// The names of the two factors, and their product for each word, in three lines at most.
fn factors(hit: &Hit) -> Vec<String> {
    let product = |part: &Part| {
        let [idf, tf, score] = [part.idf, part.tf, part.score].map(number);
        format!("“{}”: {idf} × {tf} = {score}", part.terms.join(" "))
    };
    let products: Vec<_> = hit.bm25.parts.iter().map(product).collect();
    let mut lines = vec!["rarity (idf) × repeats and length (tf)".to_owned()];
    lines.extend(products.chunks(products.len().div_ceil(2).max(1)).map(|line| line.join(", ")));
    lines
}

fn number(value: f64) -> String {
    if value != 0.0 && value.abs() < 0.005 {
        "≈0".to_owned()
    } else {
        fixed(value, 2).replace('-', "−")
    }
}

/// Which text wins, what is wrong, and what is published of this example.
fn notes(sight: &Sight<'_>, hidden: usize) -> Vec<(Colour, String)> {
    let (settings, state) = (&sight.model.settings, sight.state);
    let all = sight.reply.hits.len();
    let more =
        if hidden > 0 { format!(" ({hidden} of {all} hits not shown)") } else { String::new() };
    let winner = match (properties::disagreement(state), &sight.reply.hits[..]) {
        (Some((count, bm25)), _) if shows_bm25(sight) => {
            format!("the count prefers text {}, BM25 prefers text {}", count.id, bm25.id)
        }
        (_, []) => "the query finds no text".to_owned(),
        (_, [only]) => format!("text {} is the only hit", only.id),
        (_, [first, second, ..]) if first.score == second.score => {
            format!("texts {} and {} tie{more}", first.id, second.id)
        }
        (_, [first, ..]) => format!("text {} ranks first{more}", first.id),
    };
    let loss = properties::match_helps(&sight.reply.hits)
        .err()
        .map(|why| (Colour::Lost, why.into_owned()));
    let is_sound = loss.is_none() && sight.complaint().is_none();
    let reasons = if is_sound && shows_bm25(sight) { reasons(sight) } else { Vec::new() };
    let published = PUBLISHED.iter().filter(|it| it.is_shown(settings, state));
    let published = published
        .map(|it| (Colour::Ok, format!("{}: {}, here: {}", it.name, it.value, it.here(state))));
    [(Colour::Ink, winner)]
        .into_iter()
        .chain(sight.complaint())
        .chain(loss)
        .chain(published)
        .chain(reasons.into_iter().map(|it| (Colour::Ink, it)))
        .collect()
}

/// Why BM25 prefers its winner to the favourite of the count, or else to the second hit.
fn reasons(sight: &Sight<'_>) -> Vec<String> {
    let (winner, rival) = match (properties::disagreement(sight.state), &sight.reply.hits[..]) {
        (Some((count, bm25)), _) => (bm25, count),
        (_, [first, second, ..]) if sight.model.settings.ranking != Scoring::Count => {
            (first, second)
        }
        _ => return Vec::new(),
    };
    let (ours, theirs) = (&winner.bm25.parts, &rival.bm25.parts);
    let shared = || {
        ours.iter().filter_map(|our| Some((our, theirs.iter().find(|it| it.terms == our.terms)?)))
    };
    let repeats = shared().find(|(our, their)| our.frequency != their.frequency);
    let repeats = repeats.map(|(part, _)| {
        format!("each further “{}” adds less than the one before", part.terms.join(" "))
    });
    let rarity = ours.iter().find_map(|rare| {
        let common =
            ours.iter().chain(theirs).find(|it| it.docs > rare.docs && it.idf < rare.idf)?;
        let [rare, common] = [rare, common].map(|it| it.terms.join(" "));
        Some(format!("“{rare}” is rarer than “{common}”, so it adds more"))
    });
    let (short, long) = (winner.bm25.length, rival.bm25.length);
    let diluted =
        shared().find(|(our, their)| our.frequency == their.frequency && our.tf > their.tf);
    let length = diluted.map(|(part, _)| {
        let words = part.terms.join(" ");
        format!("text {} has {long} words, not {short}, so its “{words}” adds less", rival.id)
    });
    repeats.or(rarity).into_iter().chain(length).collect()
}
