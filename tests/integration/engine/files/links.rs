//! Tests the decoding of links to runs: those of earlier releases, and those that an email client or a learning
//! platform has quoted, escaped, redirected or split across lines.

use consensus_engine::session::Session;
use consensus_simulation::scenario::{Recording, link};
use test_support::user_files::{ADDRESS, RUN, case, utf_16, wrap};

#[test]
fn v1_links_still_open_the_same_runs() {
    let table = String::from_utf8(case("first-links.tsv")).unwrap();
    let rows: Vec<Vec<&str>> = table.lines().skip(1).map(|line| line.split('\t').collect()).collect();
    assert_eq!(rows.len(), 18);
    for row in rows {
        let (recording, notice) = link::decode(row[3]).expect(row[0]);
        let hash = Session::open(recording).unwrap().world().trace().hash();
        assert_eq!((format!("{hash:016x}").as_str(), notice), (row[2], None), "{}", row[0]);
    }
}

fn percent_encode(text: &str) -> String {
    let escape = |character: char| {
        if "%:/?=#&".contains(character) { format!("%{:02X}", character as u8) } else { character.into() }
    };
    text.chars().map(escape).collect()
}

/// Returns a link with parameters in each wrapping that the reader knows.
pub(super) fn wrappings() -> Vec<String> {
    let link = format!("{ADDRESS}{}&as=n0&impossible", *RUN);
    let redirect = |link: &str| format!("https://safe.example.org/?url={}", percent_encode(link));
    let url_defense_v2 = percent_encode(&link.replace('-', "\u{1}").replace('_', "\u{2}"))
        .replace('%', "-")
        .replace('\u{1}', "-2D")
        .replace('\u{2}', "-5F");
    let mut all = vec![
        format!("{link}."),
        format!("See <{link}>, thanks"),
        format!("({link})"),
        format!("[my run]({link})"),
        format!("“{link}”"),
        format!("_{link}_"),
        format!("{link}%20thanks"),
        format!("Group #3, see #video and #v2. {link}"),
        format!("<a href=\"{}\">run</a>", link.replace('&', "&amp;")),
        link.replace('#', "%23"),
        link.replace('#', ""),
        link.replace('_', "%5F").replace('.', "%2E"),
        redirect(&link),
        redirect(&redirect(&link)),
        format!("https://urldefense.example.org/v2/url?u={url_defense_v2}"),
        format!("https://urldefense.example.org/v3/__{}__;Iw!!abc$", link.replace('#', "*")),
        link.replace('_', "\\_"),
    ];
    for gap in ["\n", "\r\n", "\n> ", "=\n", " ", "%20", "<wbr>", "<br />\n", "\u{200b}", "\u{ad}"] {
        all.push(format!("{ADDRESS}{}&as=n0&impossible", wrap(&RUN, 50, gap)));
    }
    all
}

#[test]
fn a_wrapped_link_has_the_same_run_challenge_and_parameters() {
    for text in wrappings() {
        assert_eq!(link::decode(&text), link::decode(&RUN), "{text}");
        let found = link::best(&text).unwrap();
        assert_eq!(found.fragment(), format!("{}&as=n0&impossible", *RUN), "{text}");
        assert_eq!(found.query("challenge").as_deref(), Some("unseat-a-leader"), "{text}");
    }
}

#[test]
fn a_link_ends_where_its_alphabet_ends() {
    for suffix in [".", ">", " thanks", "\nGrace", ",Ada", "</p>", "__;Iw", "=", "…", "&data=05%7C02"] {
        assert_eq!(link::best(&format!("{}{suffix}", *RUN)).unwrap().run, *RUN, "{suffix}");
    }
}

#[test]
fn a_link_with_a_missing_line_is_reported_as_damaged() {
    let without_a_line = format!("{}\n{}", &RUN[..100], &RUN[172..]);
    assert!(link::decode(&without_a_line).unwrap_err().to_string().starts_with("the link is damaged"));
}

#[test]
fn a_file_holds_a_link_or_a_scenario() {
    let saved_by_powershell = utf_16(&format!("\u{feff}{ADDRESS}{}\r\n", *RUN), u16::to_le_bytes);
    assert_eq!(Recording::from_file(&saved_by_powershell), link::decode(&RUN));
    let (recording, _) = Recording::from_file(&case("scenario-utf-16.json")).unwrap();
    assert_eq!((recording.scenario.protocol.id, recording.scenario.nodes), ("raft", 5));
    let mentions_a_link = recording.scenario.to_json().replacen('{', &format!("\u{feff}{{\"watch\": \"{}\",", *RUN), 1);
    assert_eq!(Recording::from_file(mentions_a_link.as_bytes()).unwrap().0.scenario.watch, *RUN);
}
