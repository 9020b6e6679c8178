//! Makes the tables from `problems`, `interviews` and `designs/examples.txt`, so that a problem needs no code.
//!
//! Each table is a constant of its own, so that a chunk of the page has only the words that it shows.

#![allow(clippy::disallowed_methods, reason = "a build script is no model")]

use std::path::Path;
use std::{env, fs, process};
use toml::de::{DeTable, DeValue};

type Result<T> = std::result::Result<T, String>;

/// A choice of the parameter “Design”.
struct Example {
    number: usize,
    key: String,
    variant: String,
    words: String,
    text: String,
}

/// A problem's line of Rust in each table.
struct Problem {
    number: usize,
    rank: usize,
    listed: String,
    challenge: String,
    key: String,
    format_1: String,
    test: String,
}

fn main() {
    println!("cargo::rerun-if-changed=problems\ncargo::rerun-if-changed=designs");
    println!("cargo::rerun-if-changed=interviews");
    if let Err(why) = generate() {
        eprintln!("{why}");
        process::exit(1);
    }
}

fn generate() -> Result<()> {
    let (mut examples, mut problems) = (examples()?, Vec::new());
    for key in keys_in("problems")? {
        let path = format!("problems/{key}.toml");
        let (example, problem) =
            problem(&key, &read(&path)?).map_err(|why| format!("{path}: {why}"))?;
        examples.push(example);
        problems.push(problem);
    }
    write("examples", &example_type(examples)?)?;
    let table = |name, problems: &[Problem], line: fn(&Problem) -> &str| {
        write(name, &format!("&[{}]", String::from_iter(problems.iter().map(line))))
    };
    problems.sort_by_key(|problem| problem.number);
    table("problems", &problems, |problem| &problem.listed)?;
    table("format_1", &problems, |problem| &problem.format_1)?;
    interviews(&problems)?;
    let tests = String::from_iter(problems.iter().map(|problem| problem.test.as_str()));
    let rule = format!("($tests:ident) => {{ {tests} }};");
    write("tests", &format!("#[macro_export] macro_rules! for_each_problem {{ {rule} }}"))?;
    problems.sort_by_key(|problem| problem.rank);
    table("challenges", &problems, |problem| &problem.challenge)
}

/// Those that are also challenges come first, in the same order.
fn interviews(problems: &[Problem]) -> Result<()> {
    let mut keys = keys_in("interviews")?;
    let position = |key: &String| problems.iter().position(|problem| problem.key == *key);
    keys.sort_by_key(|key| (position(key).unwrap_or(usize::MAX), key.clone()));
    let (mut listed, mut texts, mut walkthroughs) = (String::new(), Vec::new(), Vec::new());
    for key in keys {
        let path = format!("interviews/{key}.toml");
        let file = read(&path)?;
        listed += &listing(&key, &file).map_err(|why| format!("{path}: {why}"))?;
        let (interview, walkthrough) = halves(&file)
            .ok_or_else(|| format!("{path}: “walkthrough” and “steps” must end the file"))?;
        texts.push(interview.to_owned());
        walkthroughs.push(walkthrough);
    }
    write("walkthroughs", &format!("&{walkthroughs:?}"))?;
    write("listed", &format!("&[{listed}]"))?;
    write("texts", &format!("&{texts:?}"))
}

/// What the interview needs of a problem's file, and what the walkthrough needs. Both begin with the model answer.
fn halves(file: &str) -> Option<(&str, String)> {
    let (interview, walkthrough) = file.split_at(file.find("\n[walkthrough]\n")?);
    let (answer, _) = interview.split_once("\n[interview]\n")?;
    Some((interview, [answer, "\n[interview]", walkthrough].concat()))
}

fn listing(key: &str, file: &str) -> Result<String> {
    let root = parse(file)?;
    let words = |name| text(&root, &format!("interview.{name}"));
    let (name, prompt, also) = (words("name")?, words("prompt")?, words("also")?);
    Ok(format!("Listed {{ key: {key:?}, name: {name:?}, prompt: {prompt:?}, also: {also:?} }},\n"))
}

/// The texts for attempts of format 1. A newer problem has none.
fn format_1(key: &str, challenge: &str) -> Result<String> {
    let Ok(differences) = read(&format!("interviews/format-1/{key}.toml")) else {
        return Ok(String::new());
    };
    let solution = read(&format!(
        "designs/solutions/{}.toml",
        text(&parse(&differences)?, "interview.solution")?
    ))?;
    Ok(format!("({key:?}, [{challenge:?}, {solution:?}, {differences:?}]),\n"))
}

/// The names of a folder's TOML files, without their ending.
fn keys_in(folder: &str) -> Result<Vec<String>> {
    let files = fs::read_dir(folder).map_err(|why| format!("{folder}: {why}"))?.flatten();
    Ok(files
        .filter_map(|file| Some(file.file_name().to_str()?.strip_suffix(".toml")?.to_owned()))
        .collect())
}

fn parse(file: &str) -> Result<DeValue<'_>> {
    Ok(DeValue::Table(DeTable::parse(file).map_err(|why| why.to_string())?.into_inner()))
}

fn read(path: &str) -> Result<String> {
    let text = fs::read_to_string(path).map_err(|why| format!("{path}: {why}"))?;
    Ok(text.replace("\r\n", "\n"))
}

fn write(name: &str, code: &str) -> Result<()> {
    let folder = env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?;
    let path = Path::new(&folder).join(name).with_extension("rs");
    fs::write(&path, code).map_err(|why| format!("{}: {why}", path.display()))
}

fn examples() -> Result<Vec<Example>> {
    let example = |line: &str| {
        let wrong =
            || format!("designs/examples.txt: “{line}” needs a number, key, name and words");
        let columns = Vec::from_iter(line.splitn(4, ' ').map(str::to_owned));
        let [number, key, variant, words] =
            <[String; 4]>::try_from(columns).map_err(|_| wrong())?;
        let text = read(&format!("designs/{key}.toml"))?;
        Ok(Example { number: number.parse().map_err(|_| wrong())?, key, variant, words, text })
    };
    let list = read("designs/examples.txt")?;
    list.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(example).collect()
}

fn example_type(mut examples: Vec<Example>) -> Result<String> {
    examples.sort_by_key(|example| example.number);
    let (mut variants, mut all_words, mut texts) = (String::new(), Vec::new(), Vec::new());
    for (at, Example { number, key, variant, words, text }) in examples.iter().enumerate() {
        if *number != at {
            let last = examples.len() - 1;
            return Err(format!(
                "the “number” {number} of “{key}” is used twice, or leaves a gap: the newest design needs {last}"
            ));
        }
        variants += &format!("{variant} = {key:?},\n");
        all_words.push(words);
        texts.push(text);
    }
    Ok(format!(
        "kernel::choices! {{ pub enum Example {{ {variants} }} }}\n\
         pub const WORDS: &[&str] = &{all_words:?};\n\
         static TEXTS: &[&str] = &{texts:?};\n"
    ))
}

fn problem(key: &str, file: &str) -> Result<(Example, Problem)> {
    let root = parse(file)?;
    let (design, _) =
        file.split_once("\n[challenge]\n").ok_or("“challenge” must follow the design")?;
    let (shipped, _) = file.split_once("\n[test]\n").ok_or("“test” must end the file")?;
    if text(&root, "brief")? != key {
        return Err(format!("“brief” must be “{key}”, like the name of the file"));
    }
    let known = ["number", "rank", "ask", "hint", "why", "estimate", "figures", "guess"];
    if let Some(other) = keys(&root, "challenge")?.iter().find(|key| !known.contains(key)) {
        return Err(format!("“challenge” has no key “{other}”: choose from {}", known.join(", ")));
    }
    let title = text(&root, "title")?;
    let (first, rest) = title.split_at(title.ceil_char_boundary(1));
    let example = Example {
        number: number(&root, "challenge.number")? as usize,
        key: key.to_owned(),
        variant: camel_case(key),
        words: first.to_lowercase() + rest,
        text: design.to_owned(),
    };
    let rank = get(&root, "challenge.rank").map_or("challenge.number", |_| "challenge.rank");
    let challenge = challenge(key, title, &root)?;
    let problem = Problem {
        number: example.number,
        rank: number(&root, rank)? as usize,
        listed: listed(&example, &root)?,
        challenge,
        key: key.to_owned(),
        format_1: format_1(key, shipped)?,
        test: format!("$tests!({}, {key:?});\n", key.replace('-', "_")),
    };
    Ok((example, problem))
}

fn challenge(key: &str, title: &str, root: &DeValue<'_>) -> Result<String> {
    let words = |name| text(root, &format!("challenge.{name}"));
    let scene = format!("example={key}&seed=1");
    let mut guess = "None".to_owned();
    if get(root, "challenge.guess").is_ok() {
        let (ask, metric, why) = (words("guess.ask")?, words("guess.metric")?, words("guess.why")?);
        let least = number(root, "challenge.guess.at-least")?;
        guess = format!(
            "Some(Guess {{ ask: {ask:?}, scene: {scene:?}, yes: AtLeast({metric:?}, {least:?}), why: {why:?} }})"
        );
    }
    let (ask, hint, why) = (words("ask")?, words("hint")?, words("why")?);
    Ok(format!(
        "Challenge {{ key: {key:?}, title: {title:?}, ask: {ask:?}, task: Task::of_text({scene:?}, &[\"design=\"]), \
         goal_texts: &[], guess: {guess}, hint: {hint:?}, why: {why:?} }},\n"
    ))
}

fn listed(Example { key, variant, .. }: &Example, root: &DeValue<'_>) -> Result<String> {
    let (hint, why) = (text(root, "challenge.hint")?, text(root, "challenge.why")?);
    let estimate: Option<Vec<_>> =
        items(root, "challenge.estimate")?.into_iter().map(DeValue::as_str).collect();
    let estimate = estimate.ok_or("“challenge.estimate” must be a list of texts")?;
    let figures: Result<String> =
        items(root, "challenge.figures")?.into_iter().map(figure).collect();
    let figures = figures.map_err(|why| format!("in “challenge.figures”, {why}"))?;
    let lab = |slug| Ok((slug, text(root, &format!("labs.{slug}"))?));
    let labs = keys(root, "labs")?.into_iter().map(lab).collect::<Result<Vec<_>>>()?;
    Ok(format!(
        "Problem {{ key: {key:?}, text: Example::{variant}.text(), hint: {hint:?}, why: {why:?}, \
         estimate: &{estimate:?}, figures: &[{figures}], labs: &{labs:?} }},\n"
    ))
}

/// The compiler checks the measure: `busy-cores db` becomes `Measure::BusyCores("db")`.
fn figure(figure: &DeValue<'_>) -> Result<String> {
    let (label, paper) = (text(figure, "label")?, number(figure, "paper")?);
    let measure = text(figure, "measure")?;
    let measure = match measure.split_once(' ') {
        Some((measure, name)) => format!("{}({name:?})", camel_case(measure)),
        None => camel_case(measure),
    };
    Ok(format!("Figure {{ label: {label:?}, paper: {paper:?}, measure: Measure::{measure} }},\n"))
}

fn camel_case(key: &str) -> String {
    let words = key.split('-').map(|word| word.split_at(word.ceil_char_boundary(1)));
    words.map(|(first, rest)| first.to_uppercase() + rest).collect()
}

/// The value at a path such as `challenge.hint`.
fn get<'a>(root: &'a DeValue<'a>, path: &str) -> Result<&'a DeValue<'a>> {
    let value = path.split('.').try_fold(root, |table, key| Some(table.get(key)?.get_ref()));
    value.ok_or_else(|| format!("“{path}” is missing"))
}

fn text<'a>(root: &'a DeValue<'a>, path: &str) -> Result<&'a str> {
    get(root, path)?.as_str().ok_or_else(|| format!("“{path}” must be a text"))
}

fn number(root: &DeValue<'_>, path: &str) -> Result<f64> {
    let digits = match get(root, path)? {
        DeValue::Integer(number) => number.as_str(),
        DeValue::Float(number) => number.as_str(),
        _ => "",
    };
    digits.parse().map_err(|_| format!("“{path}” must be a number"))
}

fn items<'a>(root: &'a DeValue<'a>, path: &str) -> Result<Vec<&'a DeValue<'a>>> {
    let list = get(root, path)?.as_array().ok_or_else(|| format!("“{path}” must be a list"))?;
    Ok(list.iter().map(|item| item.get_ref()).collect())
}

/// The keys of a table, in the order of the file.
fn keys<'a>(root: &'a DeValue<'a>, path: &str) -> Result<Vec<&'a str>> {
    let table = get(root, path)?.as_table().ok_or_else(|| format!("“{path}” must be a table"))?;
    let mut keys = Vec::from_iter(table.keys());
    keys.sort_by_key(|key| key.span().start);
    Ok(keys.into_iter().map(|key| key.get_ref().as_ref()).collect())
}
