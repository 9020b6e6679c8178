//! The hits in their order: a plain count beside BM25, which is taken apart by word.

use super::sight::{Sight, entry, width};
use super::{curve, lists, texts};
use crate::search::index::Hit;
use crate::search::knobs::Scoring;
use crate::search::laws;
use crate::search::published::PUBLISHED;
use kernel::decimal::fixed;
use lab_kit::measure::numbers::counted;
use text_index::Part;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, Tile, figure, glide, label};
use widgets::tag;
use widgets::tag::Tag;

const HEADER: f64 = 44.0;

/// The two columns of bars, from the left edge of the panel.
struct Bars {
    count: Rect,
    bm25: Rect,
    /// The values that fill them.
    most: (f64, f64),
}

pub fn draw(sight: &Sight<'_>) -> Tag {
    let (panel, hits, (lists, top)) = (sight.panel(), &sight.reply.hits, lists::small(sight));
    let room = panel.bottom() - top - HEADER - 4.0;
    let shown = shown(sight, (room / sight.canvas.pick(44.0, 54.0)) as usize);
    let pitch = (room / shown.len().max(1) as f64).min(sight.canvas.pick(56.0, 64.0));
    let height = sight.canvas.pick((pitch - 24.0).min(34.0), 20.0);
    let length = |hit: &Hit| hit.bm25.parts.iter().map(|part| part.score.abs()).sum::<f64>();
    let bars = Bars {
        count: Rect::new(36.0, 0.0, sight.canvas.pick(52.0, 22.0), height),
        bm25: sight
            .canvas
            .pick(Rect::new(128.0, 0.0, 240.0, height), Rect::new(94.0, 0.0, 196.0, height)),
        most: (
            hits.iter().map(|hit| hit.count).fold(1, u32::max).into(),
            hits.iter().map(length).fold(1e-9, f64::max),
        ),
    };
    let row = |(nth, hit): (usize, &&Hit)| {
        let down = top + HEADER + 4.0 + nth as f64 * pitch + sight.canvas.pick(0.0, 15.0);
        glide(Place::new(panel.x, down)).key(hit.id).child(hit_row(sight, hit, &bars))
    };
    let used = shown.len() as f64 * pitch;
    let rest = Rect { y: panel.bottom() - room + used, height: room - used, ..panel };
    tag!(g)
        .child(lists)
        .child(if hits.is_empty() { nothing(sight) } else { header(sight, &bars, top) })
        .maybe(spare(sight, rest))
        .child(tag!(g).children(shown.iter().enumerate().map(row)))
        .child(sight.notes(notes(sight, hits.len() - shown.len())))
}

fn nothing(sight: &Sight<'_>) -> Tag {
    let empty = sight.walk.lists.iter().find(|list| list.postings.is_empty() && !list.is_excluded);
    let words = empty.map(|list| format!("no segment has a list for “{}”", list.term));
    figure(sight.panel().centre(), "No hits".to_owned(), words.unwrap_or_default(), Colour::Soft)
}

/// Below a few hits: the result of a published example, or else the chart of repeats.
fn spare(sight: &Sight<'_>, rest: Rect) -> Option<Tag> {
    let settings = &sight.model.settings;
    if rest.height < 100.0 || sight.reply.hits.is_empty() {
        return None;
    }
    Some(match PUBLISHED.iter().find(|it| it.is_shown(settings, sight.state)) {
        Some(it) => {
            figure(rest.centre().moved(0.0, -12.0), it.here(sight.state), it.meaning(), Colour::Ink)
        }
        None => curve::draw(
            Rect { y: rest.y + 4.0, height: rest.height.min(180.0) - 4.0, ..rest },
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

fn header(sight: &Sight<'_>, bars: &Bars, top: f64) -> Tag {
    let (panel, is_counted) = (sight.panel(), sight.model.settings.ranking == Scoring::Count);
    let at = |x: f64, line: f64| Place::new(panel.x + x, top + 20.0 + 15.0 * line);
    let title = |x, text: &str, ranks: bool| match ranks {
        true => label(at(x, 0.0), [text, " ↓"].concat()).start().bold(),
        false => label(at(x, 0.0), text).start().colour(Colour::Soft),
    };
    let formula = sight.canvas.pick(
        "each word: rarity (idf) × repeats, length (tf)",
        "rarity (idf) × repeats and length (tf)",
    );
    tag!(g)
        .child(tag!(line, class: "hairline", x1: panel.x, x2: panel.right(), y1: top + 6.0, y2: top + 6.0))
        .child(label(at(0.0, 0.0), "text").start().note())
        .child(title(bars.count.x, "count", is_counted))
        .child(title(bars.bm25.x, "BM25", !is_counted))
        .child(label(at(bars.bm25.x, 1.0), formula).start().note())
}

fn hit_row(sight: &Sight<'_>, hit: &Hit, bars: &Bars) -> Tag {
    let count = Rect {
        width: (bars.count.width * f64::from(hit.count) / bars.most.0).max(2.0),
        ..bars.count
    };
    let colour = |part: &Part| sight.colour(&part.terms[0]).unwrap_or_default();
    let mut x = bars.bm25.x;
    let bar = |part: &Part| {
        let at = Rect {
            x,
            width: (bars.bm25.width * part.score.abs() / bars.most.1).max(2.0),
            ..bars.bm25
        };
        x = at.right();
        let (words, score) = (part.terms.join(" "), number(part.score));
        let both = [&words, " ", &score].concat();
        let text = Size::Small.fitting(&[&both, &score], at.width - 4.0).unwrap_or("");
        match part.score < 0.0 {
            true => Tile::new(text).colour(Colour::Lost).fill(Fill::Dashed).draw(at),
            false => Tile::new(text).colour(colour(part)).draw(at),
        }
    };
    let parts = tag!(g).children(hit.bm25.parts.iter().map(bar));
    let value = |x: f64, text: String, is_best: bool| {
        let value = label(Place::new(x + 4.0, count.height / 2.0), text).start();
        if is_best { value.bold() } else { value.colour(Colour::Soft) }
    };
    let best = sight.reply.favourites();
    let is_wrong = sight.difference(hit.id).is_some();
    let number_at = Rect::new(0.0, 0.0, 28.0, count.height);
    tag!(g)
        .child(entry(
            hit.id,
            number_at,
            if is_wrong { Colour::Lost } else { Colour::Ok },
            Fill::Solid,
            false,
        ))
        .child(count.draw(Fill::Tint.class(Colour::Soft), 2.0))
        .child(value(
            count.right(),
            hit.count.to_string(),
            best.is_some_and(|it| it.0.count == hit.count),
        ))
        .child(parts)
        .child(value(
            x,
            number(hit.bm25.score),
            best.is_some_and(|it| it.1.bm25.score == hit.bm25.score),
        ))
        .child(factors(sight, hit, bars))
        .maybe((!sight.canvas.is_wide).then(|| text(sight, hit)))
}

/// The text of a hit, where it has no card.
fn text(sight: &Sight<'_>, hit: &Hit) -> Tag {
    let pieces = texts::pieces(sight, &sight.state.texts[hit.id as usize - 1].words);
    let words: Vec<_> = pieces.into_iter().map(|(word, _)| word).collect();
    label(Place::new(0.0, -9.0), words.join(" "))
        .start()
        .size(Size::Small)
        .bold()
        .within(sight.panel().width, 1)
        .draw()
}

/// The text's length, and the two factors of each word that has room.
fn factors(sight: &Sight<'_>, hit: &Hit, bars: &Bars) -> Tag {
    let (y, mut x, length) = (bars.bm25.bottom() + 9.0, bars.bm25.x, hit.bm25.length);
    let part = |part: &Part| {
        let product = format!("{} × {}", number(part.idf), number(part.tf));
        let named = [&part.terms.join(" "), " ", &product].concat();
        let share = (sight.panel().width - bars.bm25.x) / hit.bm25.parts.len() as f64;
        let text = Size::Small.fitting(&[&named, &product], share * 1.13 - 6.0)?.to_owned();
        let at = Place::new(x, y);
        x += (width(&text, Size::Small) / 1.13 + 10.0).min(share);
        Some(
            label(at, text)
                .start()
                .size(Size::Small)
                .colour(sight.colour(&part.terms[0]).unwrap_or_default()),
        )
    };
    let length = counted(length, "word");
    tag!(g)
        .child(label(Place::new(0.0, y), length).start().note())
        .children(hit.bm25.parts.iter().filter_map(part))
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
    let winner = match (laws::disagreement(state), &sight.reply.hits[..]) {
        (Some((count, bm25)), _) => {
            format!("the count prefers text {}, BM25 prefers text {}", count.id, bm25.id)
        }
        (_, []) => "the query finds no text".to_owned(),
        (_, [only]) => format!("text {} is the only hit", only.id),
        (_, [first, second, ..]) if first.score == second.score => {
            format!("texts {} and {} tie{more}", first.id, second.id)
        }
        (_, [first, ..]) => format!("text {} ranks first{more}", first.id),
    };
    let loss =
        laws::match_helps(&sight.reply.hits).err().map(|why| (Colour::Lost, why.into_owned()));
    let is_sound = loss.is_none() && sight.complaint().is_none();
    let reasons = if is_sound { reasons(sight) } else { Vec::new() };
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
    let (winner, rival) = match (laws::disagreement(sight.state), &sight.reply.hits[..]) {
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
    let repeats =
        shared().find(|(our, their)| our.frequency != their.frequency).map(|(our, their)| {
            let (few, many) =
                if our.frequency < their.frequency { (our, their) } else { (their, our) };
            let [little, much] = [few, many].map(|it| number(it.score));
            let words = few.terms.join(" ");
            format!(
                "{} × “{words}” adds {much}, and {} × adds {little}",
                many.frequency, few.frequency
            )
        });
    let rarity = ours.iter().find_map(|rare| {
        let common =
            ours.iter().chain(theirs).find(|it| it.docs > rare.docs && it.idf < rare.idf)?;
        let [rare, common] = [rare, common].map(|it| it.terms.join(" "));
        Some(format!("“{rare}” is rarer than “{common}”: a higher idf"))
    });
    let (short, long) = (winner.bm25.length, rival.bm25.length);
    let diluted =
        shared().find(|(our, their)| our.frequency == their.frequency && our.tf > their.tf);
    let length = diluted.map(|(part, _)| {
        let words = part.terms.join(" ");
        format!("text {} has {long} words, not {short}: a lower tf for “{words}”", rival.id)
    });
    repeats.or(rarity).into_iter().chain(length).collect()
}
