//! Tests how typed numbers, settings and commands are read.

use consensus_engine::session::Session;
use consensus_narration::command::input::{self, CommandError};
use consensus_presentation::forms::number::{NumberError, NumberFormat};
use consensus_presentation::forms::settings::{Conflict, NoEffect};
use consensus_protocols::protocol::SettingValue;
use consensus_views::setup::{self, setting_words as words};

const MS: NumberFormat = NumberFormat::whole(1, 2_000_000).with_unit("ms");
const SECONDS: NumberFormat = NumberFormat::whole(1, 86_400_000).with_decimals(3);

#[test]
fn numbers_are_read_as_people_type_them() {
    for (text, ppm) in
        [("2.5", 25_000), ("2,5", 25_000), (" 2,500 %", 25_000), ("0.05", 500), (",5", 5000), ("7.", 70_000)]
    {
        assert_eq!(NumberFormat::PERCENT.parse(text), Ok(ppm), "{text}");
    }
    for (text, ms) in [("050", 50), ("50ms", 50), ("50.0", 50), ("5 000", 5000), ("1,000,000", 1_000_000)] {
        assert_eq!(MS.parse(text), Ok(ms), "{text}");
    }
    for ppm in [0, 1, 10, 500, 100_000, 123_456, 1_000_000] {
        assert_eq!(NumberFormat::PERCENT.parse(&NumberFormat::PERCENT.print(ppm)), Ok(ppm));
    }
}

#[test]
fn no_number_is_rounded_clamped_or_guessed() {
    for text in ["", ".", "0", "-5", "2.5", "2000001", "1e3", "5 s", "5 0", "1,00,0", "99999999999999999999999", "５"]
    {
        assert_eq!(MS.parse(text).unwrap_err().to_string(), "Enter a whole number from 1 to 2000000 ms.", "{text}");
    }
    for (format, text) in [(MS, "1.000"), (MS, "1,500"), (SECONDS, "1,500")] {
        assert!(matches!(format.parse(text), Err(NumberError::Ambiguous { .. })), "{text}");
    }
    assert_eq!(SECONDS.parse("2.0001"), Err(NumberError::TooPrecise(SECONDS)));
}

#[test]
fn a_range_has_a_hyphen_a_dash_or_the_word_to() {
    for text in ["200-400", "200 – 400", "200—400 ms", "200 to 400", "200ms To 400ms"] {
        assert_eq!(MS.parse_range(text), Ok((200, 400)), "{text}");
    }
    assert_eq!(MS.parse_range("400-200"), Err(NumberError::Descending));
    for text in ["200", "200-", "200 400", "1-2-3"] {
        assert_eq!(MS.parse_range(text), Err(NumberError::InvalidRange(MS)), "{text}");
    }
}

#[test]
fn a_conflict_between_settings_names_their_fields() {
    let mut scenario = setup::opening();
    assert_eq!(Conflict::of(&scenario), None);
    setup::set(&mut scenario, "heartbeat_ms", SettingValue::Integer(900));
    let Conflict { label, message } = Conflict::of(&scenario).unwrap();
    assert_eq!(label.unwrap(), "Heartbeat (ms)");
    assert!(message.contains("“Election timeout (ms)”") && !message.contains('_'), "{message}");
}

#[test]
fn the_remedy_for_a_loss_without_effect_changes_the_run() {
    let hash = |scenario: &consensus_simulation::scenario::Scenario, loss_ppm| {
        let mut scenario = scenario.clone();
        scenario.network.loss_ppm = loss_ppm;
        let mut session = Session::try_new(scenario).unwrap();
        session.advance(3_000_000);
        session.world().trace().hash()
    };
    let mut scenario = setup::opening();
    assert!(NoEffect::of(&scenario, words::LOSS_GST).is_none());
    scenario.network.loss_ppm = 400_000;
    assert_eq!(hash(&scenario, 400_000), hash(&scenario, 0));
    (NoEffect::of(&scenario, words::LOSS_GST).unwrap().remedy)(&mut scenario);
    assert!(NoEffect::of(&scenario, words::LOSS_GST).is_none());
    assert_ne!(hash(&scenario, 400_000), hash(&scenario, 0));
}

#[test]
fn a_command_that_would_do_nothing_is_rejected() {
    let session = Session::try_new(setup::opening()).unwrap();
    let error = |text| input::proposal(session.world(), text, None).err();
    for text in ["x = 2.5", "x + 0,5", "x / 2", "x = y", "x = 99999999999999999999"] {
        assert_eq!(error(text), Some(CommandError::MalformedAssignment), "{text}");
    }
    for text in ["x = -2", "buy milk", "e-mail Bob", "add nuts", "remove n4"] {
        assert_eq!(error(text), None, "{text}");
    }
    assert_eq!(error("add n4").unwrap().to_string(), "n4 is a member already.");

    let larger = input::with_spare_node(session.scenario(), &error("add n5").unwrap()).unwrap();
    let mut session = Session::try_new(larger).unwrap();
    session.advance(2_000_000);
    assert_eq!(session.world().members().len(), 5);
    session.perform(input::proposal(session.world(), "add n5", None).unwrap());
    session.advance(4_000_000);
    assert_eq!(session.world().members().len(), 6);
}
