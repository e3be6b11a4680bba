//! Tests the online linearizability monitor, which first tries the order of the log and otherwise searches for an
//! order. Its verdicts on random histories are compared with a brute-force check.

use super::*;
use consensus_simulation::properties::Action;
use proptest::prelude::*;

fn raft() -> Run {
    Run::new(registry::find("raft").expect("registered"), 2)
}

fn on_register(action: Action) -> Operation {
    Operation { key: None, action }
}

fn read() -> Operation {
    on_register(Action::Read)
}

fn write(letter: char) -> Operation {
    on_register(Action::Write(value(letter)))
}

fn read_reply(letter: char) -> Reply {
    Reply::Read(Some(value(letter)))
}

const DONE: Reply = Reply::Done;

impl Run {
    /// Makes `node` receive the command `serial` of `client` and deliver it at `position`.
    fn order(&mut self, node: u8, position: u64, client: u32, serial: u32) {
        let command = Command { client: ClientId(client), serial, value: Value(100 * client + serial) };
        self.observe(Observation::Request { node: NodeId(node), command });
        self.observe(Observation::Delivered { node: NodeId(node), position, command, repeat: false });
    }
}

#[test]
fn the_order_of_the_log_is_a_witness() {
    let mut run = raft();
    run.invoke(1, 1, write('a'));
    run.invoke(2, 1, read());
    run.order(0, 1, 2, 1);
    run.order(0, 2, 1, 1);
    run.result(1, 1, DONE);
    run.result(2, 1, Reply::Read(None));
    run.invoke(2, 2, read());
    run.order(0, 3, 2, 2);
    run.result(2, 2, read_reply('a'));
    run.invoke(1, 2, on_register(Action::Cas(Some(value('a')), value('b'))));
    run.order(0, 4, 1, 2);
    run.result(1, 2, Reply::Swapped(true));
    run.holds(Name::Linearizability);
}

#[test]
fn a_stale_read_is_a_violation() {
    let mut run = raft();
    run.invoke(1, 1, write('a'));
    run.order(0, 1, 1, 1);
    run.result(1, 1, DONE);
    run.invoke(2, 1, read());
    run.order(0, 2, 2, 1);
    let event = run.result(2, 1, Reply::Read(None));
    run.violated(Name::Linearizability, event, "client 2 read nothing, which no order of the operations explains");
}

#[test]
fn a_lost_write_is_a_violation_when_a_client_reads() {
    // n0 acknowledges a write that no other node receives: n1 orders a read at the same position.
    let mut run = raft();
    run.invoke(1, 1, write('a'));
    run.order(0, 1, 1, 1);
    run.result(1, 1, DONE);
    run.invoke(2, 1, write('b'));
    run.order(1, 1, 2, 1);
    assert!(run.found(Name::StateMachineSafety).is_some());
    run.result(2, 1, DONE);
    run.holds(Name::Linearizability);
    run.invoke(2, 2, read());
    run.order(1, 2, 2, 2);
    let event = run.result(2, 2, read_reply('a'));
    run.violated(Name::Linearizability, event, "client 2 read a, which no order of the operations explains");
}

#[test]
fn diverged_logs_can_still_be_linearizable() {
    let mut run = raft();
    run.invoke(1, 1, write('a'));
    run.invoke(2, 1, write('b'));
    run.order(0, 1, 1, 1);
    run.order(1, 1, 2, 1);
    run.result(1, 1, DONE);
    run.result(2, 1, DONE);
    for client in [1, 2] {
        run.invoke(client, 2, read());
        run.order(1, u64::from(client) + 1, client, 2);
        run.result(client, 2, read_reply('b'));
    }
    run.holds(Name::Linearizability);
    run.invoke(1, 3, read());
    let event = run.result(1, 3, read_reply('a'));
    assert_eq!(run.found(Name::Linearizability), Some(event));
}

#[test]
fn an_operation_without_a_reply_may_take_effect_late() {
    let mut run = raft();
    run.invoke(1, 1, write('a'));
    run.invoke(2, 1, read());
    run.order(0, 1, 2, 1);
    run.result(2, 1, Reply::Read(None));
    run.order(0, 2, 1, 1);
    run.invoke(2, 2, read());
    run.order(0, 3, 2, 2);
    run.result(2, 2, read_reply('a'));
    run.holds(Name::Linearizability);
}

#[test]
fn keys_are_registers_of_their_own() {
    let key = |letter, action| Operation { key: Some(value(letter)), action };
    let mut run = raft();
    run.invoke(1, 1, key('k', Action::Write(value('a'))));
    run.order(0, 1, 1, 1);
    run.result(1, 1, DONE);
    run.invoke(1, 2, key('l', Action::Read));
    run.order(0, 2, 1, 2);
    run.result(1, 2, Reply::Read(None));
    run.holds(Name::Linearizability);
    run.invoke(1, 3, key('k', Action::Read));
    run.order(0, 3, 1, 3);
    let event = run.result(1, 3, read_reply('b'));
    run.violated(Name::Linearizability, event, "client 1 read b (key k), which no order of the operations explains");
}

#[test]
fn two_appends_cannot_return_the_same_length() {
    let mut run = raft();
    for client in [1, 2] {
        run.invoke(client, 1, on_register(Action::Append(value('a'))));
    }
    run.order(0, 1, 1, 1);
    run.order(1, 1, 2, 1);
    run.result(1, 1, Reply::Length(1));
    run.holds(Name::Linearizability);
    let event = run.result(2, 1, Reply::Length(1));
    let why = "client 2 appended a as number 1, which no order of the operations explains";
    run.violated(Name::Linearizability, event, why);
}

#[derive(Clone, Copy, Debug)]
struct Op {
    action: Action,
    invoked: u32,
    returned: Option<(u32, Reply)>,
}

/// Returns whether some order of the operations up to event `now` explains the replies and respects real time. `done`
/// is the bit set of the operations ordered so far, and `state` is the register's value after them.
fn linearizable(ops: &[Op], done: u32, now: u32, state: Option<Value>) -> bool {
    let ended = |op: &Op| op.returned.filter(|(at, _)| *at <= now);
    let left = |i: &usize| done >> i & 1 == 0;
    let all: Vec<usize> = (0..ops.len()).filter(|i| ops[*i].invoked <= now).collect();
    let acknowledged = |i: &usize| ended(&ops[*i]).is_some();
    if all.iter().filter(|i| left(i)).all(|i| !acknowledged(i)) {
        return true;
    }
    all.iter().copied().filter(left).any(|i| {
        // An operation cannot come next if another remaining one returned before it was invoked.
        let returned_earlier = |j: &usize| ended(&ops[*j]).is_some_and(|(at, _)| at < ops[i].invoked);
        if all.iter().filter(|j| left(j) && **j != i).any(returned_earlier) {
            return false;
        }
        let (next, reply) = match ops[i].action {
            Action::Read => (state, Reply::Read(state)),
            Action::Write(value) => (Some(value), Reply::Done),
            Action::Cas(old, new) if old == state => (Some(new), Reply::Swapped(true)),
            Action::Cas(..) => (state, Reply::Swapped(false)),
            Action::Append(_) => unreachable!("registers only"),
        };
        let fits = ended(&ops[i]).is_none_or(|(_, given)| given == Reply::Done || given == reply);
        fits && linearizable(ops, done | 1 << i, now, next)
    })
}

fn letter() -> impl Strategy<Value = char> {
    prop::sample::select(vec!['a', 'b'])
}

/// Generates an operation and its reply, which is `None` if the operation never returns.
fn operation() -> impl Strategy<Value = (Action, Option<Reply>)> {
    let maybe = || prop::option::of(letter().prop_map(value));
    prop_oneof![
        3 => maybe().prop_map(|seen| (Action::Read, Some(Reply::Read(seen)))),
        2 => letter().prop_map(|v| (Action::Write(value(v)), Some(DONE))),
        1 => letter().prop_map(|v| (Action::Write(value(v)), None)),
        2 => (maybe(), letter(), any::<bool>())
            .prop_map(|(old, new, did)| (Action::Cas(old, value(new)), Some(Reply::Swapped(did)))),
    ]
}

proptest! {
    #![proptest_config(cases(4000))]

    /// With `ordered`, some operations enter the log when they are invoked, so the monitor tries that order first.
    #[test]
    fn a_violation_is_seen_exactly_when_no_order_explains_the_history(
        operations in prop::collection::vec((operation(), 1usize..5, any::<bool>()), 1..7),
        ordered in any::<bool>(),
    ) {
        let mut run = raft();
        let mut ops: Vec<Op> = Vec::new();
        let mut due: Vec<(usize, usize)> = Vec::new();
        let mut expected = None;
        let mut position = 0;
        let mut step = |run: &mut Run, ops: &mut Vec<Op>, due: &mut Vec<(usize, usize)>, replies: &[Option<Reply>]| {
            due.iter_mut().for_each(|(_, left)| *left -= 1);
            let ready: Vec<usize> = due.iter().filter(|(_, left)| *left == 0).map(|(i, _)| *i).collect();
            due.retain(|(_, left)| *left > 0);
            for i in ready {
                let Some(reply) = replies[i] else { continue };
                let event = run.result(i as u32, 1, reply);
                ops[i].returned = Some((event, reply));
                if expected.is_none() && !linearizable(ops, 0, event, None) {
                    expected = Some(event);
                }
            }
        };
        let replies: Vec<Option<Reply>> = operations.iter().map(|((_, reply), ..)| *reply).collect();
        for (i, ((action, _), duration, late)) in operations.into_iter().enumerate() {
            let invoked = run.invoke(i as u32, 1, on_register(action));
            ops.push(Op { action, invoked, returned: None });
            due.push((i, duration));
            if ordered && !late {
                position += 1;
                run.order(0, position, i as u32, 1);
            }
            step(&mut run, &mut ops, &mut due, &replies);
        }
        for _ in 0..5 {
            step(&mut run, &mut ops, &mut due, &replies);
        }
        prop_assert_eq!(run.found(Name::Linearizability), expected);
    }
}
