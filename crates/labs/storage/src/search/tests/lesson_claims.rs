//! The lesson's examples, computed with the lab's index.

use crate::search::collection::Collection;
use crate::search::lesson::assert_says;
use text_index::{Buffer, Form, Formula, Query, Ranking, Search, Segment, Simple};

const ANALYZER: Simple = Simple(Form::LowerCase);
const BM25: Ranking = Ranking::new(Formula::Bm25);

fn indexed(texts: &[&str]) -> [Segment; 1] {
    let mut buffer = Buffer::default();
    for (id, text) in (1..).zip(texts) {
        buffer.add(id, text, &ANALYZER);
    }
    [buffer.flush()]
}

#[test]
fn bm25_gives_the_score_of_the_best_dish() {
    let menu = Vec::from_iter((0..).map_while(|nth| Collection::Menu.text(nth)));
    let segments = indexed(&Vec::from_iter(menu.iter().map(|text| &**text)));
    let query = Query::parse("Thai OR soup", &ANALYZER).unwrap();
    let best = Search::new(&segments, &query, BM25).explain(3).unwrap();
    let (thai, soup, tf) = (best.parts[0].idf, best.parts[1].idf, best.parts[0].tf);
    assert_says(&format!("= {thai:.2}. For “soup”, it is {soup:.2}."));
    assert_says(&format!("({thai:.2} + {soup:.2}) × {tf:.2} ≈ {:.2}.", best.score));
}

#[test]
fn each_repeat_adds_less() {
    let query = Query::parse("bike", &ANALYZER).unwrap();
    let [one, three, ten] = [1, 3, 10].map(|count| {
        let segments = indexed(&["bike ".repeat(count).as_str()]);
        let explanation = Search::new(&segments, &query, BM25).explain(1).unwrap();
        explanation.parts[0].tf
    });
    assert_says(&format!("give {one:.2}, {three:.2} and {ten:.2},"));
}
