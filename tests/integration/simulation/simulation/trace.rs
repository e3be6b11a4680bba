//! Tests that the annotated trace attributes each message and disk write to its handler, and that each protocol's
//! `ProtocolModel` is consistent with its `ProtocolInfo`.

use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Effect, FaultModel, LeaderModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::simulation::EventKind;
use consensus_simulation::trace::{TraceEvent, Tracer};
use std::rc::Rc;

fn count(event: &TraceEvent, wanted: fn(&Effect) -> bool) -> usize {
    event.effects.iter().filter(|effect| wanted(effect)).count()
}

#[test]
fn every_message_and_write_of_a_random_run_goes_back_to_its_handler() {
    let (mut copies, mut waited, mut from_twin) = (0, 0, 0);
    for (protocol, seed) in registry::ALL.iter().flat_map(|protocol| (1..12).map(move |seed| (protocol, seed))) {
        let mut session = Session::try_new(swarm::generate(protocol, "correct", seed)).unwrap();
        let mut tracer = Tracer::new(session.world().clone());
        let events: Vec<Rc<TraceEvent>> = tracer.by_ref().take(1500).collect();
        session.seek(events.len() as u32);
        assert_eq!(tracer.world().trace().hash(), session.world().trace().hash());
        let messages: Vec<_> = events.iter().flat_map(|event| &event.sent).collect();
        assert!(messages.iter().map(|message| message.id).eq(0..session.world().trace().messages.len() as u32));
        let (mut sends, mut writes) = (vec![0; events.len()], vec![0; events.len()]);
        for message in &messages {
            let (handler, original) = (&events[message.handler as usize], messages[message.original as usize]);
            assert_eq!((handler.event.node, &message.fields), (message.record.from, &original.fields));
            assert_eq!(message.cause.map(|(id, _)| id), handler.received().map(|received| received.id));
            let is_bare = message.contents == consensus_protocols::protocol::Contents::new(message.contents.purpose);
            assert!(
                is_bare || !message.fields.is_empty(),
                "{protocol:?}: `Message::data` lists no fields for {message:?}"
            );
            sends[message.handler as usize] += usize::from(message.original == message.id);
            copies += usize::from(message.original != message.id);
            waited += usize::from(message.original == message.id && message.handler < message.record.sent);
            from_twin += usize::from(message.twin == Some(1));
        }
        events.iter().flat_map(|event| &event.durable).for_each(|handler| writes[*handler as usize] += 1);
        for (index, event) in events.iter().enumerate() {
            assert_eq!(
                event.received().map(|message| message.id),
                (event.event.kind == EventKind::Arrive).then_some(event.event.data)
            );
            let requested = [
                count(event, |effect| matches!(effect, Effect::Send { .. })),
                count(event, |effect| matches!(effect, Effect::Persist)),
            ];
            let crashes =
                |later: &Rc<TraceEvent>| (later.event.kind, later.event.node) == (EventKind::Crash, event.event.node);
            let is_cut_short = || tracer.world().writing(event.event.node) || events[index..].iter().any(crashes);
            assert!([sends[index], writes[index]] == requested || is_cut_short(), "{protocol:?} {seed}: {event:?}");
        }
    }
    assert!(
        copies > 0 && waited > 0 && from_twin > 0,
        "{copies} copies, {waited} after a write, {from_twin} of a second face"
    );
}

#[test]
fn each_model_agrees_with_the_description_of_its_protocol() {
    for protocol in registry::ALL {
        let (model, kinds) = (protocol.model(), protocol.message_kinds());
        assert_eq!(model.faults != FaultModel::CrashStop, protocol.restarts, "{protocol:?}");
        assert_eq!(model.leadership != LeaderModel::None, protocol.leader_word.is_some(), "{protocol:?}");
        for kind in kinds {
            assert!(kind.reply || model.phase_of(kind.name).is_some(), "{protocol:?}: {} has no phase", kind.name);
        }
    }
}
