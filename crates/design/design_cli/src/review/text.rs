//! A review as a person reads it. A valid design has no characters that a terminal would obey.

use design_review::{CAVEAT, Finding, Fix, Fixed, Fixing, Report, Survived};
use number_words::things;

/// The column at which lines are wrapped.
const WIDTH: usize = 96;
/// The words that stay on the line of their number.
const UNITS: [&str; 3] = ["s", "ms", "%"];

/// A report. After `findings_max` findings it has only their titles.
pub fn report(title: &str, report: &Report, findings_max: usize, has_table: bool) -> String {
    let (title, headline) =
        (wrap("", title), format!("{}. {}.\n", headline(report), report.survival()));
    let mut text = if report.unfinished.is_empty() { title + &headline } else { headline + &title };
    text += &unfinished(report);
    text.extend(report.changes().iter().map(|line| wrap("", line)));
    text += &(numbered(&report.findings, findings_max) + &others(report));
    text += "\n";
    if let Some(capacity) = &report.capacity {
        text += &(wrap("", &capacity.summary()) + &wrap("  ", &capacity.details()));
    }
    if has_table {
        text += &format!("\n{}\n", table(&report.survived));
    } else if !report.survived.is_empty() {
        text += "Survived: --survived prints the table.\n";
    }
    text + &series("Not tried: ", &report.not_tried) + CAVEAT + "\n"
}

fn headline(report: &Report) -> String {
    match (report.is_done, report.experiments) {
        (true, _) => report.headline(),
        (false, 0) => "No experiment has ended so far".to_owned(),
        (false, all) => format!(
            "{} so far, after {} of {all} experiments",
            things(report.findings.len() as u64, "weakness", "weaknesses"),
            report.tried
        ),
    }
}

/// What does not fail.
fn others(report: &Report) -> String {
    let mut text = String::new();
    for (heading, findings) in report.other_lists() {
        text += &format!("\n{heading}:\n");
        text.extend(findings.iter().map(|finding| mention("", finding)));
    }
    let warnings =
        String::from_iter(report.warnings().iter().map(|sentence| wrap("Warning: ", sentence)));
    if warnings.is_empty() { text } else { format!("{text}\n{warnings}") }
}

fn identity(finding: &Finding) -> String {
    format!("Id: `{}`. {}", finding.key, finding.status().unwrap_or_default())
}

fn mention(indent: &str, finding: &Finding) -> String {
    wrap(&format!("{indent}- "), &format!("{}. {}", finding.title, identity(finding)))
}

fn unfinished(report: &Report) -> String {
    report.unfinished.iter().map(|experiment| wrap("Not finished: ", experiment)).collect()
}

fn table(survived: &[Survived]) -> String {
    let rows = Vec::from_iter(
        [["Survived", Survived::COLUMNS[1]].map(str::to_owned)]
            .into_iter()
            .chain(survived.iter().map(Survived::cells)),
    );
    let width = rows.iter().map(|[experiment, _]| experiment.chars().count()).fold(0, usize::max);
    rows.iter()
        .map(|[experiment, result]| wrap(&format!("{experiment:width$}  "), result))
        .collect()
}

/// The fixes that were applied, and the first `findings_max` findings that are left.
pub fn fixes(Fixed { applied, report, .. }: &Fixed, findings_max: usize) -> String {
    let mut text = match applied.len() as u64 {
        0 => "The design is unchanged.\n".to_owned(),
        count => format!("Applied {}:\n", things(count, "fix", "fixes")),
    };
    for finding in applied {
        text += &format!("\n{}", wrap("- ", &finding.title));
        text.extend(finding.fix.found().map(|found| fix("  ", found)));
    }
    text += &others(report);
    if !report.unfinished.is_empty() || !report.is_done {
        return format!(
            "{}.\n{}\n{text}{}",
            headline(report),
            unfinished(report),
            numbered(&report.findings, findings_max)
        );
    }
    if report.findings.is_empty() {
        return text
            + if report.other_lists().is_empty() {
                "\nNo finding is left.\n"
            } else {
                "\nNo other finding is left.\n"
            };
    }
    format!("{text}\n{} left:\n{}", headline(report), numbered(&report.findings, findings_max))
}

fn numbered(findings: &[Finding], findings_max: usize) -> String {
    let mut text = String::new();
    for (number, shown) in (1..).zip(findings).take(findings_max) {
        text += &format!("\n{}", finding(&format!("{number}. "), shown));
    }
    if findings.len() > findings_max {
        let more = findings.len() - findings_max;
        text +=
            &format!("\nAnd {more} more. For their details, fix those above and review again.\n");
    }
    text.extend(
        (1..)
            .zip(findings)
            .skip(findings_max)
            .map(|(number, rest)| heading(&format!("{number}. "), rest)),
    );
    text
}

/// The title of a finding with its id, or with those of its members.
fn heading(number: &str, finding: &Finding) -> String {
    let (Finding { label, title, harm, members, .. }, indent) = (finding, " ".repeat(number.len()));
    let mut text = wrap(number, &format!("{label}: {title} ({harm})"));
    text.extend(members.iter().map(|member| mention(&indent, member)));
    if members.is_empty() { text + &wrap(&indent, &identity(finding)) } else { text }
}

fn finding(number: &str, finding: &Finding) -> String {
    let indent = " ".repeat(number.len());
    let mut text = heading(number, finding) + &wrap(&indent, &finding.why);
    text += &series(&format!("{indent}Same cause: "), &finding.also);
    match &finding.fix {
        Fixing::Found(found) => {
            text + &fix(&indent, found) + &wrap(&indent, &found.warnings().join(" "))
        }
        Fixing::NotFound(why) => text + &wrap(&indent, why),
        Fixing::Searching => text + &wrap(&indent, "The search for a fix is not finished."),
        Fixing::NotAsked => text,
    }
}

fn fix(indent: &str, fix: &Fix) -> String {
    let (mut labs, mut trade_offs) = (Vec::new(), Vec::new());
    for change in &fix.changes {
        for (all, words) in [(&mut labs, change.lab), (&mut trade_offs, change.trade_off)] {
            if !all.contains(&words) {
                all.push(words);
            }
        }
    }
    let name = format!("{} (lab: {})", fix.name, labs.join(", "));
    let mut text = wrap(&format!("{indent}Fix: "), &name);
    text.extend(fix.changes.iter().map(|change| wrap(&format!("{indent}  + "), &change.words())));
    text + &wrap(&format!("{indent}  "), &fix.effect())
        + &wrap(&format!("{indent}  Trade-off: "), &trade_offs.join(" "))
}

/// A sentence of items after a label, or nothing without an item.
fn series(label: &str, items: &[String]) -> String {
    if items.is_empty() { String::new() } else { wrap(label, &(items.join("; ") + ".")) }
}

/// The lines of `words`, after a label and then indented by its width. Without words there is no line.
fn wrap(label: &str, words: &str) -> String {
    let (indent, mut lines) = (label.chars().count(), Vec::<String>::new());
    // Code between backticks stays on one line, so that it can be copied.
    let mut is_code = false;
    let is_gap = |letter: char| {
        is_code ^= letter == '`';
        letter.is_ascii_whitespace() && (letter != ' ' || !is_code)
    };
    for word in words.split(is_gap).filter(|word| !word.is_empty()) {
        let is_unit = UNITS.contains(&word.trim_end_matches(['.', ',', ';', ')']));
        match lines.last_mut() {
            None => lines.push(format!("{label}{word}")),
            Some(line) if is_unit || line.chars().count() + word.chars().count() < WIDTH => {
                line.extend([" ", word])
            }
            Some(_) => lines.push(format!("{:indent$}{word}", "")),
        }
    }
    lines.into_iter().map(|line| line + "\n").collect()
}
