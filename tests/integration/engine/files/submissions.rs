//! Tests how names, links and claims are read from a plain list of submissions.

use consensus_engine::learning::class::{Submission, claims, read};

#[test]
fn a_claim_is_recognised_alone_or_after_the_link() {
    assert!(claims("impossible") && claims("https://a.org/#v2.x&as=n0&impossible"));
    assert!(!claims("") && !claims("https://a.org/#v2.x&as=n0") && !claims("https://impossible.org/#v2.x"));
}

#[test]
fn the_text_before_a_link_is_the_name() {
    let rows =
        ["Ada Lovelace, https://a.org/#v2.x", "Ada Lovelace: https://a.org/#v2.x", "Ada Lovelace https://a.org/#v2.x"];
    for row in rows {
        let found = Submission { name: "Ada Lovelace".to_owned(), link: "https://a.org/#v2.x".to_owned() };
        assert_eq!(read(row), (vec![found], false), "{row}");
    }
    assert_eq!(read("Ada #v2.x").0[0].name, "Ada");
    assert_eq!(read("#v2.x").0[0].name, "line 1");
}
