//! The formulas, and files as people save them.

mod against_prototype;
mod lesson_claims;
mod scenarios;

use super::file;
use super::files::{BYTES_MAX, Options, Report, compare, compare_tables};

const STOCK: &str = "item,id,count\nbolt,1,5\n\"nut,\nsmall\",2,\nécrou,3,7\n";

fn against(a: &str, b: &[u8]) -> Result<Report, String> {
    compare([("a.csv", a.as_bytes()), ("b.csv", b)], true, None)
}

#[test]
fn formulas_have_the_known_values() {
    let lab = lab_kit::Entry::of::<super::Merkle>();
    for (scene, known) in [
        ("keys=1024", [21.0, 1.0]),
        ("million", [41.0, 1.0]),
        ("anywhere&missed=100", [1_696.0, 100.0]),
        ("big-leaves&keys=30000000", [31.0, 916.0]),
    ] {
        let value =
            |nth: usize| lab.measure.formulas[nth].of(&lab.begin(scene).unwrap()).unwrap().round();
        assert_eq!([value(0), value(1)], known, "{scene}");
    }
}

#[test]
fn order_and_spelling_of_a_file_make_no_difference() {
    let file = b"Stock\r\n\r\nCount;ID;Item;Note\r\n7;3;\xe9crou;x\r\n\r\n;2;\"nut,\r\nsmall\"\r\n5;1;bolt";
    let report = against(STOCK, file).unwrap();
    assert_eq!((report.counts, report.hashes[0], report.key), ([0; 3], 1, 1));
    assert_eq!(report.notes[2], "Columns only in b.csv, not compared: \"Note\".");
}

#[test]
fn files_are_called_equal_only_if_every_column_was_compared() {
    let headline = |a: &str, b: &str| against(a, b.as_bytes()).unwrap().headline();
    assert_eq!(headline(STOCK, STOCK), "The roots are equal: all rows agree in every column.");
    assert_eq!(
        headline("1,apple,3\n2,pear,4\n3,fig,5", "1,apple,9\n2,pear,4\n3,fig,6"),
        "The files differ in their columns. Not compared: \"3\" (only in A), \"9\" (only in B). \
         The other columns show no difference."
    );
    for b in ["id,cost\n1,9", "id\n1", "id,price,tax\n1,3,0", "id,cost\n2,3"] {
        let headline = headline("id,price\n1,3", b);
        assert!(headline.starts_with("The files differ in their columns. Not compared"), "{b}");
    }
    let texts = ["id,at\n1,mon", "id,at\n1,tue"].map(tables::Text::from);
    let tables = texts.each_ref().map(|text| ("", file::table(text, &tables::Choice::default())));
    let report = compare_tables(tables, &Options { ignored: vec![1], ..Options::default() });
    let expected = "Not compared: \"at\" (ignored). The other columns show no difference.";
    assert_eq!(report.unwrap().headline(), expected);
}

#[test]
fn a_first_row_of_numbers_is_data_unless_the_user_calls_it_a_header() {
    let report = |texts: [&str; 2], has_header| {
        let (texts, choice) =
            (texts.map(tables::Text::from), tables::Choice { has_header, ..Default::default() });
        let tables = file::both(&texts, &[choice.clone(), choice]).map(|table| ("", table));
        compare_tables(tables, &Options::default()).unwrap()
    };
    let fruit = ["1,apple,3\n2,pear,4\n3,fig,5", "1,apple,9\n2,pear,4\n3,fig,6"];
    assert!(report(fruit, None).headline().starts_with("Rows: 2 changed"));
    assert!(report(fruit, None).notes.iter().any(|it| it.contains("“First row: header”")));
    assert!(report(fruit, Some(true)).headline().starts_with("The files differ in their columns."));
    assert_eq!(report(["fig,2.5\npear,4", "fig,2.7\npear,4"], None).counts, [1, 0, 0]);
    for (texts, first) in [
        (["land,2020\nPeru,4", "land,2020\nPeru,5"], "land"),
        (["land,2020\nPeru,4", "land,2020,2021\nPeru,4,5"], "land"),
        (["id,2020\n1,4", "2020,id\n4,1"], "id"),
    ] {
        assert_eq!(report(texts, None).columns, [first, "2020"]);
    }
}

#[test]
fn duplicate_keys_and_swapped_cells_are_found() {
    let report =
        against("id,x,y\n1,a,b\n1,c,d\n2,e,f\n2,e,f", b"id,x,y\n1,d,c\n1,a,b\n2,e,f\n3").unwrap();
    assert_eq!(report.counts, [1, 1, 1]);
    assert_eq!(report.listed[0], ["1", "line 3: x “c”, y “d”", "line 2: x “d”, y “c”"]);
    assert_eq!(report.listed[2][..2], ["3", "no such row"]);
    assert!(report.notes[3].contains("duplicate keys, such as on lines 2 and 3"));
}

#[test]
fn all_differences_are_counted_and_the_first_are_listed() {
    let row = |id, side| format!("{id},{}\n", side == 1 && id % 3 == 0);
    let [a, b] =
        [0, 1].map(|side| (side * 30..6_000 + side).map(|id| row(id, side)).collect::<String>());
    let report = compare([("a", a.as_bytes()), ("b", b.as_bytes())], false, None).unwrap();
    assert_eq!((report.counts, report.listed.len()), ([1_990, 30, 1], 1_000));
}

#[test]
fn cells_are_text_and_a_note_says_so_when_most_differ() {
    let report = against("id,price\n1,1.5", b"id;price\n1;1,5").unwrap();
    assert_eq!(report.counts, [1, 0, 0]);
    assert!(report.notes[2].contains("numbers and dates"));
}

fn with(options: &Options, a: &str, b: &str) -> Report {
    let texts = [a, b].map(|text| tables::Text::read("a.csv", text.as_bytes(), BYTES_MAX).unwrap());
    let tables = texts.each_ref().map(|text| ("a.csv", file::table(text, &Default::default())));
    compare_tables(tables, options).unwrap()
}

#[test]
fn a_key_of_several_columns_is_found_or_chosen() {
    let a = "order,line,qty\n1,1,5\n1,2,6\n2,1,7\n2,2,1\n3,1,2\n3,2,2\n4,1,9";
    let b = "qty,line,order\n9,2,1\n4,1,1\n7,1,2\n8,3,2\n2,1,3\n2,2,3\n9,1,4";
    let report = with(&Options::default(), a, b);
    assert_eq!((&*report.keys, report.counts), (&[0, 1][..], [2, 1, 1]));
    assert_eq!(report.listed[0], ["1, 1", "line 2: qty “5”", "line 3: qty “4”"]);
    assert!(report.notes[2].ends_with("matched by \"order\" and \"line\"."), "{}", report.notes[2]);
    let chosen = with(&Options { key: vec![1, 0], ..Options::default() }, a, b);
    assert_eq!(chosen.listed, report.listed);
    assert_eq!(with(&Options { key: vec![0], ..Options::default() }, a, b).counts, [3, 0, 0]);
    let cells_apart =
        with(&Options { key: vec![0, 1], ..Options::default() }, "a,b\n1,11", "a,b\n11,1");
    assert_eq!(cells_apart.counts, [0, 1, 1]);
}

#[test]
fn a_key_is_found_though_the_first_rows_need_fewer_columns() {
    let row = |nth: u32, side| {
        let sold = nth % 7 + side * u32::from(nth.is_multiple_of(1_000));
        format!("{},{sold},{},{}\n", nth / 4_000, nth / 100 % 40, nth % 100)
    };
    let a: String = (0..12_000).map(|nth| row(nth, 0)).collect();
    let b: String = (1..12_002).rev().map(|nth| row(nth, 1)).collect();
    let [a, b] = [a, b].map(|rows| ["day,sold,shop,item\n", &rows].concat());
    let report = with(&Options::default(), &a, &b);
    assert_eq!((&*report.keys, report.counts), (&[0, 2, 3][..], [11, 1, 2]));
}

#[test]
fn a_key_with_a_few_duplicates_takes_no_column_of_values() {
    for (a, b, keys, counts) in [
        ("sku,qty\na,1\na,2\nb,3\nc,4", "sku,qty\na,1\na,2\nb,5\nc,4", &[0][..], [1, 0, 0]),
        (
            "day,no,x\nmon,1,a\nmon,2,a\nmon,5,a\ntue,3,a",
            "day,no,x\nmon,1,b\nmon,2,a\nmon,5,a\ntue,4,a",
            &[1],
            [1, 1, 1],
        ),
        ("user,group\na,x\na,y\nb,x\nb,y", "user,group\na,x\na,y\nb,x\nb,z", &[0, 1], [0, 1, 1]),
        (
            "id,v,x\n1,1,a\n1,2,a\n2,1,a\n2,2,a",
            "id,v,x\n1,1,a\n1,2,b\n2,1,a\n2,3,a",
            &[0, 1],
            [1, 1, 1],
        ),
    ] {
        let report = with(&Options::default(), a, b);
        assert_eq!((&*report.keys, report.counts), (keys, counts), "{a}");
    }
}

#[test]
fn a_change_below_a_stray_quotation_mark_is_found() {
    let file = |year| format!("id\ttitle\tyear\n1\t\"Night\t2001\n2\tDay\t{year}\n3\t12\"\t2003\n");
    let report = with(&Options::default(), &file(2002), &file(1999));
    assert_eq!(report.listed, [["2", "line 3: year “2002”", "line 3: year “1999”"]]);
    assert!(
        report.notes[0].ends_with("Read 3 rows. A stray quotation mark is read as text on line 2.")
    );
}

#[test]
fn numbers_are_compared_by_their_exact_value() {
    let options = Options { is_numeric: true, ..Options::default() };
    let a = "id,x,y\n1,2,-1.5\n2,1200,0\n3,1.125,text";
    for b in [
        "id,x,y\n1.0,2.0,-1.50\n2.0,\"1,200\",-0.0\n3.0,1125e-3,text",
        "id;x;y\n1;+2;-1,5\n2;1.200;0,00\n3;1,125;text",
        "# id;x;y\n1;2;-1.5\n2;1.2E+03;0\n3;1.125;text",
    ] {
        assert_eq!(with(&options, a, b).counts, [0; 3], "{b}");
    }
    for (a, b) in
        [("9007199254740993", "9007199254740992"), ("1e-9", "2e-9"), ("1", "-1"), ("0", "")]
    {
        let report = with(&options, &format!("id,x,y\n1,{a},2"), &format!("id,x,y\n1,{b},2.0"));
        assert_eq!(report.listed[0][1..], [a, b].map(|it| format!("line 2: x “{it}”")));
    }
}

#[test]
fn an_ignored_column_makes_no_difference_but_the_key_does() {
    let options = Options { ignored: vec![0, 1], ..Options::default() };
    let report =
        with(&options, "id,at,x\n1,mon,a\n2,mon,b\n3,mon,d", "x,id,at\na,1,tue\nc,2,tue\nd,4,tue");
    assert_eq!(report.counts, [1, 1, 1]);
    assert_eq!(report.listed[0], ["2", "line 3: x “b”", "line 3: x “c”"]);
}

#[test]
fn a_duplicate_key_is_named_as_one() {
    let report = against("id,x\n7,a", b"id,x\n7,a\n7,b\n8,c").unwrap();
    assert_eq!((report.counts, report.duplicates), ([0, 0, 2], [0, 1]));
    let expected = ["7", "has this key once, on line 2", "line 3, duplicate key: id “7”, x “b”"];
    assert_eq!(report.listed[0], expected);
}

#[test]
fn a_refusal_names_the_file_and_the_cause() {
    for (file, cause) in [
        (&b""[..], "no rows"),
        (b"PK\x03\x04", "save it as CSV"),
        (b"a,b\n1,2", "No column has the same name"),
        (b"id,item\n1,a\n2,b,c", "line 3 has 3 cells"),
        ("id,".repeat(1_001).as_bytes(), "1,000 columns"),
        (&vec![b'\n'; 2_000_001], "2,000,000 lines"),
        (&vec![0; BYTES_MAX as usize + 1], "64 MiB"),
    ] {
        let why = against(STOCK, file).unwrap_err();
        assert!(why.contains("b.csv") && why.contains(cause), "{why}");
    }
}
