//! Tests the solver on acceptors that are typed as message histories: `p1` is Prepare(1), and `a1x` is Accept(1, x). A
//! verdict must use the whole history and assume nothing more.

use super::witnesses::replay;
use super::{chosen, position};
use consensus_position::*;

/// Rows, whether they can occur, the chosen value, and an excerpt of the explanation.
const CASES: &[(&str, bool, Option<&str>, &str)] = &[
    ("(4, x) | none | (6, y) | (4, x) | (2, x)", true, None, "no value is chosen"),
    ("promised 1, accepted 1 x | | ", false, None, "depends on S2 and S3 having promised nothing"),
    ("p1 a1x p3 | p1 p2 a2y | p1 p2 p3 a3x", true, None, "no value is chosen"),
    ("p1 a1x p2 a2x | p1 a1x p2 p3 a3x | p3", true, Some("x"), "S1 and S2 have accepted x in ballot 1"),
    ("p1 a1x | p1 a2x | p2", false, None, "no majority has promised ballot 2"),
    ("p1 a1x p2 | p1 p2 a2x | ", true, None, "no value is chosen"),
    ("p1 a1x p2 a2y | p1 a1y p2 | ", false, None, "ballot 1 has two values"),
    ("p1 a1x p2 a2y | p1 p2 | p3", false, None, "S3 has promised only ballot 3"),
    ("p1 a1x | p1 p2 a1x | p2", true, None, "S2 refuses accept(1, x)"),
    ("p1 a1x p2 | p1 p2 a2x | ?", true, None, "x may have been chosen"),
];

#[test]
fn a_verdict_agrees_with_the_histories() {
    for (rows, possible, value, excerpt) in CASES {
        let typed = position(rows);
        let answer = answer(&typed, Effort::Full);
        assert_eq!((answer.possible, chosen(&answer)), (Some(*possible), *value), "{rows}: {}", answer.why());
        assert!(answer.why().contains(excerpt), "{rows}: {}", answer.why());
        if *possible {
            replay(&typed, &answer);
        }
    }
}

/// With complete histories, the rules of Paxos give the verdict directly. Replacing one history by its final state may
/// weaken the verdict, but must not contradict it.
#[test]
fn random_histories_get_the_verdict_of_the_rules() {
    let mut state = 1_u64;
    let mut below = |bound: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % bound
    };
    let mut legal = 0;
    for _ in 0..300 {
        let mut rows = ["p1"; 3].map(str::to_owned);
        let (mut promised, mut last) = ([1; 3], [None::<(u64, &str)>; 3]);
        let (mut is_legal, mut decided) = (true, None);
        for ballot in [2, 3, 5, 6] {
            let value = ["x", "y"][below(2) as usize];
            let promisers: Vec<usize> = (0..3).filter(|_| below(5) > 0).collect();
            let acceptors: Vec<usize> = (0..3).filter(|_| below(3) == 0).collect();
            let allows =
                |one: usize, other: usize| last[one].max(last[other]).is_none_or(|(_, reported)| reported == value);
            let has_quorum = promisers.iter().any(|a| promisers.iter().any(|b| a < b && allows(*a, *b)));
            is_legal &= acceptors.is_empty() || has_quorum;
            decided = decided.or((acceptors.len() > 1).then_some(value));
            for node in promisers {
                rows[node] += &format!(" p{ballot}");
                promised[node] = ballot;
            }
            for node in acceptors {
                rows[node] += &format!(" a{ballot}{value}");
                (promised[node], last[node]) = (ballot, Some((ballot, value)));
            }
        }
        let whole = answer(&position(&rows.join("|")), Effort::Full);
        assert_eq!((whole.possible, chosen(&whole)), (Some(is_legal), decided.filter(|_| is_legal)), "{rows:?}");
        if is_legal {
            legal += 1;
            let proposal = last[0].map_or("nothing".to_owned(), |(ballot, value)| format!("{ballot} {value}"));
            rows[0] = format!("promised {}, accepted {proposal}", promised[0]);
            let part = answer(&position(&rows.join("|")), Effort::Full);
            assert_eq!(part.possible, Some(true), "{rows:?}");
            assert!(chosen(&part).is_none_or(|value| Some(value) == decided), "{rows:?}");
            assert!(decided.is_none() || !part.headline.contains("no value is chosen"), "{rows:?}");
        }
    }
    assert!((30..270).contains(&legal), "{legal}");
}

#[test]
fn overwritten_values_do_not_count_towards_the_limit_on_distinct_values() {
    assert_eq!(answer(&position("a1x a2y a3z | none | none"), Effort::Full).possible, Some(true));
}
