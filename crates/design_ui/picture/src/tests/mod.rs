//! Layouts of shipped and of seeded designs, and headlines and waterfalls of their runs.

mod additions;
mod routes;

use super::bytes::Payloads;
use super::focus::centres;
use super::graph::{Link, Thing};
use super::headline::Headline;
use super::hops::Failovers;
use super::layout::{Area, Layout, Sheet};
use super::rows::{Row, STEP, manual_traces, rows};
use design_catalog::examples::Example;
use design_sim::engine::{Engine, State};
use design_sim::plan::Plan;
use design_sim::simulation::Simulation;
use design_sim::system::events::End;
use kernel::{Tone, rng};
use lab_kit::testing::Driver;
use labs_whiteboard::Whiteboard;

const LAB: Driver<Whiteboard> = Driver::NEW;

const FOOD: &str = include_str!("food-delivery.toml");

const WIDE: Sheet = Sheet {
    is_endless: false,
    is_printed: false,
    is_roomy: None,
    room: None,
    width: 700.0,
    height: 520.0,
    is_wide: true,
    has_waterfall: true,
    only: None,
    centre: None,
    regions: 0,
    failovers: Failovers::NONE,
};

fn model(text: &str) -> Whiteboard {
    Simulation::of_text(text).map(Whiteboard).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

/// The sheets on which the page shows a plan.
fn sheets(plan: &Plan, regions: u8) -> Vec<Sheet> {
    let flows = plan.sources.len() as u8;
    let narrow = Sheet { width: 340.0, height: 420.0, is_wide: false, ..WIDE };
    let mut sheets = vec![WIDE];
    sheets.extend(centres(plan).into_iter().map(|it| Sheet { centre: Some(it), ..narrow }));
    if sheets.len() == 1 {
        sheets.extend((flows <= 3).then_some(narrow));
        sheets
            .extend((0..flows).filter(|_| flows > 1).map(|it| Sheet { only: Some(it), ..narrow }));
    }
    let sheets = sheets.into_iter().map(|it| Sheet { regions, ..it });
    sheets.flat_map(|it| [it, Sheet { has_waterfall: false, ..it }]).collect()
}

fn assert_tidy(text: &str) {
    let Whiteboard(Simulation { plan, design, .. }) = model(text);
    let mut unseen: Vec<Thing> = (0..plan.sites.len() as u8).map(Thing::Component).collect();
    for sheet in sheets(&plan, design.run.regions.len() as u8) {
        let layout = Layout::new(&plan, sheet, &[], &[]);
        let has_bands = layout.has_bands();
        let Layout { nodes, arrows, bands, bottom, has_notes, .. } = layout;
        let is_within = |[x, y]: [f64; 2]| {
            (0.0..=sheet.width).contains(&x) && (36.0..=bottom.min(sheet.height)).contains(&y)
        };
        assert!(
            has_notes || nodes.len() + bands.len() > 5,
            "a small design has room for its figures\n{text}"
        );
        for (nth, node) in nodes.iter().enumerate() {
            for area in [node.shape, node.label] {
                assert!(is_within(area.min) && is_within(area.max), "{node:?} {sheet:?}\n{text}");
                let band = node.region.map(|it| bands[usize::from(it)].area);
                assert!(
                    band.is_none_or(|it| it.contains(area.min) && it.contains(area.max)),
                    "{node:?} {band:?}\n{text}"
                );
                assert!(!bands.iter().any(|it| it.title.overlaps(&area)), "{node:?}\n{text}");
                let covered = nodes[..nth].iter().find(|other| other.overlaps(&area));
                assert_eq!(covered, None, "{node:?} {sheet:?}\n{text}");
            }
        }
        for (link, corners) in &arrows {
            assert!(corners.iter().copied().all(is_within), "{link:?} {sheet:?}\n{text}");
            for piece in corners.windows(2).map(|pair| Area::between(pair[0], pair[1])) {
                let crossed = nodes.iter().find(|node| node.overlaps(&piece));
                assert_eq!(crossed, None, "{link:?} {piece:?} {sheet:?}\n{text}");
            }
        }
        if sheet.is_wide {
            let shapes = plan.sites.iter().map(|it| if has_bands { it.spread.into() } else { 1 });
            assert_eq!(nodes.len(), shapes.sum::<usize>() + plan.sources.len(), "{text}");
        } else {
            unseen.retain(|thing| nodes.iter().all(|node| node.thing != *thing));
        }
    }
    assert_eq!(unseen, [], "a phone shows each part in some flow\n{text}");
}

/// A design of up to 24 components with long names. Calls go to later services, and jobs go to any.
fn seeded(seed: u64) -> String {
    let mut draws = 0;
    let mut below = |count: usize| {
        draws += 1;
        (rng::keyed(seed, 0, draws, 0) % count as u64) as usize
    };
    let count = 1 + below(24);
    let services = 1 + below(count);
    let kind = |at| if at < services { "service" } else { ["store", "queue", "cache"][at % 3] };
    let name = |at: usize| format!("a-long-part-name-{at}");
    let mut text = "format = 1\n[parts]\n".to_owned();
    (0..count).for_each(|at| text += &format!("{} = {{ kind = \"{}\" }}\n", name(at), kind(at)));
    text += "[data]\n";
    (0..8).for_each(|at| text += &format!("d{at} = {{ keys = 10 }}\n"));
    text += "[endpoints]\n";
    let is_chain = below(3) == 0;
    for service in 0..services {
        let mut steps = Vec::new();
        for nth in 0..1 + below(if service == 0 { 24 } else { 3 }) {
            let to = if is_chain && nth == 0 { (service + 1) % count } else { below(count) };
            steps.push(match kind(to) {
                "service" if to > service && nth == 0 => format!("call {}.run", name(to)),
                "service" if to >= service => format!("call {}.end", name(to)),
                "store" => format!("read d{} from {}", to / 3, name(to)),
                "cache" => format!("drop d0 from {}", name(to)),
                "queue" => format!("send {}.end via {}", name(below(services)), name(to)),
                _ => "work 1ms".to_owned(),
            });
        }
        text += &format!("{0}.run = {steps:?}\n{0}.end = [\"work 1ms\"]\n", name(service));
    }
    text += "[flows]\n";
    let flows = if below(4) == 0 { 17 } else { 4 };
    for flow in 0..below(flows) {
        let to = name(below(services) * below(2));
        text += &format!("flow{flow} = {{ to = \"{to}.run\", rate = 1 }}\n");
    }
    text
}

/// The state of a run after so many slices, or at its end.
fn run(model: &Whiteboard, slices: usize) -> State {
    let mut state = State::new(&model.plan, 1);
    for _ in 0..slices {
        if !state.is_over() {
            Engine::simulate(&model.plan, &mut state);
        }
    }
    state
}

/// The blamed rows of an example after so many slices.
fn blamed_rows(example: Example, slices: usize, room: usize) -> (Vec<Row>, usize) {
    let model = model(example.text());
    let root_cause =
        Headline::of(&model, &run(&model, slices), None).root_cause.expect("a goal is missed");
    rows(&model, &root_cause.traces, root_cause.op, room)
}

fn shipped() -> Vec<String> {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../../design/catalog/designs");
    let folders = ["solutions", "textbook", "systems"].map(|folder| format!("{root}/{folder}"));
    let files = folders.iter().flat_map(|folder| std::fs::read_dir(folder).unwrap());
    let mut files: Vec<_> = files
        .map(|it| it.unwrap().path())
        .filter(|it| it.extension().is_some_and(|it| it == "toml"))
        .collect();
    assert!(files.len() >= 16);
    files.sort();
    let texts = files.iter().map(|file| std::fs::read_to_string(file).unwrap());
    let examples = Example::ALL.iter().filter(|example| **example != Example::Empty);
    examples.map(|example| example.text().to_owned()).chain(texts).collect()
}

#[test]
fn shipped_designs_are_tidy() {
    assert_tidy(Example::Empty.text());
    assert_tidy(FOOD);
    shipped().iter().for_each(|text| assert_tidy(text));
}

#[test]
fn seeded_designs_are_tidy() {
    (0..300).for_each(|seed| assert_tidy(&seeded(seed)));
}

#[test]
fn seeded_designs_with_regions_are_tidy() {
    for seed in 0..60 {
        let spread = ["\"service\"", "\"store\""][seed % 2];
        let text = seeded(seed as u64)
            .replace(spread, &format!("{spread}, region = \"each\""))
            .replace("\"cache\"", "\"cache\", region = \"b\"")
            .replace("flow1 = {", "flow1 = { region = \"b\",");
        assert_tidy(&format!("{text}[run]\nregions = {:?}", &["a", "b", "c", "d"][..2 + seed % 3]));
    }
}

/// The arrows of a design after so many slices, each with the names and regions of its ends.
fn arrows(text: &str, slices: usize) -> Vec<String> {
    let model = model(text);
    let failovers = Failovers::of(&model.plan, &run(&model, slices).system);
    let regions = model.design.run.regions.len() as u8;
    let Layout { nodes, arrows, .. } =
        Layout::new(&model.plan, Sheet { regions, failovers, ..WIDE }, &[], &[]);
    let end = |at: usize| {
        let region = nodes[at].region.map_or("", |it| model.region_name(it));
        format!("{} {region}", name(&model, nodes[at].thing)).trim().to_owned()
    };
    arrows.iter().map(|(link, _)| format!("{} > {}", end(link.from), end(link.to))).collect()
}

fn name(model: &Whiteboard, thing: Thing) -> &str {
    match thing {
        Thing::Client(flow) => model.flow_name(flow),
        Thing::Component(component) => model.component_name(component),
        Thing::Next => "",
    }
}

#[test]
fn writes_go_to_the_primary_and_follow_a_failover() {
    let text = r#"
[parts]
api = { kind = "service", region = "each" }
db = { kind = "store", region = "each", failover = "1s" }
[data]
note = { keys = 10 }
[endpoints]
api.save = ["write note to db"]
[flows]
save = { to = "api.save", rate = 1, region = "eu", own = true, writes = "note" }
[run]
regions = ["us", "eu"]
faults = ["kill db at 1s"]
"#;
    assert_eq!(arrows(text, 0), ["save eu > api eu", "api eu > db us", "db us > db eu"]);
    assert_eq!(arrows(text, 200)[1..], ["api eu > db eu", "db eu > db us"]);
    let homes = arrows(&text.replace("failover", "homes = true, failover"), 0);
    assert_eq!(homes[1..], ["api eu > db eu", "db eu > db us", "db us > db eu"]);
}

#[test]
fn a_gateway_has_a_line_to_its_users() {
    assert!(arrows(Example::Chat.text(), 0).contains(&"edge > join".to_owned()));
}

#[test]
fn direct_bytes_pass_the_service_by() {
    let model =
        model(include_str!("../../../../design/catalog/designs/solutions/video-direct.toml"));
    let (plan, state) = (&model.plan, run(&model, 5_000));
    let Layout { nodes, arrows, .. } = Layout::new(plan, WIDE, &[], &[]);
    let uploads =
        arrows.iter().map(|it| &it.0).filter(|it| name(&model, nodes[it.from].thing) == "upload");
    let rate =
        |it: &Link| Payloads::new(plan).rate(plan, &state.gauges.0.total, it.component, &it.ops);
    let offered = model.design.flows[1].rate * plan.bytes(plan.source(1).changes) as f64;
    let shares: Vec<_> = uploads
        .map(|it| (model.component_name(it.component), (rate(it) / offered).round()))
        .collect();
    assert_eq!(shares, [("api", 0.0), ("files", 1.0)]);
    let upload = state.gauges.0.evidence.slow(1, 0).expect("an upload").clone();
    let (rows, _) = rows(&model, &[upload], None, 20);
    let names: Vec<_> = rows.iter().map(|row| (row.depth, &row.name[..])).collect();
    assert_eq!(names, [(0, "Ann: upload"), (1, "call api"), (1, "write video")]);
    assert!(rows[2].note.ends_with("transfer"), "{rows:?}");
}

#[test]
fn a_component_stands_behind_all_its_callers() {
    let model = model(Example::Links.text());
    let nodes = Layout::new(&model.plan, WIDE, &[], &[]).nodes;
    let levels: Vec<_> = nodes.iter().map(|node| (name(&model, node.thing), node.level)).collect();
    let expected =
        [("open", 0), ("create", 0), ("api", 1), ("hot", 2), ("db", 4), ("jobs", 2), ("tally", 3)];
    assert_eq!(levels, expected);
}

#[test]
fn more_machines_and_another_step_on_an_arrow_move_nothing() {
    let text = Example::Tickets.text();
    let edited = text
        .replace("machines = 4", "machines = 9")
        .replace("\"work 4ms\",", "\"read seat from seats\",");
    assert_ne!(text, edited);
    assert_eq!(
        Layout::new(&model(text).plan, WIDE, &[], &[]).nodes,
        Layout::new(&model(&edited).plan, WIDE, &[], &[]).nodes
    );
}

#[test]
fn a_headline_gives_no_verdict_on_a_few_requests() {
    let text = "format = 1\n[parts]\napi = { kind = \"service\" }\n[endpoints]\napi.get = [\"work 5ms\"]\n\
                [flows]\nget = { to = \"api.get\", rate = 20, p99 = \"BOUND\" }\n[run]\nseconds = 20";
    for (bound, verdict) in [("1ms", Tone::Lost), ("1s", Tone::Ok)] {
        let model = model(&text.replace("BOUND", bound));
        let tones = [0, 100, 2_000].map(|it| Headline::of(&model, &run(&model, it), None).tone);
        assert_eq!(tones, [Tone::Plain, Tone::Plain, verdict]);
    }
}

#[test]
fn a_run_that_was_stopped_early_says_so_before_any_verdict() {
    let model = model(Example::Tickets.text());
    let mut state = run(&model, 50);
    state.calendar.as_mut().expect("it is under load").end = Some(End::Overrun);
    let Headline { text, tone, root_cause } = Headline::of(&model, &state, None);
    assert_eq!((&text[..], tone), ("The run stopped early", Tone::Lost));
    assert!(
        root_cause.is_some_and(|root_cause| root_cause.why.contains("a million events a second"))
    );
}

#[test]
fn two_buyers_read_free_and_the_second_write_is_blamed() {
    let (rows, left_out) = blamed_rows(Example::Tickets, 50, 20);
    let names: Vec<_> = rows.iter().filter_map(|row| row.name.split(' ').next()).collect();
    assert_eq!(names, ["Ann:", "work", "read", "write", "Bob:", "work", "read", "write"]);
    let reads = [&rows[2].note[..], &rows[6].note[..]];
    assert!(reads.contains(&"free") && reads.contains(&"still free") && left_out == 0, "{rows:?}");
    let blamed: Vec<_> = rows.iter().filter(|row| row.is_blamed).collect();
    assert!(blamed.len() == 1 && blamed[0].note.contains("overwrites "), "{blamed:?}");
}

#[test]
fn where_room_is_short_work_goes_first() {
    let (rows, left_out) = blamed_rows(Example::Tickets, 50, 6);
    assert_eq!(left_out, 2);
    assert!(rows.iter().all(|row| row.name != "work"), "{rows:?}");
}

#[test]
fn fifty_calls_fold_to_one_row_and_the_slowest() {
    let (rows, _) = blamed_rows(Example::Search, 200, 20);
    let reads: Vec<_> = rows.iter().filter(|row| row.name.starts_with("read")).collect();
    let [others, slowest] = reads[..] else { panic!("{reads:?}") };
    assert!(others.is_folded && others.note == "49 calls", "{others:?}");
    assert!(slowest.is_blamed && slowest.left >= others.left, "{slowest:?}");
}

#[test]
fn a_failover_stands_after_the_write_that_it_undid() {
    let model = model(include_str!("../../../../design/catalog/designs/likes-async.toml"));
    let root_cause =
        Headline::of(&model, &run(&model, 5_000), None).root_cause.expect("a like is lost");
    let (rows, _) = rows(&model, &root_cause.traces, root_cause.op, 20);
    let write = rows.iter().find(|row| row.note == "written").expect("a write");
    let erased = rows.iter().find(|row| row.is_erased).expect("a failover");
    assert!(erased.is_blamed && erased.is_alarming, "{erased:?}");
    assert!(erased.component == write.component && erased.start > write.start, "{rows:?}");
}

#[test]
fn manual_traffic_has_its_calls_under_way_and_no_times() {
    let scene = "example=seats&traffic=manual&seed=1";
    let notes = |ms| {
        LAB.look(&LAB.scripted(scene, &[("send buy", 0), ("send buy", ms)]), |model, state| {
            let (rows, _) = rows(model, &manual_traces(model, state), None, 20);
            assert!(rows.iter().all(|row| row.end <= state.gauges.0.steps * STEP));
            let notes: Vec<String> = rows.into_iter().map(|row| row.note).collect();
            (Headline::of(model, state, None).text, notes.join("|"))
        })
    };
    assert_eq!(notes(15).1, "|free|||free|");
    let (headline, notes) = notes(1_000);
    assert_eq!(headline, "Seat 1 was given out twice");
    assert_eq!(notes, "response: done|free|written|response: done|free|overwrites Ann");
}

#[test]
fn a_page_that_a_link_has_found_has_no_client() {
    let model = model(Example::Crawler.text());
    let found = run(&model, 100).gauges.0.evidence.slow(0, 0).expect("a page").clone();
    let (rows, _) = rows(&model, &[found], None, 20);
    assert_eq!((&rows[0].name[..], &rows[0].note[..]), ("A link", "found by an earlier job"));
}

#[test]
fn a_call_that_a_partition_has_lost_says_so() {
    let model = model(Example::TwoRegions.text());
    let failed = run(&model, 700).gauges.0.evidence.failed[0].iter().flatten().next().cloned();
    let (rows, _) = rows(&model, failed.as_slice(), None, 20);
    assert!(rows.iter().any(|row| row.note == "partitioned" && row.is_alarming), "{rows:?}");
}

#[test]
fn a_store_that_batches_keep_busy_raises_no_alarm() {
    let model =
        model(include_str!("../../../../design/catalog/designs/solutions/rides-batch.toml"));
    let state = run(&model, 300);
    assert!(state.gauges.0.bottleneck.is_some_and(|it| it.is_overloaded()));
    assert_eq!(Headline::of(&model, &state, None).text, "Every SLO is met so far");
}

#[test]
fn the_end_of_the_failed_chat_shows_the_reconnects_and_a_missed_push() {
    let model = model(Example::Chat.text());
    let state = run(&model, 3_000);
    let headline = Headline::of(&model, &state, None);
    let peak = headline.peak(&state).unwrap();
    assert_eq!(
        (peak.at / 1_000_000_000, model.component_name(peak.bottleneck.component)),
        (5, "api")
    );
    assert!(headline.root_cause.unwrap().why.contains("found the user disconnected"));
}

#[test]
fn no_green_headline_stands_above_a_dead_machine_or_a_system_that_is_down() {
    let headline = |text: &str, slices| {
        let model = model(text);
        Headline::of(&model, &run(&model, slices), None).text
    };
    assert_eq!(headline(Example::Likes.text(), 105), "Machine 1 of db is dead");
    let several = |faults| {
        let design = "format = 1\nparts.api = { kind = 'service', machines = 3 }\nendpoints.api.visit = ['work 1ms']";
        headline(
            &format!(
                "{design}\nflows.visit = {{ to = 'api.visit', rate = 10 }}\nrun.faults = {faults}"
            ),
            30,
        )
    };
    assert_eq!(
        several("['kill api at 100ms', 'kill api at 200ms']"),
        "2 instances of api are dead"
    );
    assert_eq!(several("'slow all api 2x at 100ms'"), "api is slow");
    let lenient = Example::Likes
        .text()
        .replace("kill db at 2s for 5s", "kill api at 8s")
        .replace("99%", "50%");
    assert_eq!(headline(&lenient, 500), "The system is still down at the end");
}
