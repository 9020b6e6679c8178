//! What can be found in which script.

use text_index::{Analyzer, Buffer, Form, Formula, Prose, Query, Ranking, Search, Simple, Unicode};
use unicode_normalization::UnicodeNormalization;

fn finds_by(analyzer: &dyn Analyzer, query: &str, text: &str) -> bool {
    let mut buffer = Buffer::default();
    buffer.add(0, text, analyzer);
    let query = Query::parse(query, analyzer).unwrap();
    Search::new(&[buffer.flush()], &query, Ranking::new(Formula::Count)).top(0).total == 1
}

/// What both analyzers for all scripts agree on.
fn finds(form: Form, query: &str, text: &str) -> bool {
    let is_found = finds_by(&Unicode(form), query, text);
    assert_eq!(finds_by(&Prose(form), query, text), is_found, "{query} in {text}");
    is_found
}

fn in_prose(query: &str, text: &str) -> bool {
    finds_by(&Prose(Form::LowerCase), query, text)
}

#[test]
fn words_are_found_in_each_script_whether_composed_or_not() {
    let cases = [
        ("ete", "C’est l’ÉTÉ."),
        ("strasse", "Die Straße"),
        ("lodz", "Łódź"),
        ("istanbul", "İSTANBUL"),
        ("viet", "Tiếng Việt"),
        ("office", "the oﬃce"),
        ("keyboard", "key\u{ad}board"),
        ("don't", "Don’t—ever"),
        ("елка", "«Ёлка»"),
        ("ΟΔΟΣ", "η οδός"),
        ("كتب", "كَتَبَ الولد"),
        ("احمد", "أحمد، هنا"),
        ("שלום", "שָׁלוֹם"),
        ("हिन्दी", "यह हिन्दी है।"),
        ("北京", "我住在北京市。"),
        ("rust", "我用Ｒｕｓｔ写"),
        ("コーヒー", "コーヒーカップを買う"),
        ("ガス", "ｶﾞｽ"),
        ("たべる", "すしをたべる"),
        ("서울", "서울에서 왔다"),
        ("ไทย", "ภาษาไทยง่าย"),
    ];
    for (query, text) in cases {
        for text in [text.nfc().collect::<String>(), text.nfd().collect()] {
            assert!(finds(Form::LowerCase, query, &text), "{query} in {text}");
            assert!(finds(Form::Stemmed, query, &text), "{query} in {text}");
        }
    }
    for (query, text) in [("京北", "北京"), ("мои", "мой"), ("かす", "がす"), ("cafe", "cafeteria")]
    {
        assert!(!finds(Form::LowerCase, query, text), "{query} in {text}");
    }
}

#[test]
fn a_word_is_found_whichever_keyboard_typed_it() {
    for pair in [
        ["\u{627}\u{64a}\u{631}\u{627}\u{646}", "\u{627}\u{6cc}\u{631}\u{627}\u{646}"],
        ["\u{643}\u{62a}\u{627}\u{628}", "\u{6a9}\u{62a}\u{640}\u{640}\u{627}\u{628}"],
        ["مدرسة", "مدرسه"],
        ["مصطفى", "مصطفي"],
        ["\u{62e}\u{627}\u{646}\u{6c0}", "\u{62e}\u{627}\u{646}\u{6c1}"],
        ["\u{fedb}\u{fe98}\u{fe8e}\u{fe8f}", "\u{6a9}\u{62a}\u{627}\u{628}"],
        ["می\u{200c}خواهم", "میخواهم"],
        ["۱۴۰۲", "١٤٠٢"],
        ["3.5", "٣٫٥"],
        ["1947", "१९४७"],
        ["2567", "๒๕๖๗"],
        ["Bucureşti", "București"],
        ["м'яч", "м\u{2bc}яч"],
        ["o\u{2bb}zbek", "o‘zbek"],
        ["don´t", "don＇t"],
        ["ג\u{5f3}ירפה", "ג'ירפה"],
        ["col·legi", "col.legi"],
        ["３，０００", "3,000"],
        ["ｺｰﾋｰ", "コーヒー"],
        ["ISPARTA", "ısparta"],
        ["DİYARBAKIR", "diyarbakır"],
        ["\u{d05}\u{d35}\u{d7b}", "\u{d05}\u{d35}\u{d28}\u{d4d}\u{200d}"],
        ["quoi\u{202f}?", "quoi"],
    ] {
        for [query, text] in [pair, [pair[1], pair[0]]] {
            assert!(finds(Form::LowerCase, query, text), "{query} in {text}");
        }
    }
    let spellings = ["می\u{200c}خواهم", "می خواهم"];
    for (query, text) in spellings.into_iter().flat_map(|one| spellings.map(|other| (one, other))) {
        assert!(in_prose(&format!("\"من {query} بروم\""), &format!("من {text} بروم")));
    }
}

#[test]
fn a_word_without_spaces_goes_on_in_the_next_line_but_not_after_punctuation() {
    let words = [
        ["东北", "京剧"],
        ["あした", "べつに"],
        ["パン", "ダンス"],
        ["에서", "울다"],
        ["มา", "กบ"],
        ["ມາ", "ກບ"],
    ];
    for [first, second] in words.into_iter().chain([["ကခ", "ဂဃ"], ["កខ", "គឃ"]]) {
        let word: String = first.chars().rev().take(1).chain(second.chars().take(1)).collect();
        for inside in ["", "\n", "\r\n", " \n  ", "\n\n\u{c}", "\u{200b}"] {
            let text = [first, inside, second].concat();
            assert!(in_prose(&word, &text), "{text:?}");
            assert!(in_prose(&format!("\"{first} {second}\""), &text), "{text:?}");
        }
        for end in [
            "。",
            "，",
            "、",
            "！\n",
            "」「",
            "…",
            ". ",
            ",",
            " ",
            "\t",
            "\n\n",
            "\n\u{3000}",
            "។",
            "။",
        ] {
            let text = [first, end, second].concat();
            assert!(!in_prose(&word, &text), "{text:?}");
            for query in [first, second, &[first, "，", second].concat()] {
                assert!(in_prose(query, &text), "{query} in {text:?}");
            }
        }
    }
    for (query, text) in [
        ("北京", "住 在 北 京 。"),
        ("用rust写", "我用 Rust 写"),
        ("ジョンスミス", "ジョン・スミス"),
    ] {
        assert!(in_prose(query, text), "{query} in {text}");
    }
    assert!(!in_prose("3月", "第3。月亮") && !in_prose("京都", "東京・都内"));
}

#[test]
fn a_divided_word_is_found_as_a_whole_and_a_compound_by_its_parts() {
    for end in [
        "-\n",
        "-\r\n",
        "-\r",
        "- \n   ",
        "\u{2010}\n",
        "¬\n",
        "-\n\n\u{c}",
        "-\u{c}",
        "-\n\n12\n\n\u{c}",
    ] {
        let text = format!("An eﬃ{end}cient repli{end}cation is a well{end}known Lö{end}sung.");
        for query in [
            "replication",
            "losung",
            "known",
            "well-known",
            "\"an efficient replication is a well-known lösung\"",
        ] {
            assert!(in_prose(query, &text), "{query} in {text:?}");
        }
        for query in ["\"an replication\"", "\"replication repli\"", "\"repli is\"", "\"a known\""]
        {
            assert!(!in_prose(query, &text), "{query} in {text:?}");
        }
        assert!(finds_by(&Prose(Form::Stemmed), "replicate", &text));
        let mut buffer = Buffer::default();
        buffer.add(0, &text, &Prose(Form::LowerCase));
        assert!(buffer.flush().docs().map(|doc| doc.length).eq([7]));
    }
    assert!(
        in_prose("replication", "repli\u{ad}\r\ncation")
            && !in_prose("cation", "repli\u{ad}\ncation")
    );
    for (query, text) in [
        ("into", "in -\nto"),
        ("into", "in-\n12\nto"),
        ("into", "in- to"),
        ("into", "in\nto"),
        ("1020", "10-\n20"),
    ] {
        assert!(!in_prose(query, text), "{query} in {text:?}");
    }
}

#[test]
fn any_prose_is_found_by_itself() {
    const PIECES: [&str; 16] = [
        "a", "é", "1", "北", "ก", "서", "ی", "\u{64e}", "\u{640}", "-", "\u{ad}", "\u{200c}", "\n",
        " ", "。", "・",
    ];
    bolero::check!().with_type::<Vec<u8>>().for_each(|picks| {
        let text: String = picks.iter().take(24).map(|it| PIECES[usize::from(it % 16)]).collect();
        let query = format!("\"{text}\"");
        if Query::parse(&query, &Prose(Form::LowerCase)).is_ok() {
            assert!(in_prose(&query, &text), "{text:?}");
        }
    });
}

#[test]
fn each_form_keeps_what_it_says() {
    assert!(finds(Form::AsWritten, "Café", "Cafe\u{301}!"));
    assert!(!finds(Form::AsWritten, "café", "Café") && !finds(Form::AsWritten, "Cafe", "Café"));
    assert!(finds(Form::Stemmed, "connected", "Connections"));
    assert!(!finds(Form::LowerCase, "connected", "Connections"));
}

fn terms(analyzer: &dyn Analyzer, text: &str) -> Vec<(String, std::ops::Range<usize>)> {
    let mut terms = Vec::new();
    analyzer.analyze(text, &mut |term, at| terms.push((term.to_owned(), at)));
    terms
}

#[test]
fn any_text_gives_terms_in_order_and_on_ascii_both_analyzers_agree() {
    bolero::check!().with_type::<String>().for_each(|text| {
        let ascii: String = text.bytes().map(|byte| char::from(byte & 0x7f)).collect();
        for form in [Form::AsWritten, Form::LowerCase, Form::Stemmed] {
            let mut end = 0;
            for (term, at) in terms(&Unicode(form), text) {
                assert!(!term.is_empty() && end <= at.start && text.get(at.clone()).is_some());
                end = at.end;
            }
            assert_eq!(
                terms(&Simple(form), text).len(),
                terms(&Simple(Form::AsWritten), text).len()
            );
            assert_eq!(terms(&Unicode(form), &ascii), terms(&Simple(form), &ascii));
        }
    });
}

#[test]
fn both_analyzers_agree_on_composed_words_between_any_punctuation() {
    let text = "Grandma’s “Éclair”—Udon…served\u{a0}cold ¿Niño? «ØL» Straße İzmir Phở ΟΔΥΣΣΕΥΣ καφές \
                Йогурт ёлка ＴＥＡ，４５。ﬁsh soup हिन्दी தமிழ் שָׁלוֹם أَهْلاً، tea☕️time co\u{ad}op";
    for form in [Form::AsWritten, Form::LowerCase, Form::Stemmed] {
        assert_eq!(terms(&Simple(form), text), terms(&Unicode(form), text));
    }
}
