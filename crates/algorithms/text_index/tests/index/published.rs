//! Scores that others have published.

use text_index::{Buffer, Explanation, Form, Formula, Query, Ranking, Search, Simple};

/// The score of the second text.
fn explain(texts: &[&str], query: &str, ranking: Ranking) -> Explanation {
    let (mut buffer, analyzer) = (Buffer::default(), Simple(Form::LowerCase));
    (0..).zip(texts).for_each(|(id, text)| buffer.add(id, text, &analyzer));
    let query = Query::parse(query, &analyzer).unwrap();
    Search::new(&[buffer.flush()], &query, ranking).explain(1).unwrap()
}

const README: [&str; 3] =
    ["Hello there good man!", "It is quite windy in London", "How is the weather today?"];

#[test]
fn the_readme_of_rank_bm25_comes_out() {
    let ranking = Ranking::new(Formula::RankBm25);
    assert!((explain(&README, "windy OR London", ranking).score - 0.937_294_72).abs() < 1e-8);
    // “is” stands in two of three texts, and the other 13 terms in one.
    let rare = explain(&README, "windy", ranking).parts[0].idf;
    let floor = 0.25 * (13.0 * rare - rare) / 14.0;
    assert!((explain(&README, "is", ranking).parts[0].idf - floor).abs() < 1e-12);
}

/// The reference of Elasticsearch 7.1, “Explain API”: N is 5, n is 1, the length 3 and the average 5.4.
#[test]
fn the_explanation_of_elasticsearch_comes_out() {
    let other = "a b c d e f";
    let texts = [other, "trying out Elasticsearch", other, other, other];
    let part = &explain(&texts, "elasticsearch", Ranking::new(Formula::Bm25)).parts[0];
    for (ours, theirs) in
        [(part.idf, 1.386_294_4), (part.tf / 2.2, 0.555_555_5), (part.score, 1.694_359_7)]
    {
        assert!((ours - theirs).abs() < 2e-7, "{ours} beside {theirs}");
    }
}
