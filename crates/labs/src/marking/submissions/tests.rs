use super::*;

const TASK: &str = "https://example.org/#/lab/saga?task=twice";
const RUN: &str = "https://example.org/#/lab/saga?task=twice&cues=Sa%20b&fp=12ab";

fn reading(text: &str, choice: &Choice) -> Result<Reading, String> {
    read(&text.replace("TASK", TASK).replace("RUN", RUN), choice)
}

fn rows(text: &str, choice: &Choice) -> String {
    let rows = reading(text, choice)
        .unwrap()
        .submissions
        .into_iter()
        .map(|row| format!("{}={}", row.who, row.link));
    rows.collect::<Vec<_>>().join(" ").replace(RUN, "RUN").replace(TASK, "TASK")
}

#[test]
fn each_link_goes_to_its_sender_and_nobody_is_dropped() {
    for (text, expected) in [
        ("a@x\tlate\nb@x\tRUN", "a@x= b@x=RUN"),
        ("Ada,will send it soon\nBob,RUN", "Ada= Bob=RUN"),
        ("姓名,链接\nAda,RUN", "Ada=RUN"),
        ("From Ada:\n\tHi\n\tmine is RUN\nFrom Bob:\n\tTASK", "From Ada=RUN From Bob=TASK"),
        ("Student 1\nRUN\nStudent 2\nTASK", "Student 1=RUN Student 2=TASK"),
        ("RUN\nAda\nTASK\nBob", "Ada=RUN Bob=TASK"),
        ("Group\n  Ada RUN\n  Bob TASK", "Group= Ada=RUN Bob=TASK"),
        ("King, Ada,RUN\nBob,TASK", "King Ada=RUN Bob=TASK"),
        ("Name,Question,Response\nAda,Solve TASK,RUN\nBob,Solve TASK,RUN", "Ada=RUN Bob=RUN"),
        ("Name,Question,Response,Right\nAda,TASK,RUN,RUN\nBob,TASK,-,RUN", "Ada=RUN Bob="),
        ("Name,Link,Note\nA,RUN,for TASK\nB,RUN,\nC,RUN,", "A=RUN B=RUN C=RUN"),
        ("Email,Solve TASK\na@x,RUN", "a@x=RUN"),
        ("Course name,Email,Link,Name the anomaly\nDB,a@x,RUN,skew", "a@x=RUN"),
        ("Name,Text\nAda,\"<p>Here:</p>\n<p>RUN&nbsp;</p>\"", "Ada=RUN"),
        ("Name;Text\nAda;<a href='RUN'>TASK&amp;cu...</a>", "Ada=RUN"),
        (
            "<table><tr><td>Ada</td>\n<td><p>RUN</p></td></tr><tr><td>Bob</td></tr></table>",
            "Ada=RUN Bob=",
        ),
    ] {
        assert_eq!(rows(text, &Choice::default()), expected, "{text}");
    }
}

#[test]
fn a_link_comes_out_of_the_wrappers_of_mail_filters() {
    let encode = |text: &str| {
        percent_encoding::utf8_percent_encode(text, percent_encoding::NON_ALPHANUMERIC).to_string()
    };
    let starred =
        |link: String, signs| format!("https://urldefense.com/v3/__{link}__;{signs}!!A!b$");
    let version_3 = starred(RUN.replace(['#', '%'], "*"), "IyU");
    for wrapped in [
        starred(RUN.replace("#/", "**A"), "Iy8"),
        format!(
            "https://filter.example/v2/url?u={}&d=1",
            encode(RUN).replace("%2F", "_").replace('%', "-")
        ),
        format!("https://filter.example/1ab/{}", encode(RUN)),
        format!("https://filter.example/?url={}&id=1", encode(&version_3)),
        version_3,
    ] {
        assert_eq!(rows(&format!("Ada {wrapped}"), &Choice::default()), "Ada=RUN", "{wrapped}");
    }
}

#[test]
fn the_guess_is_said_and_a_choice_replaces_it() {
    let text = "Name,Seat,First try,Last try\nAda,7,TASK,RUN";
    let notes = [
        "Names are from column 1 “Name”. Links are from column 4 “Last try”.",
        "Line 1 was skipped as a heading: “Name, Seat, First try, Last try”.",
    ];
    assert_eq!(reading(text, &Choice::default()).unwrap().notes, notes);
    let choice = |names: &str| Choice {
        names: vec![names.into()],
        links: vec!["3".into()],
        has_header: None,
    };
    assert_eq!(rows(text, &choice("seat")), "7=TASK");
    assert!(reading(text, &choice("5")).unwrap_err().contains("no column “5”, only 1 “Name”, 2"));
    assert_eq!(
        rows("Ada,ill\nBob,RUN", &Choice { has_header: Some(false), ..Choice::default() }),
        "Ada= Bob=RUN"
    );
}
