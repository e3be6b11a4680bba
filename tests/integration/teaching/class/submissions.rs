//! Tests how names, links and claims are read from a plain list of submissions.

use super::tables::{answers, table};
use consensus_teaching::class::claims;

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
        assert_eq!(answers(&table(row)), [("Ada Lovelace", "https://a.org/#v2.x".to_owned())], "{row}");
        assert!(!table(row).has_heading_row(), "{row}");
    }
    assert_eq!(table("Ada #v2.x").rows[0].name, "Ada");
    assert_eq!(table("#v2.x").rows[0].name, "line 1");
}
