//! Every question of every lab is answered, as the page answers it. `--nocapture` prints the answers.

use kernel::Verdict;
use kernel::sweep::{Table, Work};
use lab_kit::Entry;
use lab_kit::answer::{Chart, Reply};
use lab_kit::measure::sheet::Sheet;
use lab_kit::question::{CheckQuestion, Fix, ManyQuestion};

tests! {
    each_lab: questions_are_few_and_short;
    searched_lab: each_search_says_yes_or_no;
    each_lab: each_experiment_has_chance_and_a_number;
}

/// The most characters of a question, and of an answer. More do not fit the first screen of a phone.
const QUESTION_MOST: usize = 80;
const ANSWER_MOST: usize = 120;

fn require(is_so: bool, otherwise: &str) -> Result<(), String> {
    if is_so { Ok(()) } else { Err(otherwise.to_owned()) }
}

fn questions_are_few_and_short(entry: &'static Entry) -> Vec<Result<(), String>> {
    let check: Vec<_> =
        entry.questions.check.iter().map(|it| (it.key, it.text, it.system)).collect();
    let many: Vec<_> = entry.questions.many.iter().map(|it| (it.key, it.text, it.system)).collect();
    let wanted = if entry.card.check.is_some() { 2..=4 } else { 0..=0 };
    let mut results = vec![
        require(
            wanted.contains(&check.len()),
            "a searched lab has 2 to 4 questions for model checking",
        ),
        require((2..=4).contains(&many.len()), "a lab has 2 to 4 questions for many runs"),
    ];
    for list in [check, many] {
        for (nth, (key, text, system)) in list.iter().enumerate() {
            let is_kebab = key.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'-'));
            let is_new = list[..nth].iter().all(|other| other.0 != *key);
            let is_short = text.ends_with('?') && text.chars().count() <= QUESTION_MOST;
            results.extend([
                require(is_kebab && is_new, &format!("{key}: a key is unique and in kebab-case")),
                require(is_short, &format!("{key}: this is no short question")),
                require(!system.is_empty(), &format!("{key}: name the system")),
            ]);
        }
    }
    results
}

fn each_search_says_yes_or_no(entry: &'static Entry) -> Vec<Result<(), String>> {
    let keyed = |it: &CheckQuestion| check(entry, it).map_err(|why| format!("{}: {why}", it.key));
    entry.questions.check.iter().map(keyed).collect()
}

fn check(entry: &'static Entry, question: &CheckQuestion) -> Result<(), String> {
    let reply = search(entry, question, None)?;
    let is_yes = matches!(reply, Reply::Yes(..));
    require(is_yes || !question.fixes.is_empty(), "a proof needs a cure, whose absence it plays")?;
    for fix in question.fixes {
        let other = search(entry, question, Some(fix))?;
        let (safe, trace) = match (&reply, &other) {
            (Reply::No(_), Reply::Yes(_, trace)) => (None, trace),
            (Reply::Yes(_, trace), Reply::No(_)) => (Some(fix), trace),
            _ => return Err(format!("“{}” does not change the answer", fix.name)),
        };
        let is_named = fix.variants != Fix::new("", "").variants
            && fix.variants.iter().all(|it| it.chars().count() <= 30);
        require(
            is_named,
            &format!("“{}”: name both variants by `between`, in 30 letters each", fix.name),
        )?;
        let twin = question.twin(
            entry,
            fix,
            &question.search(entry, safe)?,
            trace.link.as_deref().unwrap_or_default(),
        )?;
        let verdict = lab_kit::guide::verdict(&twin, question.law)?;
        note!("  {}: {} steps", fix.variants[0], twin.playhead().step);
        require(
            !matches!(verdict, Verdict::Broken(_) | Verdict::Seen(_)),
            "the safe variant shows the fault",
        )?;
    }
    Ok(())
}

/// The reply of one search. It is decided, and a counterexample can be played.
fn search(
    entry: &'static Entry,
    question: &CheckQuestion,
    fix: Option<&Fix>,
) -> Result<Reply, String> {
    let search = question.search(entry, fix)?;
    let mut job = labs::search::of(entry, &search.order, None, false)?.up_to_horizon();
    require(!job.unrelated().contains(&question.law), "the law is not about this system")?;
    while job.advance(10_000) {}
    let reply = question.reply(&job.laws(), &job.findings(0));
    let name = fix.map_or(question.text, |fix| fix.name);
    note!("{name}\n  {} {}", reply.headline(), question.scope(entry, &search, &reply));
    match &reply {
        Reply::Open(why) => Err(why.clone()),
        Reply::Yes(_, trace) if trace.link.is_none() => Err("its trace has no link".to_owned()),
        Reply::Yes(..) | Reply::No(_) => Ok(reply),
    }
}

fn each_experiment_has_chance_and_a_number(entry: &'static Entry) -> Vec<Result<(), String>> {
    let answer = |question: &'static ManyQuestion| {
        let result = measure(entry, question).and_then(|chart| judge(&chart));
        result.map_err(|why| format!("{}: {why}", question.key))
    };
    entry.questions.many.iter().map(answer).collect()
}

fn measure(entry: &'static Entry, question: &'static ManyQuestion) -> Result<Chart, String> {
    let plans = question.plans(entry)?;
    let machine = |recipe| entry.machine(&recipe, None).map_err(|why| why.to_string());
    let mut measured = Vec::new();
    for plan in &plans {
        let first = machine(plan.recipe(0, 0))?;
        let mut table = Table::new(plan, first.metrics().len());
        for chunk in plan.chunks(plan.seeds()) {
            let mut work = Work::new(plan, chunk, &*machine(plan.recipe(chunk.point, 0))?);
            while !work.advance(u64::MAX) {}
            table.put(chunk, &work.finish());
        }
        measured.push((plan, table, first));
    }
    let sheets =
        measured.iter().map(|(plan, table, first)| Sheet::new(entry, plan, table, &**first));
    Chart::new(question, &sheets.collect::<Vec<_>>())
}

fn judge(chart: &Chart) -> Result<(), String> {
    let (question, sentence) = (chart.question, chart.sentence()?);
    note!("{}\n  {} {}", question.text, sentence.text, chart.scope());
    let most = if chart.axis.is_some() { 4 } else { 8 };
    let is_whole = chart.series.iter().flat_map(|series| &series.dots).all(Option::is_some);
    let is_time = question.quantity.unit == "s";
    require(chart.dots().count() >= 2 && chart.series.len() <= most, "too few or too many curves")?;
    require(is_whole, "a dot has no value")?;
    require(chart.dots().any(|dot| dot.varies()), "the runs of each dot are all alike")?;
    require(!sentence.dots.is_empty(), "the answer has no computed number")?;
    require(sentence.text.chars().count() <= ANSWER_MOST, "the answer is too long")?;
    require(!is_time || question.failures.is_some(), "say what becomes of failed requests")
}
