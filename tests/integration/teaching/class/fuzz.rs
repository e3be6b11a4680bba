//! Fuzzes the reader of class tables.

use consensus_teaching::class::{self, Table};
use test_support::fuzz::{assert_single_line, choose, for_each_input, link_with_checksum, random_text};
use test_support::user_files::challenge;

#[test]
fn a_written_table_is_read_back() {
    let characters = ["a", "é", "名", ",", ";", "|", "\"", "'", "-", "=", "#"];
    let prose = ["Hi", ",", ";", " ", "\t", "\n", "\"", "|", "<p>", "&amp;", "impossible"];
    for_each_input(|random| {
        let mut writer = csv::WriterBuilder::new();
        let style = *choose(random, &[csv::QuoteStyle::Always, csv::QuoteStyle::Necessary]);
        let end = *choose(random, &[csv::Terminator::CRLF, csv::Terminator::Any(b'\n')]);
        writer.delimiter(*choose(random, b",;\t")).quote_style(style).terminator(end);
        let mut writer = writer.from_writer(Vec::new());
        writer.write_record(["Name", "Answer"]).unwrap();
        let mut written = Vec::new();
        for _ in 0..=random.index(3) {
            let (name, link) = (
                format!("A{}z", random_text(random, &characters, 3)),
                link_with_checksum("#v2.", &random.bits().to_le_bytes()),
            );
            let answer = format!("{} {link} {}", random_text(random, &prose, 3), random_text(random, &prose, 3));
            writer.write_record([&name, &answer]).unwrap();
            written.push((name, link));
        }
        let text = String::from_utf8(writer.into_inner().unwrap()).unwrap();
        let table = Table::read(text.as_bytes()).unwrap();
        let found = Vec::from_iter(table.rows.iter().map(|row| (row.name.clone(), row.first_answer())));
        assert_eq!((found, table.has_heading_row()), (written, true), "{text}");
    });
}

#[test]
fn any_table_is_marked_and_exported_or_rejected() {
    let link = link_with_checksum("#v2.", b"not a run");
    let pieces = [
        &link,
        &link[..9],
        &link[9..],
        "https://a.org/?x",
        "impossible",
        "&",
        "Name",
        "Link",
        "Ada",
        "é",
        "a@b.c",
        "9:15",
        "=",
        "sep=;",
        "# ",
        ",",
        ",",
        ";",
        "\t",
        "|",
        " ",
        "\"",
        "\"",
        "\n",
        "\n",
        "\r",
        "<p>",
        "<a ",
        ">",
        "&#10;",
        "\u{feff}",
    ];
    let challenge = challenge("unseat-a-leader");
    for_each_input(|random| {
        let text = random_text(random, &pieces, 16);
        let table = match Table::read(text.as_bytes()) {
            Ok(table) => table,
            Err(message) => return assert_single_line(&message.to_string()),
        };
        table.notices.iter().chain(table.rows.iter().map(|row| &row.name)).for_each(|text| assert_single_line(text));
        assert!(table.rows.is_sorted_by(|previous, next| previous.line < next.line), "{text:?}");
        assert!(table.rows.iter().all(|row| row.cells.len() <= table.columns.len()), "{text:?}");
        let marks: Vec<_> = class::mark_all(&challenge, &table.rows, 1).collect();
        let exported = class::to_csv(&table, &marks);
        assert_eq!(exported.lines().count(), table.rows.len() + 1, "{text:?}");
        assert!(!exported.contains("\n\"="), "{text:?}");
    });
}
