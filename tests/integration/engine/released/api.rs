//! The signatures of the engine at 94759b9: one use of each function, field and constant with its types, which
//! `cargo-semver-checks` does not compare. Listed from rustdoc's JSON of that commit. If this file does not compile, a change
//! breaks released programs: mend the change, never this file.
#![allow(dead_code, unused_imports, deprecated, clippy::all, reason = "it only has to compile")]

use consensus_engine as engine;
use engine::checker::{Bounds, Model, ModelProperty, Order, Path, Progress, PropertyKind, Search, Steps, StopReason,
    StopWhen};
use engine::checker::adversary::{Decision, FlpAdversary, Next, ReachByMajorities};
use engine::checker::answer::{Answer};
use engine::checker::cluster::{Channels, ClusterBounds, ClusterModel, ClusterStep, Counterexample, EnabledReductions,
    Envelope, Goal, NodeEvent, Origin, Question, State};
use engine::checker::cluster::checked_properties::{CheckedProperties};
use engine::checker::cluster::enabled_step::{EnabledStep};
use engine::checker::cluster::history_events::{HistoryEvent};
use engine::checker::cluster::history_variables::{HistoryVariables};
use engine::checker::cluster::manual_run::{CounterexampleRun};
use engine::checker::cluster::node_step::{ArmedTimer, RecordedFacts, StepRequest, StepResult};
use engine::checker::cluster::pending::{PendingMessage};
use engine::checker::cluster::stages::{AfterGoals, GoalState, StageResults};
use engine::checker::cluster::trace_step::{TraceAction, TraceStep};
use engine::checker::cluster::transition_cache::{Transition, TransitionCache};
use engine::checker::cluster::used_budget::{UsedBudget};
use engine::checker::decision_rounds::{DecisionRounds};
use engine::checker::lookahead::{AdversaryReport, Lookahead, LookaheadReport, StepReport};
use engine::checker::request::{CheckRequest};
use engine::checker::two_phase::{TwoPhase};
use engine::checker::valence::{ReachableDecisions, Valence, ValenceSearch};
use engine::diagnosis::{Diagnosis};
use engine::erased::{AnyProtocol};
use engine::erased::cluster::{Cluster, Input, Member, Nodes};
use engine::erased::handlers::{Adopted, ErasedProtocol, HandlerOptions, NumberedEffect};
use engine::erased::table::{Index, Table};
use engine::evaluation::{Evaluation};
use engine::fingerprint::{Digest, Fingerprinter};
use engine::learning::{Challenge, Collection, Grade, Lesson, Reason};
use engine::learning::challenge::{Counter, Limits, Solution, Twin};
use engine::learning::class::{Submission};
use engine::learning::collection::{Group, Item};
use engine::learning::lesson::{Answers, Choice, Exercise, Feedback, LessonStep, Task};
use engine::persistent_map::{PersistentMap};
use engine::persistent_vec::{PersistentVec};
use engine::properties::{Assumption, AssumptionLedger, BrokenAssumption, Conditions, HistorySnapshot, Moment, Monitor,
    Name, NameSet, Observation, Operation, Part, PrimaryVariables, Property, Reply, Sentence, Status, Violation, Words};
use engine::properties::history::{BallotHistory, BroadcastHistory, BroadcastMessage, DecisionHistory, DeliveryHistory,
    Entry, Log, LogHistory, OtherDelivery, PrimaryHistory};
use engine::properties::linearizable::{Conflict, Function, History, Kind, Verdict, Witness};
use engine::protocol::{Chooser, ClientId, Command, Contents, Context, DeliveryEffect, Effect, Fact, Inspect,
    Interchangeable, LivenessCondition, LogEntry, Membership, Message, MessageKind, Messages, NodeId, NodePermutation,
    NodeSet, NodeSummary, Permute, Problem, Protocol, ProtocolInfo, Purpose, Quorum, Reductions, Setting, SettingKind,
    SettingValue, Setup, SnapshotRef, Stable, Symmetry, Timer, TimingModel, Value, Variable, Variant, Wait, Writes};
use engine::protocols::backoff::{Backoff};
use engine::protocols::ballot::{Ballot};
use engine::protocols::ben_or::{BenOr, Retry};
use engine::protocols::ben_or::message::{BenOrMessage};
use engine::protocols::best_effort::{AtOnce};
use engine::protocols::causal::{CausalOrder, Vector};
use engine::protocols::dissemination::{Append, Broadcast, Config, DeliveryRule, Seen, Stamp};
use engine::protocols::fifo::{FifoOrder};
use engine::protocols::floodset::{FloodSet, Round};
use engine::protocols::floodset::message::{Flood};
use engine::protocols::floodset::stable::{Begun};
use engine::protocols::links::{LinkConfig, Retransmit};
use engine::protocols::multi_paxos::{Broken, Change, MultiPaxos, MultiPaxosMessage, MultiPaxosTimer, Proposal, Slot,
    Write};
use engine::protocols::paxos::{Paxos, PaxosTimer};
use engine::protocols::paxos::message::{PaxosMessage};
use engine::protocols::raft::{Entries, Leadership, Raft, RaftMessage, RaftStable, RaftTimer, Role, Term};
use engine::protocols::sequencer::{Sequencer};
use engine::protocols::vr::{OpNumber, Transfer, ViewNumber, Vr, VrMessage, VrTimer};
use engine::protocols::zab::{Body, Election, Epoch, Following, Mode, Phase, Txn, Txns, Vote, Zab, ZabMessage, ZabStable,
    ZabTimer, Zxid};
use engine::protocols::zab::channel::{Channel, Fit, Link};
use engine::report::{AssumptionReport, Cost, EndReport, EntryReport, FaultReport, LeaderReport, MessageReport,
    NodeReport, PropertyReport, Report, StallReport, TimerReport, Totals};
use engine::scenario::{Action, Clients, Condition, Count, Disk, Intervention, Links, Names, Network, Pattern, Recording,
    Scenario, Scheduler, StateMachine, Step, Stop, Verb};
use engine::scenario::condition::{List, Lists, NodeState, Quantity, Time, Which};
use engine::scenario::library::{Shipped};
use engine::scenario::link::{Notice};
use engine::session::{Cone, Session};
use engine::simulation::{Adversary, Application, Branch, ClientOperation, Delivery, EndReason, Event, EventKind,
    InFlight, Judge, LeadershipInterval, MessageCounts, MessageRecord, MessageStatus, Milestone, MilestoneKind, Op,
    Options, Pick, Random, Timeline, Trace, Values, World};
use engine::storm::{StormResult};
use engine::swarm::{Failure, RunResult};
use serde::{Serialize};
use smallvec::{SmallVec};
use std::any::{Any};
use std::cmp::{Reverse};
use std::collections::{VecDeque};
use std::hash::{Hash};
use std::ops::{Deref, RangeInclusive};
use std::rc::{Rc};
use std::sync::{Arc};

fn f1() { let _: String = engine::catalogue::json(); }
fn f2<Z: Model>(_: &<Z as Model>::State) {  }
fn f3<Z: Model>(_: &<Z as Model>::Action) {  }
fn f4<Z: Model>(a: &Z) { let _: Vec<Z::State> = <Z as Model>::initial(a); }
fn f5<Z: Model>(a: &Z, b: &Z::State, c: &mut impl Steps<Z>) { <Z as Model>::successors(a, b, c); }
fn f6<Z: Model>(a: &Z, b: &Z::State, c: &Z::Action, d: u64) { let _: Z::State = <Z as Model>::build(a, b, c, d); }
fn f7<Z: Model>(a: &Z) { let _: Vec<ModelProperty> = <Z as Model>::properties(a); }
fn f8<Z: Model>(a: &Z, b: &Z::State) { let _: u64 = <Z as Model>::judge(a, b); }
fn f9<Z: Model>(a: &Z, b: &Z::State) { let _: u64 = <Z as Model>::fingerprint(a, b); }
fn f10<Z: Model>(a: &Z, b: &Z::State) { let _: usize = <Z as Model>::bytes(a, b); }
fn f11(x: ModelProperty) { let _: &'static str = x.name; let _: PropertyKind = x.kind; }
fn f12(a: &'static str) { let _: ModelProperty = ModelProperty::always(a); }
fn f13(a: &'static str) { let _: ModelProperty = ModelProperty::sometimes(a); }
fn f14<M: Model>(x: Path<M>) { let _: M::State = x.start; let _: Vec<(M::Action, M::State)> = x.steps; }
fn f15<M: Model>(a: &Path<M>) { let _: &M::State = <Path<M>>::end(a); }
fn f16<M: Model>(a: &Path<M>) { let _: u32 = <Path<M>>::depth(a); }
fn f18<Z: Steps<M>, M: Model>(a: &mut Z, b: M::Action, c: M::State) { <Z as Steps<M>>::step(a, b, c); }
fn f19<Z: Steps<M>, M: Model>(a: &mut Z, b: M::Action, c: M::State, d: u64) { <Z as Steps<M>>::marked(a, b, c, d); }
fn f20<Z: Steps<M>, M: Model>(a: &mut Z, b: M::Action, c: u64, d: u64, e: impl FnOnce() -> M::State) { <Z as Steps<M>>::deferred(a, b, c, d, e); }
fn f21<M: Model>(a: &M, b: &[u32]) { let _: Option<Path<M>> = engine::checker::replay::<M>(a, b); }
fn f22(x: Bounds) { let _: u32 = x.depth; let _: u64 = x.states; let _: u64 = x.bytes; }
fn f23() { let _: Bounds = Bounds::NONE; }
fn f25(a: StopReason) { let _: &'static str = StopReason::bound(a); }
fn f26(x: StopWhen) { let _: u64 = x.any; let _: u64 = x.all; }
fn f28(x: Progress) { let _: u64 = x.generated; let _: u64 = x.unique; let _: u32 = x.depth; let _: u64 = x.waiting; let _: u64 = x.bytes; }
fn f29(x: Progress) { let _: Option<StopReason> = x.ended; }
fn f30<M: Model>(a: M, b: Order, c: Bounds) { let _: Search<M> = <Search<M>>::new(a, b, c); }
fn f31<M: Model>(a: M, b: Order, c: Bounds, d: StopWhen) { let _: Search<M> = <Search<M>>::until(a, b, c, d); }
fn f32<M: Model>(a: &mut Search<M>, b: u64) { let _: Progress = <Search<M>>::run(a, b); }
fn f33<M: Model>(a: &mut Search<M>, b: usize, c: u64) where M: Send + Sync, M::State: Send, M::Action: Send { let _: Progress = <Search<M>>::run_on(a, b, c); }
fn f34<M: Model>(a: &Search<M>) { let _: Progress = <Search<M>>::progress(a); }
fn f35<M: Model>(a: &Search<M>) { let _: &[u64] = <Search<M>>::levels(a); }
fn f36<M: Model>(a: &Search<M>) { let _: &M = <Search<M>>::model(a); }
fn f37<M: Model>(a: &Search<M>) { let _: Option<usize> = <Search<M>>::broken(a); }
fn f38<M: Model>(a: &Search<M>, b: usize) { let _: bool = <Search<M>>::found(a, b); }
fn f39<M: Model>(a: &Search<M>) { let _: &[u64] = <Search<M>>::counts(a); }
fn f40<M: Model>(a: &Search<M>, b: usize) { let _: Option<&[u32]> = <Search<M>>::trail(a, b); }
fn f41<M: Model>(a: &Search<M>, b: usize) { let _: Option<Path<M>> = <Search<M>>::path(a, b); }
fn f42(x: Diagnosis) { let _: &'static str = x.cause; let _: String = x.why; let _: NodeSet = x.nodes; let _: Vec<Verb> = x.change; let _: Option<(&'static str, SettingValue)> = x.restart_with; }
fn f43(x: Diagnosis) { let _: Vec<u32> = x.release; let _: bool = x.stuck; }
fn f44(a: &Diagnosis) { let _: Option<&str> = Diagnosis::stuck_why(a); }
fn f45(a: &World) { let _: Option<Diagnosis> = engine::diagnosis::diagnose(a); }
fn f46(a: NodeSet) { let _: String = engine::diagnosis::names(a); }
fn f47<P: Inspect + Reductions>() { let _: &'static AnyProtocol = AnyProtocol::of::<P>(); }
fn f48(a: &AnyProtocol) { let _: &'static [MessageKind] = AnyProtocol::message_kinds(a); }
fn f49(a: &AnyProtocol) { let _: Vec<&'static str> = AnyProtocol::timers(a); }
fn f50(a: &AnyProtocol, b: &Setup<'_>) { let _: Result<(), String> = AnyProtocol::configure(a, b); }
fn f51(a: &AnyProtocol, b: &Setup<'_>) { let _: Result<Box<dyn Cluster>, String> = AnyProtocol::cluster(a, b); }
fn f52(a: &AnyProtocol, b: &Setup<'_>) { let _: Result<Box<dyn ErasedProtocol>, String> = AnyProtocol::handlers(a, b); }
fn f53(a: &Condition, b: &World) { let _: bool = engine::evaluation::holds(a, b); }
fn f54(a: &Condition, b: &World) { let _: Option<u32> = engine::evaluation::since(a, b); }
fn f55(a: Condition, b: &mut World) { let _: bool = engine::evaluation::run_until(a, b); }
fn f56(a: Condition, b: &World) { let _: Evaluation = Evaluation::before(a, b); }
fn f57(a: &mut Evaluation, b: &World) { let _: bool = Evaluation::holds(a, b); }
fn f58(a: u64) { let _: u64 = engine::fingerprint::scramble(a); }
fn f59(a: &impl Hash) { let _: u64 = engine::fingerprint::of(a); }
fn f60(a: &impl Hash) { let _: u64 = Digest::of(a); }
fn f61(a: &mut Digest, b: u64) { Digest::mix(a, b); }
fn f62(x: Challenge) { let _: String = x.id; let _: String = x.title; let _: String = x.mission; let _: Scenario = x.scenario; let _: Vec<&'static str> = x.allow; }
fn f63(x: Challenge) { let _: Limits = x.limits; let _: Vec<Assumption> = x.keep; let _: Option<Twin> = x.twin; let _: Option<u64> = x.apart_us; let _: Condition = x.goal; }
fn f64(x: Challenge) { let _: Solution = x.solution; let _: Vec<String> = x.rules; let _: String = x.hint; let _: String = x.after; }
fn f65(a: &str) { let _: Result<Challenge, String> = Challenge::from_json(a); }
fn f66(a: &Challenge, b: &Action) { let _: bool = Challenge::allows(a, b); }
fn f67(a: &Challenge, b: &Action, c: &[Intervention]) { let _: Option<String> = Challenge::refuses(a, b, c); }
fn f68(a: &Challenge, b: &[Intervention]) { let _: Vec<Counter> = Challenge::counters(a, b); }
fn f69(a: &Challenge) { let _: Result<Session, String> = Challenge::open(a); }
fn f70(a: &Challenge) { let _: Result<Recording, String> = Challenge::solved(a); }
fn f71(a: Recording) { let _: Result<Scenario, String> = Challenge::on_correct_protocol(a); }
fn f72(x: Collection) { let _: String = x.title; let _: Vec<Group<Lesson>> = x.lessons; let _: Vec<Group<Challenge>> = x.challenges; }
fn f73(a: &str) { let _: Result<Collection, String> = Collection::from_json(a); }
fn f74(x: Grade) { let _: bool = x.met; let _: Vec<Reason> = x.reasons; let _: usize = x.interventions; }
fn f75(x: Reason) { let _: String = x.sentence; let _: Option<u32> = x.event; }
fn f76(a: &Challenge, b: &Recording) { let _: Grade = engine::learning::grade(a, b); }
fn f77(x: Lesson) { let _: String = x.id; let _: String = x.title; let _: String = x.summary; let _: u8 = x.minutes; let _: Vec<LessonStep> = x.steps; }
fn f78(a: &str) { let _: Result<Lesson, String> = Lesson::from_json(a); }
fn f79(a: &Lesson, b: usize) { let _: Result<Option<Session>, String> = Lesson::open(a, b); }
fn f80(a: &Lesson) { let _: Result<(), String> = Lesson::check(a); }
fn f81<K: Ord + Clone, V: Clone>(a: &PersistentMap<K, V>) { let _: bool = <PersistentMap<K, V>>::is_empty(a); }
fn f82<K: Ord + Clone, V: Clone>(a: &PersistentMap<K, V>, b: &K) { let _: Option<&V> = <PersistentMap<K, V>>::get(a, b); }
fn f83<K: Ord + Clone, V: Clone>(a: &mut PersistentMap<K, V>, b: &K) { let _: Option<&mut V> = <PersistentMap<K, V>>::get_mut(a, b); }
fn f84<K: Ord + Clone, V: Clone>(a: &PersistentMap<K, V>, b: &K) { let _: bool = <PersistentMap<K, V>>::contains(a, b); }
fn f85<K: Ord + Clone, V: Clone>(a: &mut PersistentMap<K, V>, b: K, c: V) { let _: (&mut V, bool) = <PersistentMap<K, V>>::entry(a, b, c); }
fn f86<K: Ord + Clone, V: Clone>(a: &mut PersistentMap<K, V>, b: K, c: V) { let _: Option<V> = <PersistentMap<K, V>>::insert(a, b, c); }
fn f87<K: Ord + Clone, V: Clone>(a: &mut PersistentMap<K, V>, b: &K) { let _: Option<V> = <PersistentMap<K, V>>::remove(a, b); }
fn f88<K: Ord + Clone, V: Clone>(a: &PersistentMap<K, V>, b: K) { let _ = <PersistentMap<K, V>>::from(a, b); }
fn f89<K: Ord + Clone, V: Clone>(a: &PersistentMap<K, V>, b: &K) { let _: Option<(&K, &V)> = <PersistentMap<K, V>>::before(a, b); }
fn f90<K: Ord + Clone, V: Clone>(a: &PersistentMap<K, V>) { let _: usize = <PersistentMap<K, V>>::len(a); }
fn f91<K: Ord + Clone, V: Clone>(a: &PersistentMap<K, V>) { let _ = <PersistentMap<K, V>>::iter(a); }
fn f92<T>(a: &PersistentVec<T>) { let _: usize = <PersistentVec<T>>::len(a); }
fn f93<T>(a: &PersistentVec<T>) { let _: bool = <PersistentVec<T>>::is_empty(a); }
fn f94<T>(a: &PersistentVec<T>, b: usize) { let _: Option<&T> = <PersistentVec<T>>::get(a, b); }
fn f95<T>(a: &PersistentVec<T>) { let _: Option<&T> = <PersistentVec<T>>::last(a); }
fn f96<T>(a: &PersistentVec<T>) { let _ = <PersistentVec<T>>::iter(a); }
fn f97<T>(a: &PersistentVec<T>, b: usize) { let _ = <PersistentVec<T>>::from(a, b); }
fn f98<T>(a: &PersistentVec<T>, b: impl Fn(&T) -> bool) { let _: usize = <PersistentVec<T>>::partition_point(a, b); }
fn f99<T: Clone>(a: &mut PersistentVec<T>, b: T) { <PersistentVec<T>>::push(a, b); }
fn f100<T: Clone>(a: &mut PersistentVec<T>, b: usize) { let _: Option<&mut T> = <PersistentVec<T>>::get_mut(a, b); }
fn f101<T: Clone>(a: &mut PersistentVec<T>) { let _: Option<&mut T> = <PersistentVec<T>>::last_mut(a); }
fn f102<T: Clone>(a: &mut PersistentVec<T>, b: usize) { <PersistentVec<T>>::truncate(a, b); }
fn f107() { let _ = Assumption::names(); }
fn f108(a: Assumption) { let _: &'static str = Assumption::name(a); }
fn f109(a: Assumption) { let _: &'static str = Assumption::sentence(a); }
fn f110(a: Assumption) { let _: bool = Assumption::safety(a); }
fn f111(a: &mut AssumptionLedger, b: Assumption, c: u32, d: u64, e: impl FnOnce() -> String) { AssumptionLedger::broke(a, b, c, d, e); }
fn f112(a: &AssumptionLedger, b: Assumption) { let _: bool = AssumptionLedger::is_broken(a, b); }
fn f113(a: &AssumptionLedger) { let _: bool = AssumptionLedger::is_clean(a); }
fn f114(a: &AssumptionLedger) { let _: &[BrokenAssumption] = AssumptionLedger::broken(a); }
fn f115(x: BrokenAssumption) { let _: Assumption = x.assumption; let _: u64 = x.at_us; let _: u32 = x.event; let _: String = x.by; }
fn f116(a: &'static ProtocolInfo, b: usize) { let _: Monitor = Monitor::new(a, b); }
fn f117(a: &mut Monitor, b: &Moment, c: &Observation) { Monitor::observe(a, b, c); }
fn f118(a: &Monitor) { let _: HistorySnapshot = Monitor::snapshot(a); }
fn f119(a: &mut Monitor, b: &Moment, c: &Conditions<'_>) { Monitor::judge(a, b, c); }
fn f120(a: &Monitor, b: &Words<'_>) { let _ = Monitor::properties(a, b); }
fn f121(a: &Monitor) { let _: Option<&Violation> = Monitor::violated(a); }
fn f128() { let _: &[Name] = Name::ALL; }
fn f129(a: Name) { let _: &'static str = Name::text(a); }
fn f130(a: &str) { let _: Option<Name> = Name::of(a); }
fn f131(a: Name, b: Problem) { let _: bool = Name::liveness(a, b); }
fn f132(a: Name, b: Problem) { let _: &'static str = Name::source(a, b); }
fn f133(a: &[Name]) { let _: NameSet = NameSet::of(a); }
fn f134(a: &ProtocolInfo) { let _: NameSet = NameSet::promised(a); }
fn f135(a: &ProtocolInfo) { let _: NameSet = NameSet::watched(a); }
fn f136(a: NameSet, b: Name) { let _: bool = NameSet::has(a, b); }
fn f137(a: NameSet, b: NameSet) { let _: bool = NameSet::any(a, b); }
fn f138(a: NameSet, b: NameSet) { let _: NameSet = NameSet::without(a, b); }
fn f139(a: NameSet) { let _ = NameSet::iter(a); }
fn f140(a: Value) { let _: engine::properties::Action = engine::properties::Action::Write(a); }
fn f141(a: Option<Value>, b: Value) { let _: engine::properties::Action = engine::properties::Action::Cas(a, b); }
fn f142(a: Value) { let _: engine::properties::Action = engine::properties::Action::Append(a); }
fn f143() { let _: [engine::properties::Action; _] = [engine::properties::Action::Read]; }
fn f144<'a>(x: Conditions<'a>) { let _: Option<u64> = x.bound_us; let _: Option<u64> = x.good_since; let _: NodeSet = x.up; let _: NodeSet = x.connected; let _: NodeSet = x.must_deliver; }
fn f145<'a>(x: Conditions<'a>) { let _: bool = x.quiescent; let _: Option<&'a str> = x.stalled_why; let _: bool = x.promised; }
fn f146(x: Moment) { let _: u32 = x.event; let _: u64 = x.at; }
fn f147(node: NodeId, command: Command) { let _: Observation = Observation::Request { node, command }; }
fn f148(node: NodeId, position: u64, command: Command, repeat: bool) { let _: Observation = Observation::Delivered { node, position, command, repeat }; }
fn f149(node: NodeId, fact: Fact) { let _: Observation = Observation::Fact { node, fact }; }
fn f150(node: NodeId) { let _: Observation = Observation::Crashed { node }; }
fn f151(node: NodeId, disk_lost: bool) { let _: Observation = Observation::Restarted { node, disk_lost }; }
fn f152(node: NodeId, from: SnapshotRef) { let _: Observation = Observation::SnapshotInstalled { node, from }; }
fn f153(node: NodeId) { let _: Observation = Observation::Resumed { node }; }
fn f154(client: ClientId, serial: u32, operation: Operation) { let _: Observation = Observation::Invoked { client, serial, operation }; }
fn f155(client: ClientId, serial: u32, reply: Reply) { let _: Observation = Observation::Returned { client, serial, reply }; }
fn f156(client: ClientId, serial: u32) { let _: Observation = Observation::GaveUp { client, serial }; }
fn f157(x: Operation) { let _: Option<Value> = x.key; let _: engine::properties::Action = x.action; }
fn f158(a: Option<Value>) { let _: Reply = Reply::Read(a); }
fn f159(a: bool) { let _: Reply = Reply::Swapped(a); }
fn f160(a: u64) { let _: Reply = Reply::Length(a); }
fn f162(x: PrimaryVariables) { let _: Vec<(u64, u64, Command)> = x.broadcasts; let _: Vec<(u64, Vec<(u64, u64)>)> = x.delivered; let _: Vec<(u64, Vec<Entry>)> = x.first_broadcasts; }
fn f163(x: HistorySnapshot) { let _: Vec<(u64, NodeId, Option<Vec<Entry>>)> = x.leaders; let _: Vec<(Entry, u64)> = x.committed; let _: Vec<(u64, u64, NodeId, Command)> = x.proposed; let _: Vec<(u64, u64, NodeId, Command)> = x.accepted; let _: Vec<u64> = x.promised; }
fn f164(x: HistorySnapshot) { let _: PrimaryVariables = x.primaries; }
fn f165(a: &'static str) { let _: Part = Part::Text(a); }
fn f166(a: NodeId) { let _: Part = Part::Node(a); }
fn f167(a: NodeSet) { let _: Part = Part::Nodes(a); }
fn f168(a: ClientId) { let _: Part = Part::Client(a); }
fn f169(a: Command) { let _: Part = Part::Command(a); }
fn f170(a: Option<Value>) { let _: Part = Part::Value(a); }
fn f171(a: &'static str, b: u64) { let _: Part = Part::Epoch(a, b); }
fn f172(a: &'static str, b: u64) { let _: Part = Part::Number(a, b); }
fn f173(a: u64) { let _: Part = Part::Time(a); }
fn f174(a: &'static str, b: &[Part]) { let _: Sentence = Sentence::new(a, b); }
fn f175(a: &Sentence, b: &Sentence) { let _: Sentence = Sentence::then(a, b); }
fn f176(a: &Sentence, b: &Words<'_>) { let _: String = Sentence::render(a, b); }
fn f177<'a>(x: Words<'a>) { let _: &'a dyn Fn(Value) -> String = x.value; let _: &'a dyn Fn(u64) -> String = x.epoch; let _: &'a dyn Fn(ClientId) -> String = x.client; }
fn f178<'a>(a: &'a dyn Fn(Value) -> String) { let _: Words<'a> = <Words<'a>>::plain(a); }
fn f179(x: Property) { let _: &'static str = x.name; let _: &'static str = x.source; let _: bool = x.liveness; let _: Status = x.status; }
fn f180(event: u32, why: String) { let _: Status = Status::Violated { event, why }; }
fn f181(why: String) { let _: Status = Status::Pending { why }; }
fn f182(why: String) { let _: Status = Status::Stalled { why }; }
fn f183(counterexample: Option<(u32, String)>) { let _: Status = Status::NotPromised { counterexample }; }
fn f185(x: Violation) { let _: &'static str = x.name; let _: Moment = x.moment; let _: Sentence = x.why; }
fn f186(epoch: u64) { let _: Fact = Fact::Leads { epoch }; }
fn f187(epoch: u64) { let _: Fact = Fact::Epoch { epoch }; }
fn f188(epoch: u64, candidate: NodeId) { let _: Fact = Fact::Votes { epoch, candidate }; }
fn f189(position: u64, epoch: u64, command: Command) { let _: Fact = Fact::Appends { position, epoch, command }; }
fn f190(from: u64) { let _: Fact = Fact::Truncates { from }; }
fn f191(position: u64) { let _: Fact = Fact::Compacts { position }; }
fn f192(position: u64) { let _: Fact = Fact::Commits { position }; }
fn f193(position: u64, members: NodeSet) { let _: Fact = Fact::Members { position, members }; }
fn f194(position: u64, ballot: u64, command: Command) { let _: Fact = Fact::Proposes { position, ballot, command }; }
fn f195(position: u64, ballot: u64, command: Command) { let _: Fact = Fact::Accepts { position, ballot, command }; }
fn f196(position: u64, ballot: u64, command: Command) { let _: Fact = Fact::Learns { position, ballot, command }; }
fn f198(a: &Fact) { let _: bool = Fact::is_about_leader(a); }
fn f199(to: NodeId, slot: u32, kind: u8) { let _: Effect = Effect::Send { to, slot, kind }; }
fn f200(timer: u8, min: u64, max: u64) { let _: Effect = Effect::SetTimer { timer, min, max }; }
fn f201(a: u8) { let _: Effect = Effect::CancelTimer(a); }
fn f202(position: u64, command: Command) { let _: Effect = Effect::Deliver { position, command }; }
fn f203(position: u64, command: Command) { let _: Effect = Effect::DeliverUnchecked { position, command }; }
fn f204(command: Command, to: Option<NodeId>) { let _: Effect = Effect::Redirect { command, to }; }
fn f205(a: Command) { let _: Effect = Effect::Reply(a); }
fn f206(a: Command) { let _: Effect = Effect::Answer(a); }
fn f207(a: u64) { let _: Effect = Effect::TakeSnapshot(a); }
fn f208(a: SnapshotRef) { let _: Effect = Effect::InstallSnapshot(a); }
fn f209(a: Fact) { let _: Effect = Effect::Observe(a); }
fn f211<Z: Chooser>(a: &mut Z, b: u32) { let _: u32 = <Z as Chooser>::choose(a, b); }
fn f212<'a, P: Protocol>(a: &'a mut Vec<Effect>, b: &'a mut Messages<P>, c: &'a mut Writes<P>, d: &'a mut dyn Chooser, e: u64) { let _: Context<'a, P> = <Context<'a, P>>::new(a, b, c, d, e); }
fn f213<'a, P: Protocol>(a: &mut Context<'a, P>, b: <P::Stable as Stable>::Write) { <Context<'a, P>>::persist(a, b); }
fn f214<'a, P: Protocol>(a: &mut Context<'a, P>, b: NodeId, c: P::Message) { <Context<'a, P>>::send(a, b, c); }
fn f215<'a, P: Protocol>(a: &mut Context<'a, P>, b: P::Timer, c: u64, d: u64) { <Context<'a, P>>::set_timer(a, b, c, d); }
fn f216<'a, P: Protocol>(a: &mut Context<'a, P>, b: P::Timer) { <Context<'a, P>>::cancel_timer(a, b); }
fn f217<'a, P: Protocol>(a: &mut Context<'a, P>, b: u64, c: Command) { <Context<'a, P>>::deliver(a, b, c); }
fn f218<'a, P: Protocol>(a: &mut Context<'a, P>, b: u64, c: Command) { <Context<'a, P>>::deliver_unchecked(a, b, c); }
fn f219<'a, P: Protocol>(a: &mut Context<'a, P>, b: Command, c: Option<NodeId>) { <Context<'a, P>>::redirect(a, b, c); }
fn f220<'a, P: Protocol>(a: &mut Context<'a, P>, b: Command) { <Context<'a, P>>::reply(a, b); }
fn f221<'a, P: Protocol>(a: &mut Context<'a, P>, b: Command) { <Context<'a, P>>::answer(a, b); }
fn f222<'a, P: Protocol>(a: &mut Context<'a, P>, b: NodeId, c: u64) { let _: SnapshotRef = <Context<'a, P>>::take_snapshot(a, b, c); }
fn f223<'a, P: Protocol>(a: &mut Context<'a, P>, b: SnapshotRef) { <Context<'a, P>>::install_snapshot(a, b); }
fn f224<'a, P: Protocol>(a: &mut Context<'a, P>, b: Fact) { <Context<'a, P>>::observe(a, b); }
fn f225<'a, P: Protocol>(a: &mut Context<'a, P>, b: u32) { let _: u32 = <Context<'a, P>>::choose(a, b); }
fn f226<'a, P: Protocol>(a: &Context<'a, P>) { let _: u64 = <Context<'a, P>>::local_now(a); }
fn f227<Z: Stable>(_: &<Z as Stable>::Write) {  }
fn f228<Z: Stable>(a: &mut Z, b: &Z::Write) { <Z as Stable>::apply(a, b); }
fn f229<Z: Stable>() { let _: Z = <Z as Stable>::lost(); }
fn f230<Z: Message>() { let _: &'static [MessageKind] = <Z as Message>::KINDS; }
fn f231<Z: Message>(a: &Z) { let _: u8 = <Z as Message>::kind(a); }
fn f232<Z: Message>(a: &Z, b: &dyn Fn(Value) -> String) { let _: Vec<(&'static str, String)> = <Z as Message>::fields(a, b); }
fn f233<Z: Message>(a: &Z) { let _: Contents = <Z as Message>::contents(a); }
fn f234<Z: Message>(a: &Z) { let _: bool = <Z as Message>::positive(a); }
fn f235(x: MessageKind) { let _: &'static str = x.name; let _: &'static str = x.short; let _: bool = x.reply; let _: bool = x.heartbeat; }
fn f236(a: &'static str, b: &'static str) { let _: MessageKind = MessageKind::new(a, b); }
fn f237(a: MessageKind) { let _: MessageKind = MessageKind::reply(a); }
fn f238(a: MessageKind) { let _: MessageKind = MessageKind::heartbeat(a); }
fn f239<Z: Timer>() { let _: &'static [(Z, &'static str)] = <Z as Timer>::ALL; }
fn f240<Z: Timer>(a: Z) { let _: u8 = <Z as Timer>::index(a); }
fn f241<Z: Protocol>(_: &<Z as Protocol>::Config) {  }
fn f242<Z: Protocol>(_: &<Z as Protocol>::Message) {  }
fn f243<Z: Protocol>(_: &<Z as Protocol>::Timer) {  }
fn f244<Z: Protocol>(_: &<Z as Protocol>::Stable) {  }
fn f245<Z: Protocol>() { let _: &'static ProtocolInfo = <Z as Protocol>::INFO; }
fn f246<Z: Protocol>(a: &Setup<'_>) { let _: Result<Z::Config, String> = <Z as Protocol>::configure(a); }
fn f247<Z: Protocol>(a: &Z::Config, b: NodeId, c: &Z::Stable, d: &mut Context<'_, Z>) { let _: Z = <Z as Protocol>::start(a, b, c, d); }
fn f248<Z: Protocol>(a: &mut Z, b: &Z::Config, c: NodeId, d: Z::Message, e: &mut Context<'_, Z>) { <Z as Protocol>::on_message(a, b, c, d, e); }
fn f249<Z: Protocol>(a: &mut Z, b: &Z::Config, c: Z::Timer, d: &mut Context<'_, Z>) { <Z as Protocol>::on_timer(a, b, c, d); }
fn f250<Z: Protocol>(a: &mut Z, b: &Z::Config, c: Command, d: &mut Context<'_, Z>) { <Z as Protocol>::on_request(a, b, c, d); }
fn f251<Z: Protocol>(a: &mut Z, b: &Z::Config, c: Command, d: &mut Context<'_, Z>) { <Z as Protocol>::on_read(a, b, c, d); }
fn f254(x: Contents) { let _: Purpose = x.purpose; let _: u64 = x.epoch; let _: Vec<(u64, Command)> = x.commands; let _: u64 = x.stored; let _: u64 = x.confirmed; }
fn f255(a: Purpose) { let _: Contents = Contents::new(a); }
fn f256(a: Contents, b: impl Into<u64>) { let _: Contents = Contents::epoch(a, b); }
fn f257(a: Contents, b: impl IntoIterator<Item = (u64, Command)>) { let _: Contents = Contents::commands(a, b); }
fn f258(a: Contents, b: impl Into<u64>) { let _: Contents = Contents::stored(a, b); }
fn f259(a: Contents, b: impl Into<u64>) { let _: Contents = Contents::confirmed(a, b); }
fn f260(x: Setting) { let _: &'static str = x.name; let _: SettingKind = x.kind; let _: &'static str = x.about; let _: bool = x.partial_cuts; }
fn f261(a: &'static str, b: bool) { let _: Setting = Setting::flag(a, b); }
fn f262(a: &'static str, b: u64, c: RangeInclusive<u64>) { let _: Setting = Setting::integer(a, b, c); }
fn f263(a: &'static str, b: (u64, u64), c: RangeInclusive<u64>) { let _: Setting = Setting::timeout(a, b, c); }
fn f264(a: Setting, b: &'static str) { let _: Setting = Setting::about(a, b); }
fn f265(a: Setting) { let _: Setting = Setting::for_partial_cuts(a); }
fn f266(a: &Setting) { let _: SettingValue = Setting::default_value(a); }
fn f267(default: bool) { let _: SettingKind = SettingKind::Flag { default }; }
fn f268(default: u64, min: u64, max: u64) { let _: SettingKind = SettingKind::Integer { default, min, max }; }
fn f269(default: (u64, u64), min: u64, max: u64) { let _: SettingKind = SettingKind::Timeout { default, min, max }; }
fn f270(a: bool) { let _: SettingValue = SettingValue::Flag(a); }
fn f271(a: u64) { let _: SettingValue = SettingValue::Integer(a); }
fn f272(a: u64, b: u64) { let _: SettingValue = SettingValue::Range(a, b); }
fn f273(a: SettingValue) { let _: serde_json::Value = SettingValue::to_json(a); }
fn f274<'a>(x: Setup<'a>) { let _: usize = x.nodes; let _: &'a str = x.variant; let _: &'a [(&'static str, SettingValue)] = x.given; let _: &'static [Setting] = x.declared; let _: Option<u64> = x.delta; }
fn f275(a: &Setup<'_>, b: &str) { let _: bool = <Setup<'_>>::flag(a, b); }
fn f276(a: &Setup<'_>, b: &str) { let _: u64 = <Setup<'_>>::integer(a, b); }
fn f277(a: &Setup<'_>, b: &str) { let _: u64 = <Setup<'_>>::us(a, b); }
fn f278(a: &Setup<'_>, b: &str) { let _: (u64, u64) = <Setup<'_>>::timeout_us(a, b); }
fn f279(a: &Setup<'_>, b: &str, c: &str, d: &str) { let _: Result<u64, String> = <Setup<'_>>::shorter_us(a, b, c, d); }
fn f280<B: Copy>(a: &Setup<'_>, b: &[Variant<B>]) { let _: Result<Option<B>, String> = <Setup<'_>>::broken::<B>(a, b); }
fn f282(a: &'static str) { let _: LivenessCondition = LivenessCondition::Setting(a); }
fn f284(a: LivenessCondition) { let _: bool = LivenessCondition::majority(a); }
fn f286<Broken>(x: Variant<Broken>) { let _: Broken = x.broken; let _: &'static str = x.id; let _: &'static str = x.code; let _: &'static str = x.title; let _: &'static str = x.rule; }
fn f287<Broken>(x: Variant<Broken>) { let _: &'static str = x.source; let _: &'static str = x.breaks; }
fn f288<B: Copy, const N: usize>(a: &[Variant<B>; N]) { let _: [Variant; N] = engine::protocol::descriptions::<B, N>(a); }
fn f289(x: ProtocolInfo) { let _: &'static str = x.id; let _: &'static str = x.title; let _: &'static str = x.about; let _: Problem = x.problem; let _: TimingModel = x.timing; }
fn f290(x: ProtocolInfo) { let _: &'static [&'static str] = x.values; let _: LivenessCondition = x.liveness_condition; let _: Option<&'static str> = x.epoch_word; let _: &'static str = x.position_word; let _: Option<&'static str> = x.leader_word; }
fn f291(x: ProtocolInfo) { let _: bool = x.fifo_channels; let _: &'static [&'static str] = x.promises; let _: &'static [Variant] = x.variants; let _: &'static [Setting] = x.settings; let _: bool = x.restarts; }
fn f292(x: ProtocolInfo) { let _: (u64, u64) = x.liveness_bound; }
fn f293(a: &ProtocolInfo) { let _: &'static str = ProtocolInfo::epoch_word(a); }
fn f294(a: &ProtocolInfo) { let _: &'static str = ProtocolInfo::leader_word(a); }
fn f295(a: &ProtocolInfo, b: &[(&'static str, SettingValue)]) { let _: Option<NodeId> = ProtocolInfo::needed_node(a, b); }
fn f296(a: &ProtocolInfo, b: &str) { let _: bool = ProtocolInfo::takes(a, b); }
fn f297(a: &ProtocolInfo, b: usize, c: &[(&'static str, SettingValue)]) { let _: Option<usize> = ProtocolInfo::faults(a, b, c); }
fn f298<Z: Inspect>(a: &Z, b: &Z::Config) { let _: NodeSummary = <Z as Inspect>::summary(a, b); }
fn f299<Z: Inspect>(a: &Z, b: u64) { let _: Option<LogEntry> = <Z as Inspect>::log_entry(a, b); }
fn f300<Z: Inspect>(a: &Z, b: &dyn Fn(Value) -> String) { let _: Vec<Variable> = <Z as Inspect>::variables(a, b); }
fn f301<Z: Inspect>(a: &Z, b: &Z::Config) { let _: Vec<Wait> = <Z as Inspect>::waits(a, b); }
fn f302<Z: Inspect>(a: &Z, b: &Z::Config, c: u64) { let _: Option<Quorum> = <Z as Inspect>::holders(a, b, c); }
fn f303<Z: Inspect>(a: &Z, b: &Z::Message) { let _: Contents = <Z as Inspect>::contents_of(a, b); }
fn f304<Z: Inspect>(a: &Z) { let _: bool = <Z as Inspect>::recovering(a); }
fn f305(x: NodeSummary) { let _: &'static str = x.role; let _: bool = x.leads; let _: u64 = x.epoch; let _: u64 = x.first; let _: u64 = x.last; }
fn f306(x: NodeSummary) { let _: u64 = x.committed; let _: Option<NodeId> = x.leader; }
fn f307(x: LogEntry) { let _: u64 = x.epoch; let _: Command = x.command; }
fn f308(x: Variable) { let _: &'static str = x.name; let _: String = x.value; let _: bool = x.durable; }
fn f309(x: Quorum) { let _: NodeSet = x.have; let _: usize = x.need; let _: bool = x.suffices; }
fn f310(what: &'static str, epoch: u64, have: NodeSet, need: usize) { let _: Wait = Wait::Quorum { what, epoch, have, need }; }
fn f311(what: &'static str, node: NodeId) { let _: Wait = Wait::Node { what, node }; }
fn f312(from: NodeId, number: u64) { let _: Wait = Wait::Gap { from, number }; }
fn f313(position: u64) { let _: Wait = Wait::Slot { position }; }
fn f314<Z: Reductions>(a: Z::Message) { let _: Option<Z::Message> = <Z as Reductions>::without_learning(a); }
fn f315<Z: Reductions>(a: &Z::Config) { let _: bool = <Z as Reductions>::learning_is_passive(a); }
fn f316<Z: Reductions>(a: &mut Z, b: &Z::Config) { <Z as Reductions>::canonicalize(a, b); }
fn f317<Z: Reductions>(a: &Z::Config, b: &Z::Message) { let _: DeliveryEffect = <Z as Reductions>::delivery_effect(a, b); }
fn f318<Z: Reductions>(a: &Z, b: &Z::Config, c: NodeId, d: &Z::Message) { let _: bool = <Z as Reductions>::is_obsolete(a, b, c, d); }
fn f319<Z: Reductions>(a: &Z::Config, b: &Z::Message, c: &Z::Message) { let _: bool = <Z as Reductions>::supersedes(a, b, c); }
fn f320<Z: Reductions>(a: &Z::Config) { let _: Option<Symmetry<Z>> = <Z as Reductions>::symmetry(a); }
fn f322<Z: Permute>(a: &mut Z, b: &NodePermutation) { <Z as Permute>::permute(a, b); }
fn f324<P: Protocol>(x: Symmetry<P>) { let _: Interchangeable = x.nodes; let _: fn(&mut P, &NodePermutation) = x.state; let _: fn(&mut P::Stable, &NodePermutation) = x.disk; let _: fn(&mut P::Message, &NodePermutation) = x.message; }
fn f325<P: Protocol + Permute>(a: Interchangeable) where P::Stable: Permute, P::Message: Permute { let _: Symmetry<P> = <Symmetry<P>>::new(a); }
fn f326(x: NodePermutation) { let _: Vec<NodeId> = x.0; }
fn f327(a: &NodePermutation, b: NodeId) { let _: NodeId = NodePermutation::node(a, b); }
fn f328(a: &NodePermutation, b: NodeSet) { let _: NodeSet = NodePermutation::set(a, b); }
fn f329<T: Clone>(a: &NodePermutation, b: &mut [T]) { NodePermutation::list::<T>(a, b); }
fn f330(x: NodeId) { let _: u8 = x.0; }
fn f331(a: NodeId) { let _: usize = NodeId::index(a); }
fn f332(a: usize) { let _ = NodeId::all(a); }
fn f333() { let _: &usize = &engine::protocol::MAX_NODES; }
fn f334(x: NodeSet) { let _: u32 = x.0; }
fn f335(a: &mut NodeSet, b: NodeId) { let _: bool = NodeSet::insert(a, b); }
fn f336(a: &mut NodeSet, b: NodeId) { NodeSet::remove(a, b); }
fn f337(a: NodeSet, b: NodeId) { let _: bool = NodeSet::contains(a, b); }
fn f338(a: NodeSet) { let _: usize = NodeSet::len(a); }
fn f339(a: NodeSet) { let _: bool = NodeSet::is_empty(a); }
fn f340(a: NodeSet) { let _ = NodeSet::iter(a); }
fn f341(a: usize) { let _: usize = engine::protocol::majority(a); }
fn f342<T: Copy + Default + Ord>(a: impl Iterator<Item = T>) { let _: T = engine::protocol::reached_by_majority::<T>(a); }
fn f343(x: Value) { let _: u32 = x.0; }
fn f344(a: Value) { let _: Option<Membership> = Value::membership(a); }
fn f345(a: NodeId) { let _: Membership = Membership::Add(a); }
fn f346(a: NodeId) { let _: Membership = Membership::Remove(a); }
fn f347(a: Membership, b: NodeSet) { let _: NodeSet = Membership::applied_to(a, b); }
fn f348(x: ClientId) { let _: u32 = x.0; }
fn f349(x: Command) { let _: ClientId = x.client; let _: u32 = x.serial; let _: Value = x.value; }
fn f350() { let _: Command = Command::NOOP; }
fn f351(a: &Command) { let _: bool = Command::is_noop(a); }
fn f352(x: SnapshotRef) { let _: NodeId = x.taken_by; let _: u64 = x.position; }
fn f353(x: Cost) { let _: u64 = x.commands; let _: u64 = x.sent; let _: u64 = x.messages; let _: Option<u64> = x.delays; }
fn f354(a: &World, b: usize) { let _: Option<Cost> = Cost::of(a, b); }
fn f355(a: &World, b: &Event) { let _: String = engine::report::describe(a, b); }
fn f356(a: &World, b: NodeId, c: MilestoneKind) { let _: String = engine::report::describe_milestone(a, b, c); }
fn f357(a: &World) { let _: String = engine::report::history(a); }
fn f358(x: FaultReport) { let _: u32 = x.event; let _: u64 = x.at_ms; let _: String = x.what; }
fn f359(x: MessageReport) { let _: u32 = x.id; let _: &'static str = x.kind; let _: u8 = x.from; let _: u8 = x.to; let _: u64 = x.sent_ms; }
fn f360(x: MessageReport) { let _: Option<u64> = x.arrives_ms; }
fn f361(x: TimerReport) { let _: &'static str = x.timer; let _: Option<u64> = x.at_ms; }
fn f362(x: Report) { let _: String = x.scenario; let _: &'static str = x.protocol; let _: &'static str = x.variant; let _: serde_json::Map<String, serde_json::Value> = x.settings; let _: u32 = x.engine; }
fn f363(x: Report) { let _: EndReport = x.ended; let _: u32 = x.events; let _: serde_json::Value = x.interventions; let _: Vec<FaultReport> = x.faults; let _: Vec<NodeReport> = x.nodes; }
fn f364(x: Report) { let _: Vec<LeaderReport> = x.leaders; let _: Vec<(&'static str, MessageCounts)> = x.messages; let _: Vec<MessageReport> = x.in_flight; let _: Totals = x.totals; let _: Vec<PropertyReport> = x.properties; }
fn f365(x: Report) { let _: Vec<AssumptionReport> = x.assumptions; let _: Option<StallReport> = x.stalled; let _: String = x.trace_hash; }
fn f366(a: &Report) { let _: String = Report::brief_json(a); }
fn f367(a: &World) { let _: Report = Report::of(a); }
fn f368(a: &Report) { let _: bool = Report::violated(a); }
fn f369(a: &Report, b: &str) { let _: MessageCounts = Report::messages(a, b); }
fn f370(a: &Report) { let _: String = Report::json(a); }
fn f371(x: Totals) { let _: usize = x.interventions; let _: usize = x.faults; let _: usize = x.leaders; let _: usize = x.in_flight; }
fn f372(x: EndReport) { let _: u64 = x.at_ms; let _: &'static str = x.because; }
fn f373(x: NodeReport) { let _: u8 = x.id; let _: bool = x.up; let _: &'static str = x.role; let _: u64 = x.epoch; let _: u64 = x.committed; }
fn f374(x: NodeReport) { let _: Vec<TimerReport> = x.timers; let _: serde_json::Map<String, serde_json::Value> = x.variables; let _: u64 = x.applied; let _: Vec<String> = x.delivered; let _: Vec<EntryReport> = x.log; }
fn f375(x: NodeReport) { let _: String = x.state; }
fn f376(x: EntryReport) { let _: u64 = x.position; let _: u64 = x.epoch; let _: String = x.value; let _: bool = x.committed; }
fn f377(x: LeaderReport) { let _: u8 = x.node; let _: u64 = x.epoch; let _: u64 = x.from_ms; let _: Option<u64> = x.to_ms; }
fn f378(x: PropertyReport) { let _: &'static str = x.name; let _: &'static str = x.status; let _: Option<u32> = x.event; let _: Option<String> = x.why; }
fn f379(x: AssumptionReport) { let _: &'static str = x.broken; let _: u64 = x.at_ms; let _: String = x.by; }
fn f380(x: StallReport) { let _: &'static str = x.cause; let _: String = x.why; let _: Vec<u8> = x.nodes; }
fn f381(a: Status) { let _: (&'static str, Option<u32>, Option<String>) = engine::report::words(a); }
fn f382(a: Vec<Condition>) { let _: Condition = Condition::All(a); }
fn f383(a: Vec<Condition>) { let _: Condition = Condition::Any(a); }
fn f384(a: Box<Condition>) { let _: Condition = Condition::Not(a); }
fn f385(time: Time, condition: Box<Condition>, from_us: u64, to_us: Option<u64>) { let _: Condition = Condition::Over { time, condition, from_us, to_us }; }
fn f386(node: Which, epoch: Option<u64>) { let _: Condition = Condition::Leader { node, epoch }; }
fn f387(node: Which, state: NodeState) { let _: Condition = Condition::Node { node, state }; }
fn f388(node: Which, list: List, value: String, position: Option<u64>) { let _: Condition = Condition::Has { node, list, value, position }; }
fn f389(a: Lists) { let _: Condition = Condition::Lists(a); }
fn f390(name: Name, status: &'static str) { let _: Condition = Condition::Property { name, status }; }
fn f391(whole: bool) { let _: Condition = Condition::Network { whole }; }
fn f392(a: Option<String>) { let _: Condition = Condition::Stalled(a); }
fn f393(a: Option<Assumption>) { let _: Condition = Condition::Broken(a); }
fn f394(a: String) { let _: Condition = Condition::Possible(a); }
fn f395(of: Quantity, least: u64, most: u64) { let _: Condition = Condition::Number { of, least, most }; }
fn f396(a: &str, b: u8) { let _: Result<Condition, String> = Condition::from_json(a, b); }
fn f397(a: &Condition) { let _: serde_json::Value = Condition::to_value(a); }
fn f398(a: &Condition) { let _: bool = Condition::looks_back(a); }
fn f399(a: &Condition) { let _: String = Condition::in_words(a); }
fn f400() { let _: Clients = engine::scenario::default_clients(); }
fn f401(a: &ProtocolInfo) { let _: engine::scenario::Model = engine::scenario::default_model(a); }
fn f402(a: engine::scenario::Model) { let _: Network = engine::scenario::default_network(a); }
fn f403(a: &'static AnyProtocol, b: engine::scenario::Model, c: u8, d: u64) { let _: Scenario = engine::scenario::default_scenario(a, b, c, d); }
fn f404(x: Clients) { let _: u16 = x.count; let _: u32 = x.operations; let _: StateMachine = x.state_machine; let _: u64 = x.think_us; let _: u64 = x.timeout_us; }
fn f405(x: Clients) { let _: bool = x.partitioned; let _: bool = x.asks_all; }
fn f406(a: u32) { let _: Count = Count::Number(a); }
fn f408(x: Disk) { let _: u64 = x.min_us; let _: u64 = x.max_us; }
fn f409() { let _: &NodeId = &engine::scenario::FOLLOWER; }
fn f410() { let _: &NodeId = &engine::scenario::LEADER; }
fn f412() { let _: [engine::scenario::Model; _] = [engine::scenario::Model::Synchronous, engine::scenario::Model::PartiallySynchronous, engine::scenario::Model::Asynchronous]; }
fn f413(x: Network) { let _: engine::scenario::Model = x.model; let _: u64 = x.min_us; let _: u64 = x.delta_us; let _: u64 = x.gst_us; let _: u32 = x.drift_ppm; }
fn f414(x: Network) { let _: u32 = x.loss_ppm; let _: u32 = x.duplication_ppm; let _: Scheduler = x.scheduler; let _: Links = x.links; }
fn f415(a: u64, b: Scheduler) { let _: Network = Network::asynchronous(a, b); }
fn f416(x: Pattern) { let _: Option<NodeId> = x.from; let _: Option<NodeId> = x.to; let _: Option<u8> = x.kind; let _: u32 = x.skip; }
fn f417(x: Scenario) { let _: String = x.title; let _: String = x.watch; let _: &'static AnyProtocol = x.protocol; let _: &'static str = x.variant; let _: u8 = x.nodes; }
fn f418(x: Scenario) { let _: u64 = x.seed; let _: Vec<(&'static str, SettingValue)> = x.settings; let _: Network = x.network; let _: Disk = x.disk; let _: Option<Clients> = x.clients; }
fn f419(x: Scenario) { let _: Vec<Step> = x.script; let _: Option<u64> = x.opens_at_us; let _: Stop = x.stop; }
fn f420(a: &Scenario) { let _: Setup<'_> = Scenario::setup(a); }
fn f421(a: impl AsRef<[u8]>) { let _: Result<Scenario, String> = Scenario::from_json(a); }
fn f422(a: &Scenario) { let _: String = Scenario::to_json(a); }
fn f423(a: &Scenario) { let _: serde_json::Value = Scenario::to_value(a); }
fn f424(a: &Scenario) { let _: Result<Scenario, String> = Scenario::checked(a); }
fn f427(x: Step) { let _: Option<u64> = x.at_us; let _: Verb = x.verb; let _: bool = x.optional; }
fn f428(x: Stop) { let _: Option<u64> = x.at_us; let _: Option<u64> = x.events; let _: bool = x.quiescent; }
fn f429(a: &Stop) { let _: u64 = Stop::max_events(a); }
fn f430(node: NodeId, value: String) { let _: Verb = Verb::Propose { node, value }; }
fn f431(node: NodeId, value: String) { let _: Verb = Verb::ProposeOnce { node, value }; }
fn f432(node: NodeId) { let _: Verb = Verb::Crash { node }; }
fn f433(node: NodeId, disk_lost: bool) { let _: Verb = Verb::Restart { node, disk_lost }; }
fn f434(node: NodeId) { let _: Verb = Verb::Pause { node }; }
fn f435(node: NodeId) { let _: Verb = Verb::Resume { node }; }
fn f436(groups: Vec<NodeSet>) { let _: Verb = Verb::Partition { groups }; }
fn f437(from: NodeId, to: NodeId) { let _: Verb = Verb::Cut { from, to }; }
fn f438(from: NodeId, to: NodeId) { let _: Verb = Verb::Join { from, to }; }
fn f439(pattern: Pattern, count: Count) { let _: Verb = Verb::Drop { pattern, count }; }
fn f440(pattern: Pattern, count: Count) { let _: Verb = Verb::Duplicate { pattern, count }; }
fn f441(pattern: Pattern, count: Count, by_us: u64) { let _: Verb = Verb::Delay { pattern, count, by_us }; }
fn f442(node: NodeId, by_us: u64) { let _: Verb = Verb::Slow { node, by_us }; }
fn f443(from: NodeId, to: NodeId, by_us: u64) { let _: Verb = Verb::SlowLink { from, to, by_us }; }
fn f444(node: NodeId, by_us: i64, ppm: i32) { let _: Verb = Verb::Skew { node, by_us, ppm }; }
fn f445(pattern: Pattern, count: Count) { let _: Verb = Verb::Deliver { pattern, count }; }
fn f446(node: NodeId, timer: u8) { let _: Verb = Verb::Fire { node, timer }; }
fn f447(condition: Condition) { let _: Verb = Verb::Expect { condition }; }
fn f449(a: &Verb) { let _: bool = Verb::changes_links(a); }
fn f450<E>(a: &Verb, b: impl Fn(NodeId) -> Result<NodeId, E>) { let _: Result<Verb, E> = Verb::map_nodes::<E>(a, b); }
fn f451(x: Names) { let _: Vec<&'static str> = x.kinds; let _: Vec<&'static str> = x.timers; }
fn f452(a: &AnyProtocol) { let _: Names = Names::of(a); }
fn f453(a: Verb) { let _: Action = Action::Step(a); }
fn f454(id: u32) { let _: Action = Action::DeliverMessage { id }; }
fn f455(id: u32) { let _: Action = Action::HoldMessage { id }; }
fn f456(id: u32) { let _: Action = Action::ReleaseMessage { id }; }
fn f457(id: u32, by_us: u64) { let _: Action = Action::DelayMessage { id, by_us }; }
fn f458(id: u32) { let _: Action = Action::DuplicateMessage { id }; }
fn f459(id: u32) { let _: Action = Action::DropMessage { id }; }
fn f460(seed: u32) { let _: Action = Action::TakeOver { seed }; }
fn f461() { let _: &u32 = &engine::scenario::ENGINE; }
fn f462(x: Intervention) { let _: u64 = x.event; let _: Action = x.action; }
fn f463(a: &Intervention) { let _: bool = Intervention::changes_links(a); }
fn f464(x: Recording) { let _: Scenario = x.scenario; let _: Vec<Intervention> = x.interventions; let _: Option<u64> = x.cursor; let _: Option<u64> = x.left_at_us; let _: u32 = x.engine; }
fn f465(a: Scenario) { let _: Recording = Recording::new(a); }
fn f466(a: &[Intervention], b: &Names) { let _: serde_json::Value = engine::scenario::interventions_to_json(a, b); }
fn f467(a: Recording) { let _: Result<Scenario, String> = Session::as_scenario(a); }
fn f468(a: Scenario) { let _: Result<Session, String> = Session::new(a); }
fn f469(a: Recording) { let _: Result<Session, String> = Session::open(a); }
fn f470(a: Recording) { let _: Result<World, String> = Session::start(a); }
fn f471(a: Scenario, b: Vec<Intervention>, c: Options) { let _: Result<Session, String> = Session::with(a, b, c); }
fn f472(a: &Session) { let _: &Scenario = Session::scenario(a); }
fn f473(a: &Session) { let _: &World = Session::world(a); }
fn f474(a: &Session) { let _: &World = Session::head(a); }
fn f475(a: &Session) { let _: bool = Session::at_head(a); }
fn f476(a: &mut Session) { let _: Option<u64> = Session::next_at(a); }
fn f477(a: &mut Session) { let _: bool = Session::step(a); }
fn f478(a: &mut Session) { let _: bool = Session::back(a); }
fn f479(a: &mut Session, b: u32) { Session::seek(a, b); }
fn f480(a: &mut Session, b: u64) { Session::seek_time(a, b); }
fn f481(a: &mut Session, b: u64, c: u32) { let _: bool = Session::play(a, b, c); }
fn f482(a: &mut Session, b: u64) { Session::advance(a, b); }
fn f483(a: &mut Session) { Session::rest(a); }
fn f484(a: &mut Session) { Session::start_nodes(a); }
fn f485(a: &mut Session) { Session::run(a); }
fn f486(a: &mut Session, b: u32) { let _: bool = Session::next_milestone(a, b); }
fn f487(a: &mut Session) { let _: bool = Session::previous_milestone(a); }
fn f488(a: &mut Session, b: u32, c: impl Fn(&World) -> bool) { let _: bool = Session::step_until(a, b, c); }
fn f489(a: &mut Session, b: Condition) { let _: bool = Session::run_until(a, b); }
fn f490(a: &mut Session, b: Action) { let _: bool = Session::act(a, b); }
fn f491(a: &mut Session, b: Verb) { let _: bool = Session::perform(a, b); }
fn f492(a: &Session) { let _: &[Intervention] = Session::interventions(a); }
fn f493(a: &mut Session, b: u64) { Session::prolong(a, b); }
fn f494(a: &mut Session) { let _: bool = Session::undo(a); }
fn f495(a: &Session) { let _: &[Branch] = Session::branches(a); }
fn f496(a: &Session) { let _: usize = Session::branch(a); }
fn f497(a: &mut Session, b: usize) { Session::switch(a, b); }
fn f498(a: &Session) { let _: Recording = Session::recording(a); }
fn f499(a: &Session) { let _: Option<Diagnosis> = Session::diagnosis(a); }
fn f500(a: &Session) { let _: Vec<Property> = Session::properties(a); }
fn f501(a: &Session) { let _: Report = Session::report(a); }
fn f502(a: &Session, b: u32) { let _: Option<String> = Session::line(a, b); }
fn f503(a: &Session, b: u32) { let _: World = Session::at(a, b); }
fn f504(a: &Session, b: u32) { let _: Option<Vec<u32>> = Session::past(a, b); }
fn f505(a: &Session, b: u32) { let _: Option<Cone> = Session::cone(a, b); }
fn f506(a: &Session, b: &mut Cone) { Session::grow(a, b); }
fn f507(a: &Session, b: NodeId) { let _: Vec<Option<u32>> = Session::known(a, b); }
fn f508(a: &Cone) { let _: u32 = Cone::event(a); }
fn f509(a: &Cone, b: u32) { let _: bool = Cone::past(a, b); }
fn f510(a: &Cone, b: u32) { let _: bool = Cone::future(a, b); }
fn f511(x: Application) { let _: PersistentVec<Delivery> = x.delivered; let _: u64 = x.applied; let _: u64 = x.position; }
fn f512(a: StateMachine) { let _: Application = Application::new(a); }
fn f513(a: &mut Application, b: u32, c: u64, d: Command, e: bool, f: &Values) { let _: (Reply, bool) = Application::deliver(a, b, c, d, e, f); }
fn f514(a: &Application, b: Command) { let _: Option<Reply> = Application::replied(a, b); }
fn f515(a: &Application, b: Command, c: &Values) { let _: Reply = Application::read(a, b, c); }
fn f516(a: &Application, b: Command) { let _: bool = Application::knows(a, b); }
fn f517(a: &Application) { let _ = Application::values(a); }
fn f518(a: &Application, b: &Values) { let _: String = Application::state(a, b); }
fn f519(x: Delivery) { let _: u32 = x.event; let _: u64 = x.position; let _: Command = x.command; let _: bool = x.applied; }
fn f520() { let _: &u32 = &engine::simulation::FIRST_ONE_SHOT; }
fn f521(x: ClientOperation) { let _: Command = x.command; let _: (u64, u32) = x.invoked; let _: Option<(u64, u32, Reply)> = x.answered; }
fn f522(a: &engine::simulation::Clients) { let _: StateMachine = engine::simulation::Clients::machine(a); }
fn f523(a: &engine::simulation::Clients) { let _: &PersistentVec<ClientOperation> = engine::simulation::Clients::history(a); }
fn f524(a: &engine::simulation::Clients) { let _: bool = engine::simulation::Clients::all_answered(a); }
fn f525(a: &engine::simulation::Clients) { let _: NodeSet = engine::simulation::Clients::asked(a); }
fn f526(a: &engine::simulation::Clients) { let _: usize = engine::simulation::Clients::outstanding(a); }
fn f527(x: InFlight) { let _: u32 = x.id; let _: NodeId = x.from; let _: NodeId = x.to; let _: u8 = x.kind; let _: bool = x.live; }
fn f528(x: InFlight) { let _: bool = x.held; let _: u64 = x.sent_at; let _: u64 = x.arrives_at; let _: u32 = x.sent; let _: u64 = x.seq; }
fn f529(a: Network, b: u64, c: bool) { let _: engine::simulation::Network = engine::simulation::Network::new(a, b, c); }
fn f530(a: &engine::simulation::Network) { let _: &Network = engine::simulation::Network::config(a); }
fn f531(a: &engine::simulation::Network) { let _: bool = engine::simulation::Network::manual(a); }
fn f532(a: &engine::simulation::Network) { let _: bool = engine::simulation::Network::in_order(a); }
fn f533(a: &mut engine::simulation::Network) { engine::simulation::Network::take_over(a); }
fn f534(a: &engine::simulation::Network) { let _: bool = engine::simulation::Network::adversarial(a); }
fn f535(a: &engine::simulation::Network, b: NodeId, c: NodeId) { let _: bool = engine::simulation::Network::blocked(a, b, c); }
fn f536(a: &engine::simulation::Network, b: NodeId, c: NodeSet) { let _: NodeSet = engine::simulation::Network::neighbors(a, b, c); }
fn f537(a: &mut engine::simulation::Network, b: &[NodeSet], c: usize) { engine::simulation::Network::partition(a, b, c); }
fn f538(a: &mut engine::simulation::Network) { engine::simulation::Network::heal(a); }
fn f539(a: &mut engine::simulation::Network, b: NodeId, c: NodeId, d: bool) { engine::simulation::Network::set_cut(a, b, c, d); }
fn f540(a: &mut engine::simulation::Network, b: NodeId, c: u64) { engine::simulation::Network::set_slow(a, b, c); }
fn f541(a: &mut engine::simulation::Network, b: NodeId, c: NodeId, d: u64) { engine::simulation::Network::set_slow_link(a, b, c, d); }
fn f542(a: &engine::simulation::Network) { let _: &[(NodeId, NodeId, u64)] = engine::simulation::Network::slow_links(a); }
fn f543(a: &engine::simulation::Network, b: NodeId, c: NodeId) { let _: u64 = engine::simulation::Network::slowness(a, b, c); }
fn f544(a: &engine::simulation::Network) { let _: bool = engine::simulation::Network::whole(a); }
fn f545(a: &mut engine::simulation::Network, b: u64, c: NodeId, d: NodeId) { let _: u64 = engine::simulation::Network::arrival(a, b, c, d); }
fn f546(a: &mut engine::simulation::Network, b: NodeId, c: NodeId, d: u32) { let _: bool = engine::simulation::Network::overtakes(a, b, c, d); }
fn f547(a: u64, b: u64) { let _: Random = Random::stream(a, b); }
fn f548(a: &mut Random) { let _: u64 = Random::word(a); }
fn f549(a: &mut Random, b: u64) { let _: u64 = Random::below(a, b); }
fn f550(a: &mut Random, b: u64, c: u64) { let _: u64 = Random::within(a, b, c); }
fn f551(a: &mut Random, b: u32) { let _: bool = Random::chance(a, b); }
fn f552(a: &mut Random, b: u32) { let _: u64 = Random::doubling(a, b); }
fn f553(x: Branch) { let _: Option<(usize, u32)> = x.parent; }
fn f554(a: &Branch) { let _: u32 = Branch::events(a); }
fn f555(a: &Branch) { let _: &World = Branch::head(a); }
fn f556(a: &Branch) { let _: &[Intervention] = Branch::interventions(a); }
fn f557(a: Arc<Scenario>, b: Vec<Intervention>, c: Options, d: Option<Rc<dyn Adversary>>, e: Option<Judge>) { let _: Result<Timeline, String> = Timeline::new(a, b, c, d, e); }
fn f558(a: &Timeline) { let _: &[Branch] = Timeline::branches(a); }
fn f559(a: &Timeline) { let _: usize = Timeline::current(a); }
fn f560(a: &Timeline) { let _: &World = Timeline::world(a); }
fn f561(a: &Timeline) { let _: &World = Timeline::head(a); }
fn f562(a: &Timeline, b: u32) { let _: World = Timeline::at(a, b); }
fn f563(a: &mut Timeline) { let _: Option<u64> = Timeline::next_at(a); }
fn f564(a: &mut Timeline) { let _: bool = Timeline::step(a); }
fn f565(a: &mut Timeline, b: u32) { Timeline::seek(a, b); }
fn f566(a: &mut Timeline, b: u64) { Timeline::seek_time(a, b); }
fn f567(a: &mut Timeline, b: Action) { let _: bool = Timeline::act(a, b); }
fn f568(a: &mut Timeline, b: u64) { Timeline::prolong(a, b); }
fn f569(a: &mut Timeline, b: usize) { Timeline::switch(a, b); }
fn f570(a: &mut Timeline) { let _: bool = Timeline::undo(a); }
fn f571(x: Event) { let _: u64 = x.at; let _: u32 = x.cause; let _: u32 = x.data; let _: EventKind = x.kind; let _: NodeId = x.node; }
fn f572(x: Event) { let _: NodeId = x.peer; let _: u8 = x.aux; }
fn f578(a: EventKind) { let _: bool = EventKind::local(a); }
fn f579(x: MessageRecord) { let _: u32 = x.sent; let _: u32 = x.ended; let _: NodeId = x.from; let _: NodeId = x.to; let _: u8 = x.kind; }
fn f580(x: MessageRecord) { let _: MessageStatus = x.status; let _: bool = x.positive; }
fn f581() { let _: u32 = MessageRecord::IN_FLIGHT; }
fn f583(x: Milestone) { let _: u32 = x.event; let _: NodeId = x.node; let _: MilestoneKind = x.kind; }
fn f584(epoch: u64) { let _: MilestoneKind = MilestoneKind::Elected { epoch }; }
fn f585(position: u64) { let _: MilestoneKind = MilestoneKind::Delivered { position }; }
fn f586(property: &'static str) { let _: MilestoneKind = MilestoneKind::Violated { property }; }
fn f588(x: Trace) { let _: PersistentVec<Event> = x.events; let _: PersistentVec<MessageRecord> = x.messages; let _: PersistentVec<Milestone> = x.milestones; let _: PersistentVec<(u32, String)> = x.details; }
fn f589(a: &mut Trace, b: Event) { Trace::record(a, b); }
fn f590(a: &mut Trace, b: MessageRecord, c: u64) { Trace::send(a, b, c); }
fn f591(a: &mut Trace, b: u32, c: u32, d: MessageStatus) { Trace::end(a, b, c, d); }
fn f592(a: &mut Trace, b: NodeId, c: u64, d: u32) { Trace::delivered(a, b, c, d); }
fn f593(a: &Trace) { let _: u64 = Trace::hash(a); }
fn f594(a: String) { let _: EndReason = EndReason::Refused(a); }
fn f595(a: String) { let _: EndReason = EndReason::Unmet(a); }
fn f597(a: &EndReason) { let _: &'static str = EndReason::word(a); }
fn f598(x: LeadershipInterval) { let _: NodeId = x.node; let _: u64 = x.epoch; let _: u64 = x.from; let _: Option<u64> = x.to; }
fn f599(x: MessageCounts) { let _: u64 = x.sent; let _: u64 = x.delivered; let _: u64 = x.dropped; }
fn f600(x: Options) { let _: bool = x.trace; let _: bool = x.properties; }
fn f601(a: Arc<str>) { let _: Op = Op::Text(a); }
fn f602(client: u32, serial: u32) { let _: Op = Op::Numbered { client, serial }; }
fn f603(a: Option<Value>) { let _: Op = Op::Read(a); }
fn f604(a: Option<Value>, b: Value) { let _: Op = Op::Write(a, b); }
fn f605(a: Option<Value>, b: Value, c: Value) { let _: Op = Op::Cas(a, b, c); }
fn f606(a: &mut Values, b: Op) { let _: Value = Values::add(a, b); }
fn f607(a: &mut Values, b: &str) { let _: Value = Values::text(a, b); }
fn f608(a: &mut Values, b: &str, c: StateMachine, d: usize) { let _: Value = Values::parse(a, b, c, d); }
fn f609(a: &Values, b: Value) { let _: bool = Values::reads(a, b); }
fn f610(a: &Values, b: Value) { let _: Option<&Op> = Values::op(a, b); }
fn f611(a: &Values, b: Value, c: StateMachine) { let _: Operation = Values::operation(a, b, c); }
fn f612(a: &Values, b: Value) { let _: String = Values::show(a, b); }
fn f613(a: u32) { let _: String = engine::simulation::letters(a); }
fn f614<Z: Adversary>(a: &Z, b: &World) { let _: Vec<Pick> = <Z as Adversary>::plan(a, b); }
fn f615(a: u32) { let _: Pick = Pick::Deliver(a); }
fn f616(a: NodeId, b: u8) { let _: Pick = Pick::Fire(a, b); }
fn f617(a: &mut World, b: Rc<dyn Adversary>) { World::consult(a, b); }
fn f618(a: &World) { let _: Option<Rc<dyn Adversary>> = World::adversary(a); }
fn f619(a: &mut World, b: Judge) { World::judge_with(a, b); }
fn f620(a: &World) { let _: Result<World, String> = World::at_start(a); }
fn f621(a: Arc<Scenario>, b: Arc<Vec<Intervention>>, c: Options) { let _: Result<World, String> = World::new(a, b, c); }
fn f622(a: u64) { let _: Random = World::choices(a); }
fn f623(a: &World) { let _: bool = World::can_progress(a); }
fn f624(a: &World) { let _: NodeSet = World::must_deliver(a); }
fn f625(a: &World) { let _: Option<NodeId> = World::needed_node(a); }
fn f626(a: &World, b: NodeSet) { let _: NodeSet = World::largest_neighborhood(a, b); }
fn f627(a: &World, b: NodeSet) { let _: NodeSet = World::largest_group(a, b); }
fn f628(a: &World) { let _: &[Intervention] = World::interventions(a); }
fn f629(a: &World, b: Option<&str>) { let _: Vec<Property> = World::properties(a, b); }
fn f630(a: &World) { let _: Option<usize> = World::faults(a); }
fn f631(a: &World) { let _: &Arc<Scenario> = World::scenario(a); }
fn f632(a: &World) { let _: u32 = World::events(a); }
fn f633(a: &World) { let _: u64 = World::now(a); }
fn f634(a: &World) { let _: Option<&EndReason> = World::ended(a); }
fn f635(a: &World) { let _: &dyn Cluster = World::cluster(a); }
fn f636(a: &World) { let _: &Trace = World::trace(a); }
fn f637(a: &World) { let _: &Values = World::values(a); }
fn f638(a: &World) { let _: &engine::simulation::Network = World::network(a); }
fn f639(a: &World) { let _: &Monitor = World::monitor(a); }
fn f640(a: &World) { let _: &AssumptionLedger = World::ledger(a); }
fn f641(a: &World) { let _: &PersistentVec<LeadershipInterval> = World::leaderships(a); }
fn f642(a: &World, b: NodeId) { let _: Option<&LeadershipInterval> = World::leadership(a, b); }
fn f643(a: &World) { let _: &[MessageCounts] = World::message_counts(a); }
fn f644(a: &World, b: NodeId) { let _: &Application = World::application(a, b); }
fn f645(a: &World) { let _: &engine::simulation::Clients = World::clients(a); }
fn f646(a: &World) { let _: NodeSet = World::up(a); }
fn f647(a: &World, b: NodeId) { let _: bool = World::started(a, b); }
fn f648(a: &World) { let _: NodeSet = World::recovered(a); }
fn f649(a: &World) { let _: NodeSet = World::members(a); }
fn f650(a: &World, b: NodeId) { let _: bool = World::paused(a, b); }
fn f651(a: &World) { let _ = World::in_flight(a); }
fn f652(a: &World, b: impl Fn(&InFlight) -> bool) { let _ = World::oldest_first(a, b); }
fn f653(a: &World, b: u32) { let _: Contents = World::message_contents(a, b); }
fn f654(a: &World, b: NodeId) { let _ = World::timers(a, b); }
fn f655(a: &World, b: NodeId) { let _ = World::outbox(a, b); }
fn f656(a: &World) { let _: usize = World::next_step(a); }
fn f657(a: &World, b: NodeId) { let _: bool = World::writing(a, b); }
fn f658(a: &World) { let _: bool = World::only_manual_steps_left(a); }
fn f659(a: &World) { let _: u64 = World::stable_since(a); }
fn f660(a: &World) { let _: u64 = World::progress_at(a); }
fn f661(a: &World) { let _: u64 = World::epochs_without_delivery(a); }
fn f662(a: &World) { let _: u64 = World::frontier(a); }
fn f663(a: &World, b: NodeId, c: NodeState) { let _: Result<NodeId, &'static str> = World::node_named(a, b, c); }
fn f664(a: &mut World) { let _: bool = World::step(a); }
fn f665(a: &mut World) { let _: Option<u64> = World::next_at(a); }
fn f666(a: &World) { let _: bool = World::scripted(a); }
fn f667(x: StormResult) { let _: &'static AnyProtocol = x.protocol; let _: Option<Cost> = x.cost; let _: u64 = x.leader_changes; let _: Option<u64> = x.recovery_us; let _: Option<&'static str> = x.violated; }
fn f668(a: &World) { let _: StormResult = StormResult::of(a); }
fn f669() { let _ = engine::storm::protocols(); }
fn f670(a: &Scenario, b: &'static AnyProtocol) { let _: Result<Scenario, String> = engine::storm::on_protocol(a, b); }
fn f671(a: Recording) { let _: Result<Scenario, String> = engine::storm::with_faults(a); }
fn f672(a: &World) { let _: u64 = engine::storm::standstill(a); }
fn f673(a: &Scenario, b: &'static AnyProtocol) { let _: Result<Session, String> = engine::storm::run(a, b); }
fn f674(a: &World) { let _: Vec<(NodeId, u64)> = engine::storm::leader_crashes(a); }
fn f675(a: &[StormResult]) { let _: String = engine::storm::table(a); }
fn f676(a: &'static AnyProtocol, b: &'static str, c: u64) { let _: Scenario = engine::swarm::generate(a, b, c); }
fn f677(a: &Scenario, b: &str) { let _: Scenario = engine::swarm::minimize(a, b); }
fn f678(x: Failure) { let _: String = x.property; let _: Option<u32> = x.event; let _: String = x.why; }
fn f679(x: RunResult) { let _: u32 = x.events; let _: Option<Failure> = x.failure; }
fn f680(a: &Scenario) { let _: Result<RunResult, String> = engine::swarm::judge(a); }
fn f681(from: NodeId, to: NodeId, digest: u64) { let _: Next = Next::Deliver { from, to, digest }; }
fn f682(a: NodeId, b: u8) { let _: Next = Next::Fire(a, b); }
fn f683(a: &Scenario, b: &World) { let _: Option<ReachByMajorities> = ReachByMajorities::of(a, b); }
fn f684(a: &mut ReachByMajorities) { let _: Vec<Decision> = ReachByMajorities::now(a); }
fn f685(a: &mut ReachByMajorities, b: impl Fn(Command) -> bool) { let _: bool = ReachByMajorities::reaches(a, b); }
fn f686(a: &mut ReachByMajorities, b: Next) { let _: Vec<Decision> = ReachByMajorities::after(a, b); }
fn f687(a: &Scenario) { let _: FlpAdversary = FlpAdversary::new(a); }
fn f688(x: Answer) { let _: Scenario = x.scenario; let _: Option<u32> = x.from; let _: Vec<String> = x.proposals; let _: Question = x.question; let _: Progress = x.progress; }
fn f689(x: Answer) { let _: bool = x.epochs_left_out; let _: usize = x.commands_left_out; let _: Vec<&'static str> = x.judged; let _: Vec<(&'static str, u64)> = x.seen; let _: Vec<&'static str> = x.reductions; }
fn f690(x: Answer) { let _: Vec<&'static str> = x.heuristics; let _: Option<Counterexample> = x.counterexample; }
fn f691(a: &Answer) { let _: bool = Answer::violated(a); }
fn f692(a: &Answer) { let _: String = Answer::verdict(a); }
fn f693(a: &Answer, b: &TraceStep) { let _: String = Answer::words(a, b); }
fn f694(a: &Answer) { let _: String = Answer::text(a); }
fn f695(a: &Answer) { let _: String = Answer::json(a); }
fn f696(a: &Scenario, b: &Question, c: Order, d: Bounds, e: usize) { let _: Result<Answer, String> = engine::checker::answer::ask(a, b, c, d, e); }
fn f697(a: Origin<'_>, b: &Question, c: Order, d: Bounds, e: usize) { let _: Result<Answer, String> = engine::checker::answer::ask_from(a, b, c, d, e); }
fn f698(a: Origin<'_>, b: &Question, c: &Search<ClusterModel>) { let _: Answer = engine::checker::answer::answer(a, b, c); }
fn f700(x: ClusterBounds) { let _: u8 = x.crashes; let _: Option<NodeSet> = x.crashes_at; let _: u8 = x.lost_disks; let _: bool = x.restarts; let _: u8 = x.timeouts; }
fn f701(x: ClusterBounds) { let _: [Option<u8>; 8] = x.timeouts_of; let _: Vec<(u8, NodeId, u8)> = x.timeouts_at; let _: bool = x.clients_stay; let _: u8 = x.retries; let _: u8 = x.commands; }
fn f702(x: ClusterBounds) { let _: Option<u64> = x.epochs; let _: Vec<Goal> = x.goals; }
fn f703(a: &ClusterBounds, b: u8, c: Option<NodeId>) { let _: u8 = ClusterBounds::of_timer(a, b, c); }
fn f704(a: ClusterBounds) { let _: ClusterBounds = ClusterBounds::counted(a); }
fn f705(a: &ClusterBounds, b: NodeId) { let _: bool = ClusterBounds::crashes_at(a, b); }
fn f706(a: &ClusterBounds, b: NodeId) { let _: bool = ClusterBounds::fires_at(a, b); }
fn f707(a: &ClusterBounds, b: NodeId, c: NodeId) { let _: bool = ClusterBounds::alike(a, b, c); }
fn f708(x: EnabledReductions) { let _: bool = x.set; let _: bool = x.own_messages; let _: bool = x.fused_restarts; let _: bool = x.idle_timeouts; let _: bool = x.learners; }
fn f709(x: EnabledReductions) { let _: bool = x.silent_crashes; let _: bool = x.timer_order; let _: bool = x.symmetry; let _: bool = x.latest; let _: bool = x.normal; }
fn f710(a: TransitionCache, b: Vec<State>) { let _: ClusterModel = ClusterModel::new(a, b); }
fn f711(a: &ClusterModel) { let _: &TransitionCache = &ClusterModel::cache(a); }
fn f712(a: &ClusterModel, b: &State, c: ClusterStep) { let _: Option<(State, u64)> = ClusterModel::apply(a, b, c); }
fn f713(a: &ClusterModel, b: &State) { let _: Vec<(ClusterStep, State, u64)> = ClusterModel::steps(a, b); }
fn f714(a: &ClusterModel, b: ClusterStep) { let _: bool = ClusterModel::serves_learning_only(a, b); }
fn f715(a: &ClusterModel) { let _: &[State] = ClusterModel::starts(a); }
fn f716(a: &ClusterModel, b: &State) { let _: u64 = ClusterModel::marks(a, b); }
fn f717(a: &ClusterModel, b: &State, c: &[ClusterStep], d: u64) { let _: Option<usize> = ClusterModel::walk(a, b, c, d); }
fn f718(a: &ClusterModel, b: &State, c: &[ClusterStep], d: &dyn Fn(Value) -> String) { let _: Vec<TraceStep> = ClusterModel::trace(a, b, c, d); }
fn f719(a: &ClusterModel, b: Origin<'_>, c: &Question, d: usize, e: &[ClusterStep]) { let _: Counterexample = ClusterModel::counterexample(a, b, c, d, e); }
fn f720(a: &ClusterModel, b: &[Goal], c: usize, d: Bounds) { let _: StageResults = ClusterModel::stages(a, b, c, d); }
fn f721(a: Origin<'_>, b: &Question) { let _: Result<ClusterModel, String> = ClusterModel::of(a, b); }
fn f722(a: &Scenario, b: &Question) { let _: Result<ClusterModel, String> = ClusterModel::of_scenario(a, b); }
fn f723(a: &World, b: &Question) { let _: Result<ClusterModel, String> = ClusterModel::of_world(a, b); }
fn f724(a: &ClusterModel, b: &State, c: ClusterStep, d: &dyn Fn(Value) -> String) { let _: TraceStep = ClusterModel::describe(a, b, c, d); }
fn f725(a: &ClusterModel, b: &State, c: &TraceStep) { let _: Option<(ClusterStep, State, u64)> = ClusterModel::follow(a, b, c); }
fn f726(x: ClusterStep) { let _: NodeId = x.node; let _: NodeEvent = x.event; let _: u16 = x.transition; }
fn f727(x: Counterexample) { let _: &'static str = x.property; let _: Vec<TraceStep> = x.trace; let _: Result<CounterexampleRun, String> = x.run; }
fn f728(x: Envelope) { let _: NodeId = x.from; let _: NodeId = x.to; let _: u32 = x.message; }
fn f729(a: u32) { let _: NodeEvent = NodeEvent::Deliver(a); }
fn f730(a: u8) { let _: NodeEvent = NodeEvent::Fire(a); }
fn f731(a: u8) { let _: NodeEvent = NodeEvent::Ask(a); }
fn f733(x: Goal) { let _: Vec<engine::checker::cluster::goal::Condition> = x.conditions; }
fn f734(a: &str, b: u8) { let _: Result<Goal, String> = Goal::parse(a, b); }
fn f735(a: &Goal) { let _: &str = Goal::text(a); }
fn f736(a: &Goal, b: NodeId) { let _: bool = Goal::names(a, b); }
fn f737<'a>(a: &'a Scenario) { let _: Origin<'a> = Origin::Start(a); }
fn f738<'a>(a: &'a World) { let _: Origin<'a> = Origin::Run(a); }
fn f739<'a>(a: Origin<'a>) { let _: &'a Scenario = <Origin<'a>>::scenario(a); }
fn f740<'a>(a: Origin<'a>) { let _ = <Origin<'a>>::proposals(a); }
fn f741<'a>(a: Origin<'a>) { let _: Values = <Origin<'a>>::values(a); }
fn f742(x: Question) { let _: ClusterBounds = x.bounds; let _: EnabledReductions = x.reductions; let _: Vec<Name> = x.only; }
fn f743(x: State) { let _: u64 = x.print; let _: SmallVec<[u32; 5]> = x.members; let _: u32 = x.history; let _: UsedBudget = x.used; let _: engine::checker::cluster::state::InFlight = x.in_flight; }
fn f744(a: SmallVec<[u32; 5]>, b: u32) { let _: State = State::new(a, b); }
fn f745(a: &State, b: &TransitionCache) { let _: Vec<u64> = State::prints(a, b); }
fn f746(a: &State, b: &TransitionCache, c: &mut [u64]) { State::summed_prints(a, b, c); }
fn f747(a: &Scenario, b: Scheduler, c: u32) { let _: DecisionRounds = DecisionRounds::new(a, b, c); }
fn f748(a: &mut DecisionRounds) { let _: Result<bool, String> = DecisionRounds::toss(a); }
fn f749(a: &DecisionRounds) { let _: u32 = DecisionRounds::done(a); }
fn f750(a: &DecisionRounds) { let _: (&[u32], u32) = DecisionRounds::counts(a); }
fn f751(a: &World, b: &Question) { let _: Result<Lookahead, String> = Lookahead::new(a, b); }
fn f752(a: &mut Lookahead, b: u64) { let _: bool = Lookahead::run(a, b); }
fn f753(a: &Lookahead) { let _: LookaheadReport = Lookahead::report(a); }
fn f754(x: LookaheadReport) { let _: String = x.kind; let _: String = x.word; let _: String = x.says; let _: Vec<StepReport> = x.steps; let _: Option<AdversaryReport> = x.adversary; }
fn f755(x: StepReport) { let _: Vec<u32> = x.messages; let _: String = x.step; let _: String = x.kind; let _: String = x.makes; }
fn f756(x: AdversaryReport) { let _: String = x.survived; let _: Option<String> = x.picks; let _: Vec<String> = x.avoids; }
fn f757<A: Clone>(a: &[A], b: impl FnMut(&[A]) -> Option<usize>) { let _: Vec<A> = engine::checker::minimize::minimize::<A>(a, b); }
fn f758(x: CheckRequest) { let _: Question = x.question; let _: Order = x.order; let _: Bounds = x.bounds; }
fn f759(a: &str, b: &Scenario) { let _: Result<CheckRequest, String> = CheckRequest::from_json(a, b); }
fn f760(a: &mut ClusterBounds, b: &str, c: u8, d: &Scenario) { let _: Result<(), String> = engine::checker::request::bound_timer(a, b, c, d); }
fn f761<'a>(a: &'a mut EnabledReductions, b: &str) { let _: Option<&'a mut bool> = engine::checker::request::named(a, b); }
fn f762() { let _: &u32 = &engine::checker::two_phase::MOST; }
fn f763(a: u32) { let _: TwoPhase = TwoPhase::new(a); }
fn f764(a: u32) { let _: TwoPhase = TwoPhase::hasty(a); }
fn f765(a: u8) { let _: engine::checker::two_phase::Action = engine::checker::two_phase::Action::TmRcvPrepared(a); }
fn f766(a: u8) { let _: engine::checker::two_phase::Action = engine::checker::two_phase::Action::RmPrepare(a); }
fn f767(a: u8) { let _: engine::checker::two_phase::Action = engine::checker::two_phase::Action::RmChooseToAbort(a); }
fn f768(a: u8) { let _: engine::checker::two_phase::Action = engine::checker::two_phase::Action::RmRcvCommitMsg(a); }
fn f769(a: u8) { let _: engine::checker::two_phase::Action = engine::checker::two_phase::Action::RmRcvAbortMsg(a); }
fn f770() { let _: [engine::checker::two_phase::Action; _] = [engine::checker::two_phase::Action::TmCommit, engine::checker::two_phase::Action::TmAbort]; }
fn f771() { let _: &usize = &engine::checker::two_phase::CONSISTENT; }
fn f772() { let _: &usize = &engine::checker::two_phase::ALL_COMMIT; }
fn f773() { let _: &usize = &engine::checker::two_phase::ALL_ABORT; }
fn f774(x: ReachableDecisions) { let _: Vec<Value> = x.reached; let _: bool = x.settled; let _: u64 = x.states; let _: u32 = x.depth; }
fn f775(a: &ReachableDecisions) { let _: Valence = ReachableDecisions::valence(a); }
fn f776(a: Value) { let _: Valence = Valence::Univalent(a); }
fn f778(a: Valence) { let _: &'static str = Valence::word(a); }
fn f779(a: &ClusterModel, b: &State) { let _: usize = engine::checker::valence::place(a, b); }
fn f780<S: Deref<Target = ClusterModel>>(a: S, b: &State, c: usize, d: Vec<Value>, e: u64) { let _: ValenceSearch<S> = <ValenceSearch<S>>::new(a, b, c, d, e); }
fn f781<S: Deref<Target = ClusterModel>>(a: ValenceSearch<S>) { let _: ValenceSearch<S> = <ValenceSearch<S>>::for_one(a); }
fn f782<S: Deref<Target = ClusterModel>>(a: &mut ValenceSearch<S>, b: u64) { let _: Option<ReachableDecisions> = <ValenceSearch<S>>::run(a, b); }
fn f783(a: &ClusterModel, b: &State, c: u64) { let _: ReachableDecisions = engine::checker::valence::of(a, b, c); }
fn f784(from: NodeId, slot: u32) { let _: Input = Input::Message { from, slot }; }
fn f785(a: u8) { let _: Input = Input::Timer(a); }
fn f786(a: Command) { let _: Input = Input::Request(a); }
fn f787(a: Command) { let _: Input = Input::Read(a); }
fn f789<Z: Cluster>(a: &mut Z, b: NodeId, c: Input, d: u64, e: &mut dyn Chooser, f: &mut Vec<Effect>) { <Z as Cluster>::run(a, b, c, d, e, f); }
fn f790<Z: Cluster>(a: &mut Z, b: NodeId) { <Z as Cluster>::written(a, b); }
fn f791<Z: Cluster>(a: &mut Z, b: NodeId) { <Z as Cluster>::crash(a, b); }
fn f792<Z: Cluster>(a: &mut Z, b: NodeId) { <Z as Cluster>::wipe(a, b); }
fn f793<Z: Cluster>(a: &mut Z, b: u32) { let _: u32 = <Z as Cluster>::duplicate(a, b); }
fn f794<Z: Cluster>(a: &mut Z, b: u32) { <Z as Cluster>::discard(a, b); }
fn f795<Z: Cluster>(a: &Z, b: u32) { let _: u64 = <Z as Cluster>::digest(a, b); }
fn f796<Z: Cluster>(a: &Z, b: u32, c: &dyn Fn(Value) -> String) { let _: Vec<(&'static str, String)> = <Z as Cluster>::message_fields(a, b, c); }
fn f797<Z: Cluster>(a: &Z, b: NodeId, c: u32) { let _: Contents = <Z as Cluster>::message_contents(a, b, c); }
fn f798<Z: Cluster>(a: &Z, b: u32) { let _: bool = <Z as Cluster>::positive(a, b); }
fn f799<Z: Cluster>(a: &Z, b: NodeId) { let _: Option<NodeSummary> = <Z as Cluster>::summary(a, b); }
fn f800<Z: Cluster>(a: &Z, b: NodeId, c: u64) { let _: Option<LogEntry> = <Z as Cluster>::log_entry(a, b, c); }
fn f801<Z: Cluster>(a: &Z, b: NodeId, c: u64) { let _: Vec<LogEntry> = <Z as Cluster>::on_disk(a, b, c); }
fn f802<Z: Cluster>(a: &Z, b: NodeId, c: &dyn Fn(Value) -> String) { let _: Vec<Variable> = <Z as Cluster>::variables(a, b, c); }
fn f803<Z: Cluster>(a: &Z, b: NodeId) { let _: Vec<Wait> = <Z as Cluster>::waits(a, b); }
fn f804<Z: Cluster>(a: &Z, b: NodeId, c: u64) { let _: Option<Quorum> = <Z as Cluster>::holders(a, b, c); }
fn f805<Z: Cluster>(a: &Z, b: NodeId) { let _: bool = <Z as Cluster>::recovering(a, b); }
fn f806<Z: Cluster>(a: &Z) { let _: Box<dyn Cluster> = <Z as Cluster>::boxed(a); }
fn f807<Z: Cluster>(a: &Z) { let _: &dyn Any = <Z as Cluster>::any(a); }
fn f808<P: Inspect>(x: Member<P>) { let _: Option<P> = x.state; let _: P::Stable = x.disk; let _: Writes<P> = x.writes; }
fn f809<P: Inspect>(x: Nodes<P>) { let _: Vec<Member<P>> = x.members; }
fn f810<P: Inspect>(a: &Nodes<P>, b: u32) { let _: &P::Message = <Nodes<P>>::message(a, b); }
fn f811<P: Inspect>(a: &Setup<'_>) { let _: Result<Box<dyn Cluster>, String> = engine::erased::cluster::build::<P>(a); }
fn f812(from: NodeId, message: u32) { let _: engine::erased::handlers::Input = engine::erased::handlers::Input::Message { from, message }; }
fn f813(a: u8) { let _: engine::erased::handlers::Input = engine::erased::handlers::Input::Timer(a); }
fn f814(a: Command) { let _: engine::erased::handlers::Input = engine::erased::handlers::Input::Request(a); }
fn f815() { let _: [engine::erased::handlers::Input; _] = [engine::erased::handlers::Input::Start]; }
fn f816(a: u32) { let _: NumberedEffect = NumberedEffect::Persist(a); }
fn f817(to: NodeId, message: u32) { let _: NumberedEffect = NumberedEffect::Send { to, message }; }
fn f818(a: Effect) { let _: NumberedEffect = NumberedEffect::Other(a); }
fn f819(x: HandlerOptions) { let _: bool = x.omit_learning; let _: bool = x.canonicalize; let _: bool = x.send_shortcuts; }
fn f820<Z: ErasedProtocol>(a: &Z) { let _: &'static ProtocolInfo = <Z as ErasedProtocol>::info(a); }
fn f821<Z: ErasedProtocol>(a: &mut Z, b: HandlerOptions, c: NodeId, d: u32, e: u32, f: engine::erased::handlers::Input, g: &mut dyn Chooser, h: &mut Vec<NumberedEffect>) { let _: u32 = <Z as ErasedProtocol>::handle(a, b, c, d, e, f, g, h); }
fn f822<Z: ErasedProtocol>(a: &mut Z) { let _: u32 = <Z as ErasedProtocol>::empty_disk(a); }
fn f823<Z: ErasedProtocol>(a: &mut Z) { let _: u32 = <Z as ErasedProtocol>::lost_disk(a); }
fn f824<Z: ErasedProtocol>(a: &Z, b: u32, c: Option<&NodePermutation>) { let _: u64 = <Z as ErasedProtocol>::state_print(a, b, c); }
fn f825<Z: ErasedProtocol>(a: &Z, b: u32, c: Option<&NodePermutation>) { let _: u64 = <Z as ErasedProtocol>::disk_print(a, b, c); }
fn f826<Z: ErasedProtocol>(a: &Z, b: u32, c: Option<&NodePermutation>) { let _: u64 = <Z as ErasedProtocol>::message_print(a, b, c); }
fn f827<Z: ErasedProtocol>(a: &Z) { let _: Option<Interchangeable> = <Z as ErasedProtocol>::symmetry(a); }
fn f828<Z: ErasedProtocol>(a: &Z, b: u32) { let _: (u64, u64) = <Z as ErasedProtocol>::digests(a, b); }
fn f829<Z: ErasedProtocol>(a: &Z, b: u32) { let _: u8 = <Z as ErasedProtocol>::kind(a, b); }
fn f830<Z: ErasedProtocol>(a: &Z) { let _: bool = <Z as ErasedProtocol>::learning_is_passive(a); }
fn f831<Z: ErasedProtocol>(a: &Z, b: u32) { let _: bool = <Z as ErasedProtocol>::serves_learning_only(a, b); }
fn f832<Z: ErasedProtocol>(a: &Z, b: u32, c: NodeId, d: u32) { let _: bool = <Z as ErasedProtocol>::is_obsolete(a, b, c, d); }
fn f833<Z: ErasedProtocol>(a: &Z, b: u32) { let _: DeliveryEffect = <Z as ErasedProtocol>::delivery_effect(a, b); }
fn f834<Z: ErasedProtocol>(a: &Z, b: u32, c: u32) { let _: bool = <Z as ErasedProtocol>::supersedes(a, b, c); }
fn f835<Z: ErasedProtocol>(a: &Z, b: u32) { let _: NodeSummary = <Z as ErasedProtocol>::summary(a, b); }
fn f836<Z: ErasedProtocol>(a: &Z, b: u32, c: u64) { let _: Option<LogEntry> = <Z as ErasedProtocol>::log_entry(a, b, c); }
fn f837<Z: ErasedProtocol>(a: &Z, b: u32, c: &dyn Fn(Value) -> String) { let _: Vec<(&'static str, String)> = <Z as ErasedProtocol>::message_fields(a, b, c); }
fn f838<Z: ErasedProtocol>(a: &Z) { let _: [usize; 3] = <Z as ErasedProtocol>::sizes(a); }
fn f839<Z: ErasedProtocol>(a: &mut Z, b: &dyn Cluster, c: &[u32], d: bool) { let _: Option<Adopted> = <Z as ErasedProtocol>::adopt(a, b, c, d); }
fn f840(x: Adopted) { let _: Vec<(Option<u32>, u32)> = x.nodes; let _: Vec<u32> = x.messages; }
fn f841<P: Inspect + Reductions>(a: &Setup<'_>) { let _: Result<Box<dyn ErasedProtocol>, String> = engine::erased::handlers::build::<P>(a); }
fn f842(a: &Index, b: u64) { let _: Option<u32> = Index::get(a, b); }
fn f843(a: &mut Index, b: u64, c: u32) { let _: u32 = Index::get_or_add(a, b, c); }
fn f844(a: &mut Index, b: u64, c: u32) { Index::add(a, b, c); }
fn f845<T: Hash>(a: &mut Table<T>, b: T) { let _: u32 = <Table<T>>::put(a, b); }
fn f846<T>(a: &Table<T>, b: u32) { let _: &T = <Table<T>>::get(a, b); }
fn f847<T>(a: &Table<T>, b: u32) { let _: u64 = <Table<T>>::print(a, b); }
fn f848<T>(a: &Table<T>) { let _: usize = <Table<T>>::count(a); }
fn f849(x: Limits) { let _: Option<usize> = x.interventions; let _: Option<usize> = x.crashes; let _: Option<u64> = x.late_us; }
fn f850(x: Twin) { let _: NodeId = x.node; let _: Scenario = x.scenario; }
fn f851(a: Vec<Step>) { let _: Solution = Solution::Steps(a); }
fn f852(request: String) { let _: Solution = Solution::Impossible { request }; }
fn f853(x: Counter) { let _: &'static str = x.name; let _: usize = x.used; let _: usize = x.most; }
fn f854() { let _: &&str = &engine::learning::class::CLAIM; }
fn f855(a: &str) { let _: bool = engine::learning::class::claims(a); }
fn f856(x: Submission) { let _: String = x.name; let _: String = x.link; }
fn f857(a: &str) { let _: (Vec<Submission>, bool) = engine::learning::class::read(a); }
fn f858(a: &Challenge, b: &[Submission], c: usize) { let _: Vec<Result<Grade, String>> = engine::learning::class::grade_all(a, b, c); }
fn f859<'a, C: AsRef<Challenge> + 'a>(a: impl Iterator<Item = &'a C>, b: &[Submission]) { let _: Option<&'a C> = engine::learning::class::challenge_of::<C>(a, b); }
fn f860<T>(x: Group<T>) { let _: String = x.title; let _: Vec<Item<T>> = x.items; }
fn f861<T>(a: String) { let _: Item<T> = Item::Id(a); }
fn f862<T>(a: Box<T>) { let _: Item<T> = Item::Own(a); }
fn f863(a: &Challenge, b: &Recording) { let _: bool = engine::learning::grade::belongs(a, b); }
fn f864(a: &Challenge, b: usize) { let _: Result<Grade, String> = engine::learning::grade::grade_claim(a, b); }
fn f865(x: LessonStep) { let _: String = x.text; let _: Option<Scenario> = x.scenario; let _: Option<u64> = x.opens_at_us; let _: Exercise = x.exercise; }
fn f866(a: engine::learning::lesson::Question) { let _: Exercise = Exercise::Question(a); }
fn f867(tasks: Vec<Task>, solution: Vec<Step>, after: String) { let _: Exercise = Exercise::Tasks { tasks, solution, after }; }
fn f868(a: Vec<String>) { let _: Exercise = Exercise::Challenges(a); }
fn f870(x: engine::learning::lesson::Question) { let _: String = x.ask; let _: Condition = x.until; let _: Answers = x.answers; }
fn f871(a: &engine::learning::lesson::Question, b: &engine::learning::lesson::Answer, c: &World) { let _: Option<Feedback> = engine::learning::lesson::Question::judge(a, b, c); }
fn f872(a: &engine::learning::lesson::Question, b: &World) { let _: Option<RangeInclusive<u32>> = engine::learning::lesson::Question::moments(a, b); }
fn f873(right: Vec<Condition>, if_right: String, if_wrong: String) { let _: Answers = Answers::Node { right, if_right, if_wrong }; }
fn f874(count: usize, right: Vec<Condition>, if_right: String, if_wrong: String) { let _: Answers = Answers::Order { count, right, if_right, if_wrong }; }
fn f875(right: serde_json::Value, if_right: String, if_wrong: String) { let _: Answers = Answers::Command { right, if_right, if_wrong }; }
fn f876(a: Vec<Choice>) { let _: Answers = Answers::Choices(a); }
fn f877(right: Condition, if_right: String, if_early: String, if_late: String) { let _: Answers = Answers::Moment { right, if_right, if_early, if_late }; }
fn f878(a: usize) { let _: engine::learning::lesson::Answer = engine::learning::lesson::Answer::Choice(a); }
fn f879(a: Vec<NodeId>) { let _: engine::learning::lesson::Answer = engine::learning::lesson::Answer::Nodes(a); }
fn f880(a: String) { let _: engine::learning::lesson::Answer = engine::learning::lesson::Answer::Command(a); }
fn f881(a: u32) { let _: engine::learning::lesson::Answer = engine::learning::lesson::Answer::Moment(a); }
fn f882(x: Choice) { let _: String = x.text; let _: Condition = x.right; let _: String = x.reveal; }
fn f883(x: Task) { let _: String = x.text; let _: Condition = x.done; }
fn f884(x: Feedback) { let _: bool = x.right; let _: String = x.text; }
fn f885(a: &Challenge, b: &Recording) { let _: Option<u64> = engine::learning::rescue::last_chance(a, b); }
fn f886(a: &mut Session, b: &[Step]) { let _: Result<(), String> = engine::learning::solution::play(a, b); }
fn f887<Z: DecisionHistory>(a: &Z, b: Value) { let _: bool = <Z as DecisionHistory>::is_proposed(a, b); }
fn f888<Z: DecisionHistory>(a: &Z) { let _: Option<Command> = <Z as DecisionHistory>::first_decision(a); }
fn f889<Z: DecisionHistory>(a: &Z, b: NodeId) { let _: Option<Command> = <Z as DecisionHistory>::decision(a, b); }
fn f890<Z: DecisionHistory>(a: &Z, b: NodeId) { let _: bool = <Z as DecisionHistory>::has_decided_since_start(a, b); }
fn f891(x: BroadcastMessage) { let _: u32 = x.id; let _: NodeId = x.sender; let _: u32 = x.number; let _: NodeSet = x.delivered; }
fn f892(x: OtherDelivery) { let _: NodeId = x.node; let _: u32 = x.rank; let _: (u32, u32) = x.last_common; }
fn f893<Z: BroadcastHistory>(a: &Z, b: NodeId) { let _ = <Z as BroadcastHistory>::delivered_by_sender(a, b); }
fn f894<Z: BroadcastHistory>(a: &Z, b: &BroadcastMessage) { let _ = <Z as BroadcastHistory>::causal_past(a, b); }
fn f895<Z: BroadcastHistory>(a: &Z, b: NodeId, c: &BroadcastMessage) { let _ = <Z as BroadcastHistory>::other_deliveries(a, b, c); }
fn f896<Z: DeliveryHistory>(a: &Z, b: NodeId) { let _: u64 = <Z as DeliveryHistory>::last_delivered(a, b); }
fn f897<Z: DeliveryHistory>(a: &Z, b: u64) { let _: Option<Command> = <Z as DeliveryHistory>::delivered_at(a, b); }
fn f898<Z: DeliveryHistory>(a: &Z, b: u64) { let _: u64 = <Z as DeliveryHistory>::first_position(a, b); }
fn f899<Z: Log>(a: Z) { let _: u64 = <Z as Log>::last(a); }
fn f900<Z: Log>(a: Z, b: u64) { let _: Option<Entry> = <Z as Log>::entry(a, b); }
fn f901<Z: Log>(a: Z, b: u64) { let _: Z = <Z as Log>::up_to(a, b); }
fn f902<Z: Log>(a: Z, b: Z) { let _: Option<u64> = <Z as Log>::first_missing(a, b); }
fn f903<Z: Log>(a: Z, b: Z) { let _: bool = <Z as Log>::has_last_of(a, b); }
fn f904<Z: LogHistory>(_: &<Z as LogHistory>::Log<'_>) {  }
fn f905<Z: LogHistory>(a: &Z, b: u64) { let _: Option<NodeId> = <Z as LogHistory>::leader(a, b); }
fn f906<Z: LogHistory>(a: &Z, b: u64) { let _ = <Z as LogHistory>::leaders_after(a, b); }
fn f907<Z: LogHistory>(a: &Z, b: u64) { let _: Z::Log<'_> = <Z as LogHistory>::committed(a, b); }
fn f908<Z: LogHistory>(a: &Z, b: u64) { let _: Z::Log<'_> = <Z as LogHistory>::committed_before(a, b); }
fn f909<Z: PrimaryHistory>(a: &Z, b: u64, c: u64) { let _: Option<Command> = <Z as PrimaryHistory>::broadcast(a, b, c); }
fn f910<Z: PrimaryHistory>(a: &Z, b: NodeId) { let _: u64 = <Z as PrimaryHistory>::last_delivered_epoch(a, b); }
fn f911<Z: PrimaryHistory>(a: &Z, b: NodeId, c: u64) { let _: u64 = <Z as PrimaryHistory>::delivered_of_epoch(a, b, c); }
fn f912<Z: PrimaryHistory>(a: &Z, b: u64) { let _: Z::Log<'_> = <Z as PrimaryHistory>::committed_of_epochs_before(a, b); }
fn f913<Z: PrimaryHistory>(a: &Z, b: u64) { let _ = <Z as PrimaryHistory>::primaries_after(a, b); }
fn f914<Z: BallotHistory>(a: &Z) { let _: usize = <Z as BallotHistory>::nodes(a); }
fn f915<Z: BallotHistory>(a: &Z, b: u64, c: NodeId, d: u64) { let _: Option<(u64, Command)> = <Z as BallotHistory>::accepted_below(a, b, c, d); }
fn f916<Z: BallotHistory>(a: &Z, b: u64, c: u64) { let _ = <Z as BallotHistory>::proposed_above(a, b, c); }
fn f917(x: engine::properties::linearizable::Entry) { let _: Kind = x.kind; let _: Option<Function> = x.f; let _: Option<String> = x.key; let _: Option<serde_json::Value> = x.value; }
fn f918(x: engine::properties::linearizable::Entry) { let _: Option<bool> = x.result; }
fn f921(a: &mut History, b: engine::properties::linearizable::Entry) { let _: Result<(), String> = History::push(a, b); }
fn f923() { let _: &usize = &engine::properties::linearizable::MAX_LINE_BYTES; }
fn f924() { let _: &usize = &engine::properties::linearizable::MAX_LINES; }
fn f925() { let _: &usize = &engine::properties::linearizable::MAX_OPERATIONS; }
fn f926(a: &str) { let _: Result<History, String> = engine::properties::linearizable::parse(a); }
fn f927() { let _: &u64 = &engine::properties::linearizable::DEFAULT_STEPS; }
fn f928(x: Verdict) { let _: Option<bool> = x.linearizable; let _: u32 = x.operations; let _: Witness = x.witness; }
fn f929(a: Vec<u32>) { let _: Witness = Witness::Linearization(a); }
fn f930(a: Conflict) { let _: Witness = Witness::Conflict(a); }
fn f931(unsettled: String) { let _: Witness = Witness::Unsettled { unsettled }; }
fn f932(x: Conflict) { let _: u32 = x.prefix; let _: Option<String> = x.key; let _: Vec<u32> = x.operations; let _: String = x.why; }
fn f933(a: &History) { let _: Verdict = engine::properties::linearizable::check(a); }
fn f934(a: &History, b: u64) { let _: Verdict = engine::properties::linearizable::check_within(a, b); }
fn f935(x: Backoff) { let _: (u64, u64) = x.first; }
fn f936(a: &Setup<'_>, b: &str) { let _: Result<Backoff, String> = Backoff::read(a, b); }
fn f937(a: Backoff, b: u64) { let _: (u64, u64) = Backoff::wait(a, b); }
fn f938(x: Ballot) { let _: u64 = x.0; }
fn f939() { let _: Ballot = Ballot::NONE; }
fn f940(a: Ballot, b: u8) { let _: NodeId = Ballot::owner(a, b); }
fn f941(a: Ballot, b: u8) { let _: u64 = Ballot::round(a, b); }
fn f942(a: Ballot, b: NodeId, c: u8) { let _: Option<Ballot> = Ballot::next_of(a, b, c); }
fn f943(a: Value) { let _: Command = engine::protocols::ben_or::command(a); }
fn f944(a: usize) { let _: Vector = Vector::zero(a); }
fn f945(a: &Vector, b: NodeId) { let _: u64 = Vector::of(a, b); }
fn f946(a: &mut Vector, b: NodeId) { Vector::tick(a, b); }
fn f947<'a>(a: &'a Vector, b: NodeId, c: &'a Vector) { let _ = Vector::waits_for(a, b, c); }
fn f948(a: &mut engine::protocols::dissemination::Clients, b: &Command) { let _: bool = engine::protocols::dissemination::Clients::is_new(a, b); }
fn f949<S>(x: Append<S>) { let _: engine::protocols::dissemination::Envelope<S> = x.envelope; let _: u64 = x.settled; }
fn f950<S: Clone>(x: engine::protocols::dissemination::Disk<S>) { let _: PersistentVec<engine::protocols::dissemination::Envelope<S>> = x.envelopes; let _: u64 = x.settled; }
fn f951<S>(x: engine::protocols::dissemination::Envelope<S>) { let _: NodeId = x.origin; let _: u64 = x.number; let _: S = x.stamp; let _: Command = x.command; }
fn f952<S, const RELAYS: bool>(link: u64, envelope: engine::protocols::dissemination::Envelope<S>) { let _: engine::protocols::dissemination::Message<S, RELAYS> = engine::protocols::dissemination::Message::Data { link, envelope }; }
fn f953<S, const RELAYS: bool>(link: u64) { let _: engine::protocols::dissemination::Message<S, RELAYS> = engine::protocols::dissemination::Message::Ack { link }; }
fn f954<S, const RELAYS: bool>(link: u64, envelope: engine::protocols::dissemination::Envelope<S>) { let _: engine::protocols::dissemination::Message<S, RELAYS> = engine::protocols::dissemination::Message::Relay { link, envelope }; }
fn f955<S, const RELAYS: bool>(a: NodeId, b: u64, c: engine::protocols::dissemination::Envelope<S>) { let _: engine::protocols::dissemination::Message<S, RELAYS> = <engine::protocols::dissemination::Message<S, RELAYS>>::carrying(a, b, c); }
fn f956<Z: Stamp>(a: &Z) { let _: Option<(&'static str, String)> = <Z as Stamp>::field(a); }
fn f957(a: &Seen) { let _: u64 = Seen::upto(a); }
fn f958(a: &mut Seen, b: u64) { let _: bool = Seen::insert(a, b); }
fn f959() { let _: &ProtocolInfo = &engine::protocols::dissemination::BROADCAST; }
fn f960<Z: DeliveryRule>(_: &<Z as DeliveryRule>::Stamp) {  }
fn f961<Z: DeliveryRule>(_: &<Z as DeliveryRule>::Broken) {  }
fn f962<Z: DeliveryRule>() { let _: &'static ProtocolInfo = <Z as DeliveryRule>::INFO; }
fn f963<Z: DeliveryRule>() { let _: &'static [Variant<Z::Broken>] = <Z as DeliveryRule>::VARIANTS; }
fn f964<Z: DeliveryRule>(a: usize) { let _: Z = <Z as DeliveryRule>::new(a); }
fn f965<Z: DeliveryRule>(a: &Z, b: NodeId) { let _: Z::Stamp = <Z as DeliveryRule>::stamp(a, b); }
fn f966<Z: DeliveryRule>(a: &mut Z, b: Option<Z::Broken>, c: NodeId, d: &engine::protocols::dissemination::Envelope<Z::Stamp>, e: impl FnMut(Command)) { <Z as DeliveryRule>::arrives(a, b, c, d, e); }
fn f967<Z: DeliveryRule>(a: Option<Z::Broken>) { let _: bool = <Z as DeliveryRule>::relays(a); }
fn f968<Z: DeliveryRule>(a: &Z, b: &dyn Fn(Value) -> String) { let _: Vec<Variable> = <Z as DeliveryRule>::variables(a, b); }
fn f969<Z: DeliveryRule>(a: &Z) { let _: Vec<Wait> = <Z as DeliveryRule>::waits(a); }
fn f970() { let _: &u64 = &engine::protocols::links::LONGEST_SILENCE_US; }
fn f971() { let _: &u32 = &engine::protocols::links::WINDOW; }
fn f972() { let _: &Setting = &engine::protocols::links::RETRANSMIT; }
fn f973() { let _: &Setting = &engine::protocols::links::RETRANSMIT_MS; }
fn f974(x: LinkConfig) { let _: bool = x.retransmit; }
fn f975(a: &Setup<'_>) { let _: LinkConfig = LinkConfig::read(a); }
fn f976<M: Clone>(a: usize) { let _: engine::protocols::links::Links<M> = <engine::protocols::links::Links<M>>::new(a); }
fn f977<M: Clone>(a: &engine::protocols::links::Links<M>) { let _: u64 = <engine::protocols::links::Links<M>>::next(a); }
fn f978<M: Clone>(a: &engine::protocols::links::Links<M>) { let _: u64 = <engine::protocols::links::Links<M>>::settled(a); }
fn f979<M: Clone, P: Protocol<Message = M, Timer = Retransmit>>(a: &mut engine::protocols::links::Links<M>, b: &LinkConfig, c: NodeSet, d: impl FnOnce(u64) -> M, e: &mut Context<'_, P>) { <engine::protocols::links::Links<M>>::send::<P>(a, b, c, d, e); }
fn f980<M: Clone, P: Protocol<Message = M, Timer = Retransmit>>(a: &mut engine::protocols::links::Links<M>, b: &LinkConfig, c: NodeId, d: &mut Context<'_, P>) { <engine::protocols::links::Links<M>>::heard::<P>(a, b, c, d); }
fn f981<M: Clone, P: Protocol<Message = M, Timer = Retransmit>>(a: &mut engine::protocols::links::Links<M>, b: &LinkConfig, c: NodeId, d: u64, e: &mut Context<'_, P>) { <engine::protocols::links::Links<M>>::acknowledged::<P>(a, b, c, d, e); }
fn f982<M: Clone, P: Protocol<Message = M, Timer = Retransmit>>(a: &mut engine::protocols::links::Links<M>, b: &LinkConfig, c: &mut Context<'_, P>) { <engine::protocols::links::Links<M>>::on_timer::<P>(a, b, c); }
fn f983<M: Clone, P: Protocol<Message = M, Timer = Retransmit>>(a: &mut engine::protocols::links::Links<M>, b: &LinkConfig, c: &mut Context<'_, P>) { <engine::protocols::links::Links<M>>::resume::<P>(a, b, c); }
fn f984<M: Clone>(a: &mut engine::protocols::links::Links<M>, b: &LinkConfig, c: u64, d: NodeSet, e: impl FnOnce(u64) -> M) { <engine::protocols::links::Links<M>>::restore(a, b, c, d, e); }
fn f985<M: Clone>(a: &engine::protocols::links::Links<M>) { let _: String = <engine::protocols::links::Links<M>>::unacked(a); }
fn f986(x: engine::protocols::multi_paxos::Config) { let _: u8 = x.n; let _: usize = x.quorum; let _: Backoff = x.election; let _: u64 = x.heartbeat; let _: usize = x.window; }
fn f987(x: engine::protocols::multi_paxos::Config) { let _: u64 = x.max_batch; let _: u64 = x.snapshot_every; let _: Option<Broken> = x.broken; }
fn f988(a: &Setup<'_>) { let _: Result<engine::protocols::multi_paxos::Config, String> = engine::protocols::multi_paxos::Config::read(a); }
fn f989() { let _: &usize = &engine::protocols::multi_paxos::QUEUE; }
fn f990(a: &engine::protocols::multi_paxos::Log) { let _: Option<SnapshotRef> = engine::protocols::multi_paxos::Log::snapshot(a); }
fn f991(a: &engine::protocols::multi_paxos::Log) { let _: Slot = engine::protocols::multi_paxos::Log::base(a); }
fn f992(a: &engine::protocols::multi_paxos::Log) { let _: Slot = engine::protocols::multi_paxos::Log::last(a); }
fn f993(a: &engine::protocols::multi_paxos::Log, b: Slot) { let _: Option<Proposal> = engine::protocols::multi_paxos::Log::get(a, b); }
fn f994(a: &mut engine::protocols::multi_paxos::Log, b: engine::protocols::multi_paxos::Entry) { engine::protocols::multi_paxos::Log::set(a, b); }
fn f995(a: &engine::protocols::multi_paxos::Log, b: Slot, c: Slot) { let _: Vec<engine::protocols::multi_paxos::Entry> = engine::protocols::multi_paxos::Log::entries(a, b, c); }
fn f996(a: &mut engine::protocols::multi_paxos::Log, b: SnapshotRef) { engine::protocols::multi_paxos::Log::compact(a, b); }
fn f997(x: engine::protocols::multi_paxos::Entry) { let _: Slot = x.slot; let _: Proposal = x.proposal; }
fn f998(ballot: Ballot, first: Slot) { let _: MultiPaxosMessage = MultiPaxosMessage::Prepare { ballot, first }; }
fn f999(ballot: Ballot, chosen: Slot, snapshot: Option<SnapshotRef>, accepted: Vec<engine::protocols::multi_paxos::Entry>) { let _: MultiPaxosMessage = MultiPaxosMessage::Promise { ballot, chosen, snapshot, accepted }; }
fn f1000(ballot: Ballot, slot: Slot, command: Command, chosen: Slot) { let _: MultiPaxosMessage = MultiPaxosMessage::Accept { ballot, slot, command, chosen }; }
fn f1001(ballot: Ballot, slot: Slot) { let _: MultiPaxosMessage = MultiPaxosMessage::Accepted { ballot, slot }; }
fn f1002(ballot: Ballot, promised: Ballot) { let _: MultiPaxosMessage = MultiPaxosMessage::Nack { ballot, promised }; }
fn f1003(ballot: Ballot, chosen: Slot) { let _: MultiPaxosMessage = MultiPaxosMessage::Heartbeat { ballot, chosen }; }
fn f1004(ballot: Ballot, chosen: Slot, lacks: bool) { let _: MultiPaxosMessage = MultiPaxosMessage::Alive { ballot, chosen, lacks }; }
fn f1005(ballot: Ballot, chosen: Slot, snapshot: Option<SnapshotRef>, decided: Vec<engine::protocols::multi_paxos::Entry>) { let _: MultiPaxosMessage = MultiPaxosMessage::Decision { ballot, chosen, snapshot, decided }; }
fn f1006(a: engine::protocols::multi_paxos::Entry) { let _: Change = Change::Accept(a); }
fn f1007(a: Vec<engine::protocols::multi_paxos::Entry>) { let _: Change = Change::Learn(a); }
fn f1008(a: SnapshotRef) { let _: Change = Change::Snapshot(a); }
fn f1010(x: engine::protocols::multi_paxos::Disk) { let _: Ballot = x.promised; let _: engine::protocols::multi_paxos::Log = x.log; let _: Slot = x.chosen; let _: bool = x.lost; }
fn f1011(x: Write) { let _: Ballot = x.promised; let _: Slot = x.chosen; let _: Change = x.change; }
fn f1014() { let _: &[Variant<Broken>; 7] = &engine::protocols::multi_paxos::VARIANTS; }
fn f1015(x: Proposal) { let _: Ballot = x.ballot; let _: Command = x.command; }
fn f1017() { let _: &usize = &engine::protocols::paxos::MAX_TALLIES; }
fn f1019(x: engine::protocols::raft::Config) { let _: u8 = x.nodes; let _: Option<engine::protocols::raft::Broken> = x.broken; let _: (u64, u64) = x.election; let _: u64 = x.heartbeat; let _: bool = x.pre_vote; }
fn f1020(x: engine::protocols::raft::Config) { let _: bool = x.check_quorum; let _: bool = x.no_op; let _: u32 = x.max_batch; let _: u32 = x.max_in_flight; let _: u32 = x.snapshot_every; }
fn f1021(x: engine::protocols::raft::Config) { let _: NodeSet = x.initial; let _: Option<u64> = x.lease; }
fn f1022(a: &Setup<'_>) { let _: Result<engine::protocols::raft::Config, String> = engine::protocols::raft::Config::read(a); }
fn f1023(a: &engine::protocols::raft::Log) { let _: Option<SnapshotRef> = engine::protocols::raft::Log::snapshot(a); }
fn f1024(a: &engine::protocols::raft::Log) { let _: engine::protocols::raft::Index = engine::protocols::raft::Log::base(a); }
fn f1025(a: &engine::protocols::raft::Log) { let _: Term = engine::protocols::raft::Log::base_term(a); }
fn f1026(a: &engine::protocols::raft::Log) { let _: engine::protocols::raft::Index = engine::protocols::raft::Log::last_index(a); }
fn f1027(a: &engine::protocols::raft::Log) { let _: Term = engine::protocols::raft::Log::last_term(a); }
fn f1028(a: &engine::protocols::raft::Log, b: engine::protocols::raft::Index) { let _: Option<&engine::protocols::raft::Entry> = engine::protocols::raft::Log::get(a, b); }
fn f1029(a: &engine::protocols::raft::Log, b: engine::protocols::raft::Index) { let _: Option<Term> = engine::protocols::raft::Log::term_at(a, b); }
fn f1030(a: &engine::protocols::raft::Log, b: NodeSet, c: engine::protocols::raft::Index) { let _: NodeSet = engine::protocols::raft::Log::members(a, b, c); }
fn f1031(a: &engine::protocols::raft::Log) { let _: engine::protocols::raft::Index = engine::protocols::raft::Log::last_change(a); }
fn f1032(a: &engine::protocols::raft::Log, b: engine::protocols::raft::Index, c: engine::protocols::raft::Index) { let _ = engine::protocols::raft::Log::changes_within(a, b, c); }
fn f1033(a: &mut engine::protocols::raft::Log, b: engine::protocols::raft::Entry) { engine::protocols::raft::Log::push(a, b); }
fn f1034(a: &mut engine::protocols::raft::Log, b: engine::protocols::raft::Index) { engine::protocols::raft::Log::truncate(a, b); }
fn f1035(a: &mut engine::protocols::raft::Log, b: engine::protocols::raft::Index, c: &[engine::protocols::raft::Entry]) { engine::protocols::raft::Log::replace_from(a, b, c); }
fn f1036(a: &engine::protocols::raft::Log, b: engine::protocols::raft::Index, c: u32) { let _: Entries = engine::protocols::raft::Log::slice(a, b, c); }
fn f1037(a: &mut engine::protocols::raft::Log, b: SnapshotRef, c: Term, d: Option<NodeSet>) { engine::protocols::raft::Log::compact(a, b, c, d); }
fn f1038(a: &mut engine::protocols::raft::Log, b: SnapshotRef, c: Term, d: Option<NodeSet>) { engine::protocols::raft::Log::install(a, b, c, d); }
fn f1039(a: &engine::protocols::raft::Log, b: NodeSet, c: engine::protocols::raft::Index) { let _: Option<NodeSet> = engine::protocols::raft::Log::members_to_keep(a, b, c); }
fn f1040(a: &engine::protocols::raft::Log, b: engine::protocols::raft::Index) { let _: engine::protocols::raft::Index = engine::protocols::raft::Log::first_of_term_at(a, b); }
fn f1041(a: &engine::protocols::raft::Log, b: Term, c: engine::protocols::raft::Index) { let _: Option<engine::protocols::raft::Index> = engine::protocols::raft::Log::last_of_term(a, b, c); }
fn f1042(a: engine::protocols::raft::Entry) { let _: Entries = Entries::One(a); }
fn f1043(a: Arc<[engine::protocols::raft::Entry]>) { let _: Entries = Entries::Many(a); }
fn f1045(a: impl ExactSizeIterator<Item = engine::protocols::raft::Entry>) { let _: Entries = Entries::collect(a); }
fn f1046(a: Entries, b: usize) { let _: Entries = Entries::without_first(a, b); }
fn f1047(x: engine::protocols::raft::Entry) { let _: Term = x.term; let _: Command = x.command; }
fn f1048(term: Term, candidate_id: NodeId, last_log_index: engine::protocols::raft::Index, last_log_term: Term) { let _: RaftMessage = RaftMessage::RequestVote { term, candidate_id, last_log_index, last_log_term }; }
fn f1049(term: Term, vote_granted: bool) { let _: RaftMessage = RaftMessage::RequestVoteResponse { term, vote_granted }; }
fn f1050(term: Term, candidate_id: NodeId, last_log_index: engine::protocols::raft::Index, last_log_term: Term) { let _: RaftMessage = RaftMessage::PreVote { term, candidate_id, last_log_index, last_log_term }; }
fn f1051(term: Term, vote_granted: bool) { let _: RaftMessage = RaftMessage::PreVoteResponse { term, vote_granted }; }
fn f1052(term: Term, leader_id: NodeId, prev_log_index: engine::protocols::raft::Index, prev_log_term: Term, entries: Entries, leader_commit: engine::protocols::raft::Index) { let _: RaftMessage = RaftMessage::AppendEntries { term, leader_id, prev_log_index, prev_log_term, entries, leader_commit }; }
fn f1053(term: Term, success: bool, prev_log_index: engine::protocols::raft::Index, match_index: engine::protocols::raft::Index, conflict_term: Term, conflict_index: engine::protocols::raft::Index) { let _: RaftMessage = RaftMessage::AppendEntriesResponse { term, success, prev_log_index, match_index, conflict_term, conflict_index }; }
fn f1054(term: Term, leader_id: NodeId, last_included_term: Term, last_config: Option<NodeSet>, snapshot: SnapshotRef) { let _: RaftMessage = RaftMessage::InstallSnapshot { term, leader_id, last_included_term, last_config, snapshot }; }
fn f1055(term: Term, last_included_index: engine::protocols::raft::Index) { let _: RaftMessage = RaftMessage::InstallSnapshotResponse { term, last_included_index }; }
fn f1056(term: Term, leader_id: NodeId, round: u32) { let _: RaftMessage = RaftMessage::Heartbeat { term, leader_id, round }; }
fn f1057(term: Term, round: u32) { let _: RaftMessage = RaftMessage::HeartbeatResponse { term, round }; }
fn f1058(x: Leadership) { let _: engine::protocols::raft::Index = x.term_start; let _: NodeSet = x.heard; let _: Vec<engine::protocols::raft::Progress> = x.peers; let _: Option<Command> = x.change; let _: Option<(NodeId, engine::protocols::raft::Index)> = x.newcomer; }
fn f1059(x: Leadership) { let _: u32 = x.round; let _: VecDeque<(u32, u64)> = x.rounds; let _: u64 = x.lease_until; }
fn f1060(a: u8, b: engine::protocols::raft::Index) { let _: Leadership = Leadership::new(a, b); }
fn f1061(a: &Leadership, b: &engine::protocols::raft::Config, c: engine::protocols::raft::Index) { let _: bool = Leadership::counts(a, b, c); }
fn f1062(a: &Leadership, b: NodeId, c: engine::protocols::raft::Index, d: NodeSet) { let _: engine::protocols::raft::Index = Leadership::majority_match(a, b, c, d); }
fn f1063(x: engine::protocols::raft::Progress) { let _: engine::protocols::raft::Index = x.match_index; let _: engine::protocols::raft::Index = x.next_index; let _: bool = x.probing; let _: VecDeque<engine::protocols::raft::Index> = x.in_flight; let _: u8 = x.overdue; }
fn f1064(x: engine::protocols::raft::Progress) { let _: u8 = x.silent; let _: u32 = x.round; }
fn f1065(a: &mut engine::protocols::raft::Progress, b: engine::protocols::raft::Index) { let _: bool = engine::protocols::raft::Progress::matched(a, b); }
fn f1066(a: &mut engine::protocols::raft::Progress, b: engine::protocols::raft::Index) { engine::protocols::raft::Progress::probe_from(a, b); }
fn f1067(a: &mut engine::protocols::raft::Progress, b: engine::protocols::raft::Index) { engine::protocols::raft::Progress::probe_carries(a, b); }
fn f1068(a: &mut engine::protocols::raft::Progress) { engine::protocols::raft::Progress::beat(a); }
fn f1069(first: engine::protocols::raft::Index, entries: Entries) { let _: engine::protocols::raft::Change = engine::protocols::raft::Change::Entries { first, entries }; }
fn f1070(snapshot: SnapshotRef, term: Term, members: Option<NodeSet>) { let _: engine::protocols::raft::Change = engine::protocols::raft::Change::Compact { snapshot, term, members }; }
fn f1071(snapshot: SnapshotRef, term: Term, members: Option<NodeSet>) { let _: engine::protocols::raft::Change = engine::protocols::raft::Change::Install { snapshot, term, members }; }
fn f1072() { let _: [engine::protocols::raft::Change; _] = [engine::protocols::raft::Change::Keep]; }
fn f1073(x: RaftStable) { let _: Term = x.current_term; let _: Option<NodeId> = x.voted_for; let _: engine::protocols::raft::Log = x.log; }
fn f1074(x: engine::protocols::raft::Write) { let _: Option<(Term, Option<NodeId>)> = x.vote; let _: engine::protocols::raft::Change = x.change; }
fn f1075() { let _: [engine::protocols::raft::Broken; _] = [engine::protocols::raft::Broken::CommitOlderTerm, engine::protocols::raft::Broken::VolatileTermAndVote, engine::protocols::raft::Broken::TruncateUnconditionally, engine::protocols::raft::Broken::CommitToLogLength, engine::protocols::raft::Broken::VoteIgnoresLog]; }
fn f1076() { let _: [engine::protocols::raft::Broken; _] = [engine::protocols::raft::Broken::CountOldAnswers, engine::protocols::raft::Broken::EntriesBeforeTerm, engine::protocols::raft::Broken::ChangeBeforeCommit, engine::protocols::raft::Broken::AcknowledgeBeforeFsync, engine::protocols::raft::Broken::LeaseIgnoresDrift]; }
fn f1077() { let _: [engine::protocols::raft::Broken; _] = [engine::protocols::raft::Broken::NoPreVote]; }
fn f1078() { let _: &[Variant<engine::protocols::raft::Broken>; 11] = &engine::protocols::raft::VARIANTS; }
fn f1080(votes: NodeSet) { let _: Role = Role::PreCandidate { votes }; }
fn f1081(votes: NodeSet) { let _: Role = Role::Candidate { votes }; }
fn f1082(a: Leadership) { let _: Role = Role::Leader(a); }
fn f1084() { let _: &&[&AnyProtocol] = &engine::protocols::registry::ALL; }
fn f1085(a: &str) { let _: Option<&'static AnyProtocol> = engine::protocols::registry::find(a); }
fn f1086(x: engine::protocols::sequencer::Disk) { let _: PersistentVec<Command> = x.requests; let _: PersistentVec<engine::protocols::dissemination::Envelope<()>> = x.orders; let _: PersistentMap<u64, engine::protocols::dissemination::Envelope<()>> = x.early; let _: u64 = x.settled; }
fn f1087(command: Command, settled: u64) { let _: engine::protocols::sequencer::Write = engine::protocols::sequencer::Write::Request { command, settled }; }
fn f1088(seqnum: u64, envelope: engine::protocols::dissemination::Envelope<()>, settled: u64) { let _: engine::protocols::sequencer::Write = engine::protocols::sequencer::Write::Order { seqnum, envelope, settled }; }
fn f1089(envelope: engine::protocols::dissemination::Envelope<()>) { let _: engine::protocols::sequencer::Message = engine::protocols::sequencer::Message::Request { envelope }; }
fn f1090(seqnum: u64, envelope: engine::protocols::dissemination::Envelope<()>) { let _: engine::protocols::sequencer::Message = engine::protocols::sequencer::Message::Order { seqnum, envelope }; }
fn f1091(link: u64) { let _: engine::protocols::sequencer::Message = engine::protocols::sequencer::Message::Ack { link }; }
fn f1092(x: engine::protocols::vr::Config) { let _: u8 = x.nodes; let _: Option<engine::protocols::vr::Broken> = x.broken; let _: (u64, u64) = x.view_change; let _: u64 = x.commit; let _: u64 = x.resend; }
fn f1093(a: &Setup<'_>) { let _: Result<engine::protocols::vr::Config, String> = engine::protocols::vr::Config::read(a); }
fn f1094(a: &engine::protocols::vr::Config) { let _: bool = engine::protocols::vr::Config::keeps_view_number(a); }
fn f1095(a: &engine::protocols::vr::Config) { let _: bool = engine::protocols::vr::Config::goes_ahead(a); }
fn f1096(a: &engine::protocols::vr::Config) { let _: usize = engine::protocols::vr::Config::quorum(a); }
fn f1097(x: engine::protocols::vr::Entry) { let _: ViewNumber = x.view; let _: Command = x.command; }
fn f1098(a: &engine::protocols::vr::Log) { let _: OpNumber = engine::protocols::vr::Log::op_number(a); }
fn f1099(a: &engine::protocols::vr::Log, b: OpNumber) { let _: Option<&engine::protocols::vr::Entry> = engine::protocols::vr::Log::get(a, b); }
fn f1100(a: &engine::protocols::vr::Log, b: ClientId) { let _: Option<(u32, OpNumber)> = engine::protocols::vr::Log::most_recent(a, b); }
fn f1101(a: &engine::protocols::vr::Log, b: ClientId) { let _: Option<(ClientId, u32)> = engine::protocols::vr::Log::last_client_before(a, b); }
fn f1102(a: &mut engine::protocols::vr::Log, b: engine::protocols::vr::Entry) { engine::protocols::vr::Log::push(a, b); }
fn f1103(a: &mut engine::protocols::vr::Log, b: OpNumber) { engine::protocols::vr::Log::truncate(a, b); }
fn f1104(a: &engine::protocols::vr::Log, b: OpNumber) { let _: engine::protocols::vr::Entries = engine::protocols::vr::Log::after(a, b); }
fn f1105(a: &engine::protocols::vr::Log, b: OpNumber, c: &[engine::protocols::vr::Entry]) { let _: OpNumber = engine::protocols::vr::Log::common(a, b, c); }
fn f1106(x: engine::protocols::vr::Report) { let _: ViewNumber = x.normal; let _: engine::protocols::vr::Entries = x.l; let _: OpNumber = x.k; }
fn f1107(a: &engine::protocols::vr::Report) { let _: OpNumber = engine::protocols::vr::Report::n(a); }
fn f1108(v: ViewNumber, m: engine::protocols::vr::Entry, n: OpNumber, k: OpNumber) { let _: VrMessage = VrMessage::Prepare { v, m, n, k }; }
fn f1109(v: ViewNumber, n: OpNumber, i: NodeId) { let _: VrMessage = VrMessage::PrepareOk { v, n, i }; }
fn f1110(v: ViewNumber, k: OpNumber) { let _: VrMessage = VrMessage::Commit { v, k }; }
fn f1111(v: ViewNumber, i: NodeId) { let _: VrMessage = VrMessage::StartViewChange { v, i }; }
fn f1112(v: ViewNumber, report: engine::protocols::vr::Report, i: NodeId) { let _: VrMessage = VrMessage::DoViewChange { v, report, i }; }
fn f1113(v: ViewNumber, l: engine::protocols::vr::Entries, k: OpNumber) { let _: VrMessage = VrMessage::StartView { v, l, k }; }
fn f1114(i: NodeId, x: u32, v: ViewNumber) { let _: VrMessage = VrMessage::Recovery { i, x, v }; }
fn f1115(v: ViewNumber, x: u32, state: Option<(engine::protocols::vr::Entries, OpNumber)>, j: NodeId) { let _: VrMessage = VrMessage::RecoveryResponse { v, x, state, j }; }
fn f1116(v: ViewNumber, n: OpNumber, i: NodeId) { let _: VrMessage = VrMessage::GetState { v, n, i }; }
fn f1117(v: ViewNumber, l: engine::protocols::vr::Entries, n: OpNumber, k: OpNumber) { let _: VrMessage = VrMessage::NewState { v, l, n, k }; }
fn f1118(x: engine::protocols::vr::Answer) { let _: ViewNumber = x.v; let _: Option<(engine::protocols::vr::Entries, OpNumber)> = x.state; }
fn f1119(x: engine::protocols::vr::Disk) { let _: u32 = x.nonce; let _: ViewNumber = x.view_number; }
fn f1120(x: Transfer) { let _: ViewNumber = x.v; let _: OpNumber = x.n; let _: NodeId = x.asked; }
fn f1121() { let _: [engine::protocols::vr::Broken; _] = [engine::protocols::vr::Broken::OneExchange, engine::protocols::vr::Broken::TruncateOnGetState, engine::protocols::vr::Broken::AsPublished, engine::protocols::vr::Broken::AnyNonce, engine::protocols::vr::Broken::LongestLog]; }
fn f1122() { let _: [engine::protocols::vr::Broken; _] = [engine::protocols::vr::Broken::AnswersOldPrimary, engine::protocols::vr::Broken::CountMessages]; }
fn f1123() { let _: &[Variant<engine::protocols::vr::Broken>; 7] = &engine::protocols::vr::VARIANTS; }
fn f1124(x: engine::protocols::vr::Change) { let _: NodeSet = x.started; let _: bool = x.sent; let _: Vec<(NodeId, engine::protocols::vr::Report)> = x.reports; }
fn f1126(a: engine::protocols::vr::Change) { let _: engine::protocols::vr::Status = engine::protocols::vr::Status::ViewChange(a); }
fn f1127(a: Vec<(NodeId, engine::protocols::vr::Answer)>) { let _: engine::protocols::vr::Status = engine::protocols::vr::Status::Recovering(a); }
fn f1128() { let _: [engine::protocols::vr::Status; _] = [engine::protocols::vr::Status::Normal]; }
fn f1129(x: engine::protocols::zab::Config) { let _: u8 = x.nodes; let _: Option<engine::protocols::zab::Broken> = x.broken; let _: (u64, u64) = x.election; let _: u64 = x.finalize; let _: u64 = x.tick; }
fn f1130(x: engine::protocols::zab::Config) { let _: (u64, u64) = x.sync_timeout; let _: u64 = x.init_timeout; let _: u32 = x.max_diff; }
fn f1131(a: &Setup<'_>) { let _: Result<engine::protocols::zab::Config, String> = engine::protocols::zab::Config::read(a); }
fn f1132(a: &engine::protocols::zab::Config) { let _: usize = engine::protocols::zab::Config::quorum(a); }
fn f1133(a: &engine::protocols::zab::History) { let _: engine::protocols::zab::Index = engine::protocols::zab::History::last(a); }
fn f1134(a: &engine::protocols::zab::History, b: engine::protocols::zab::Index) { let _: Option<&Txn> = engine::protocols::zab::History::get(a, b); }
fn f1135(a: &engine::protocols::zab::History, b: engine::protocols::zab::Index) { let _: Zxid = engine::protocols::zab::History::zxid(a, b); }
fn f1136(a: &engine::protocols::zab::History) { let _: Zxid = engine::protocols::zab::History::last_zxid(a); }
fn f1137(a: &engine::protocols::zab::History, b: Zxid) { let _: engine::protocols::zab::Index = engine::protocols::zab::History::place_of(a, b); }
fn f1138(a: &engine::protocols::zab::History, b: &[Txn]) { let _: engine::protocols::zab::Index = engine::protocols::zab::History::common(a, b); }
fn f1139(a: &engine::protocols::zab::History, b: engine::protocols::zab::Index) { let _: Txns = engine::protocols::zab::History::behind(a, b); }
fn f1140(a: &mut engine::protocols::zab::History, b: engine::protocols::zab::Index, c: &[Txn]) { engine::protocols::zab::History::replace_behind(a, b, c); }
fn f1141(x: Txn) { let _: Zxid = x.zxid; let _: Command = x.command; }
fn f1142(x: Zxid) { let _: Epoch = x.epoch; let _: u32 = x.counter; }
fn f1143(epoch: Epoch) { let _: Body = Body::Cepoch { epoch }; }
fn f1144(epoch: Epoch) { let _: Body = Body::NewEpoch { epoch }; }
fn f1145(current_epoch: Epoch, history: Txns, promise: bool) { let _: Body = Body::AckEpoch { current_epoch, history, promise }; }
fn f1146(epoch: Epoch, sync: consensus_engine::protocols::zab::Sync, after: engine::protocols::zab::Index, txns: Txns) { let _: Body = Body::NewLeader { epoch, sync, after, txns }; }
fn f1147(zxid: Zxid) { let _: Body = Body::AckLeader { zxid }; }
fn f1148(zxid: Zxid) { let _: Body = Body::CommitLeader { zxid }; }
fn f1149(txn: Txn) { let _: Body = Body::Propose { txn }; }
fn f1150(zxid: Zxid) { let _: Body = Body::Ack { zxid }; }
fn f1151(zxid: Zxid) { let _: Body = Body::Commit { zxid }; }
fn f1153() { let _: [consensus_engine::protocols::zab::Sync; _] = [consensus_engine::protocols::zab::Sync::Diff, consensus_engine::protocols::zab::Sync::Trunc, consensus_engine::protocols::zab::Sync::Snap]; }
fn f1154(a: consensus_engine::protocols::zab::Sync) { let _: &'static str = consensus_engine::protocols::zab::Sync::name(a); }
fn f1155(x: Vote) { let _: Reverse<u32> = x.lost; let _: Epoch = x.epoch; let _: Zxid = x.zxid; let _: NodeId = x.leader; }
fn f1157(link: Link, body: Body) { let _: ZabMessage = ZabMessage::Channel { link, body }; }
fn f1158(x: engine::protocols::zab::Write) { let _: bool = x.start; let _: Option<(Epoch, NodeId)> = x.promise; let _: Option<Epoch> = x.current_epoch; let _: Option<(engine::protocols::zab::Index, Txns)> = x.txns; }
fn f1159(x: ZabStable) { let _: u32 = x.starts; let _: Epoch = x.accepted_epoch; let _: Option<NodeId> = x.promised_to; let _: Epoch = x.current_epoch; let _: engine::protocols::zab::History = x.history; }
fn f1161(a: Mode) { let _: &'static str = Mode::name(a); }
fn f1163(a: Election) { let _: engine::protocols::zab::State = engine::protocols::zab::State::Looking(a); }
fn f1164(a: Following) { let _: engine::protocols::zab::State = engine::protocols::zab::State::Following(a); }
fn f1165(a: engine::protocols::zab::Leadership) { let _: engine::protocols::zab::State = engine::protocols::zab::State::Leading(a); }
fn f1166() { let _: [engine::protocols::zab::Broken; _] = [engine::protocols::zab::Broken::ProposeToSynced, engine::protocols::zab::Broken::CommitLdEchoes, engine::protocols::zab::Broken::AckLdBeforeFsync, engine::protocols::zab::Broken::EpochBeforeHistory, engine::protocols::zab::Broken::KeepTail]; }
fn f1167() { let _: [engine::protocols::zab::Broken; _] = [engine::protocols::zab::Broken::HistoryByZxid, engine::protocols::zab::Broken::BroadcastUnsynced, engine::protocols::zab::Broken::HoleInDiff, engine::protocols::zab::Broken::PromiseTwice]; }
fn f1168() { let _: &[Variant<engine::protocols::zab::Broken>; 9] = &engine::protocols::zab::VARIANTS; }
fn f1171(a: NodeId) { let _: Which = Which::One(a); }
fn f1179() { let _: &&[&str] = &engine::scenario::condition::STATUSES; }
fn f1180<'a>(a: &'static str) { let _: engine::scenario::json::Path<'a> = engine::scenario::json::Path::Root(a); }
fn f1181<'a>(a: &'a engine::scenario::json::Path<'a>, b: &'a str) { let _: engine::scenario::json::Path<'a> = engine::scenario::json::Path::Field(a, b); }
fn f1182<'a>(a: &'a engine::scenario::json::Path<'a>, b: usize) { let _: engine::scenario::json::Path<'a> = engine::scenario::json::Path::Index(a, b); }
fn f1183(a: &[u8]) { let _: Result<serde_json::Value, String> = engine::scenario::json::parse(a); }
fn f1184(a: &serde_json::Value, b: u64, c: u64) { let _: Option<u64> = engine::scenario::json::unsigned(a, b, c); }
fn f1185(a: &serde_json::Value) { let _: String = engine::scenario::json::found(a); }
fn f1186(a: &impl Serialize) { let _: String = engine::scenario::json::report(a); }
fn f1187(a: &serde_json::Map<String, serde_json::Value>) { let _: String = engine::scenario::json::file(a); }
fn f1188(x: Shipped) { let _: &'static str = x.stem; let _: &'static str = x.json; }
fn f1189(a: &Shipped) { let _: Result<Scenario, String> = Shipped::scenario(a); }
fn f1190(a: &Shipped) { let _: Option<String> = Shipped::title(a); }
fn f1191() { let _: &&[Shipped] = &engine::scenario::library::LIBRARY; }
fn f1192() { let _: &&[Shipped] = &engine::scenario::library::OUTAGES; }
fn f1193() { let _: &&[Shipped] = &engine::scenario::library::PARTIAL_CONNECTIVITY; }
fn f1194() { let _: &&[Shipped] = &engine::scenario::library::BUGS; }
fn f1195(a: &str, b: &str) { let _: Option<&'static Shipped> = engine::scenario::library::bug(a, b); }
fn f1196(x: engine::scenario::library::Group) { let _: &'static str = x.title; let _: &'static [(&'static str, u64)] = x.pictures; }
fn f1197() { let _: &&[engine::scenario::library::Group] = &engine::scenario::library::GROUPS; }
fn f1198() { let _ = engine::scenario::library::all(); }
fn f1199(a: &str) { let _: Option<&'static Shipped> = engine::scenario::library::shipped(a); }
fn f1200(a: &str) { let _: Option<&'static Shipped> = engine::scenario::library::find(a); }
fn f1201() { let _: &&str = &engine::scenario::link::PREFIX; }
fn f1202(made_by: u32) { let _: Notice = Notice::OtherEngine { made_by }; }
fn f1203(a: &Recording) { let _: Result<String, String> = engine::scenario::link::encode(a); }
fn f1205(a: &str) { let _: Result<(Recording, Option<Notice>), String> = engine::scenario::link::decode(a); }
fn f1207() { let _: &usize = &engine::scenario::bounds::FILE_BYTES; }
fn f1208() { let _: &usize = &engine::scenario::bounds::LINK_BYTES; }
fn f1210() { let _: &usize = &engine::scenario::bounds::RECORDING_BYTES; }
fn f1211() { let _: &usize = &engine::scenario::bounds::STEPS; }
fn f1212() { let _: &u64 = &engine::scenario::bounds::EVENTS; }
fn f1213() { let _: &u64 = &engine::scenario::bounds::AT_MS; }
fn f1214() { let _: &usize = &engine::scenario::bounds::VALUE_BYTES; }
fn f1215() { let _: &usize = &engine::scenario::bounds::TITLE_CHARS; }
fn f1216() { let _: &usize = &engine::scenario::bounds::CONDITIONS; }
fn f1217() { let _: &usize = &engine::scenario::bounds::WATCH_CHARS; }
fn f1218() { let _: &u64 = &engine::scenario::bounds::DELAY_MS; }
fn f1219() { let _: &u32 = &engine::scenario::bounds::DRIFT_PPM; }
fn f1220() { let _: &u32 = &engine::scenario::bounds::MILLION; }
fn f1221() { let _: &u64 = &engine::scenario::bounds::DISK_US; }
fn f1222() { let _: &u16 = &engine::scenario::bounds::CLIENTS; }
fn f1223() { let _: &u32 = &engine::scenario::bounds::OPERATIONS; }
fn f1224() { let _: &u64 = &engine::scenario::bounds::CLIENT_MS; }
fn f1225() { let _: &u32 = &engine::scenario::bounds::COUNT; }
fn f1226() { let _: &u8 = &engine::checker::cluster::bounds::UNCOUNTED; }
fn f1227() { let _: &&[Name] = &engine::checker::cluster::checked_properties::PRIMARY_ORDER; }
fn f1228(x: CheckedProperties) { let _: usize = x.nodes; let _: Problem = x.problem; let _: Vec<Command> = x.commands; let _: Vec<Option<NodeId>> = x.at; let _: Vec<Command> = x.done; }
fn f1229(x: CheckedProperties) { let _: Vec<Name> = x.judged; let _: bool = x.chosen; }
fn f1230(a: &CheckedProperties, b: Name) { let _: bool = CheckedProperties::judges(a, b); }
fn f1231(a: &CheckedProperties, b: &[Name]) { let _: bool = CheckedProperties::judges_any(a, b); }
fn f1232(a: &CheckedProperties, b: Name) { let _: u64 = CheckedProperties::mark(a, b); }
fn f1233(a: &CheckedProperties, b: bool, c: &[Name]) { let _: u64 = CheckedProperties::marks_if(a, b, c); }
fn f1234(a: &CheckedProperties) { let _ = CheckedProperties::requests(a); }
fn f1235<'a>(x: EnabledStep<'a>) { let _: u64 = x.marks; }
fn f1236<'a>(a: &'a TransitionCache, b: &'a State, c: usize, d: NodeEvent, e: &'a Transition) { let _: Option<EnabledStep<'a>> = <EnabledStep<'a>>::new(a, b, c, d, e); }
fn f1237<'a>(a: &EnabledStep<'a>) { let _: bool = <EnabledStep<'a>>::is_idle(a); }
fn f1238<'a>(a: &EnabledStep<'a>, b: &[u64], c: &mut [u64]) { let _: u64 = <EnabledStep<'a>>::print(a, b, c); }
fn f1239<'a>(a: &EnabledStep<'a>, b: u64) { let _: State = <EnabledStep<'a>>::build(a, b); }
fn f1240(a: &engine::checker::cluster::goal::Condition, b: NodeId, c: &NodeSummary) { let _: bool = engine::checker::cluster::goal::Condition::is_met(a, b, c); }
fn f1241(command: Command) { let _: HistoryEvent = HistoryEvent::Requested { command }; }
fn f1242(position: u64, command: Command, deduplicated: bool) { let _: HistoryEvent = HistoryEvent::Delivered { position, command, deduplicated }; }
fn f1243(position: u64) { let _: HistoryEvent = HistoryEvent::Installed { position }; }
fn f1244(epoch: u64, log: Vec<Entry>) { let _: HistoryEvent = HistoryEvent::Leads { epoch, log }; }
fn f1245(epoch: u64, log: Vec<Entry>) { let _: HistoryEvent = HistoryEvent::Commits { epoch, log }; }
fn f1246(epoch: u64, command: Command, log: Vec<Entry>) { let _: HistoryEvent = HistoryEvent::Broadcasts { epoch, command, log }; }
fn f1247(position: u64, ballot: u64, command: Command) { let _: HistoryEvent = HistoryEvent::Proposes { position, ballot, command }; }
fn f1248(position: u64, ballot: u64, command: Command) { let _: HistoryEvent = HistoryEvent::Accepts { position, ballot, command }; }
fn f1249(ballot: u64) { let _: HistoryEvent = HistoryEvent::Promises { ballot }; }
fn f1251(x: HistoryVariables) { let _: PrimaryVariables = x.primaries; }
fn f1252(a: &mut HistoryVariables, b: &CheckedProperties, c: NodeId, d: &HistoryEvent) { let _: u64 = HistoryVariables::record(a, b, c, d); }
fn f1253(a: &CheckedProperties) { let _: HistoryVariables = HistoryVariables::new(a); }
fn f1254(a: &HistoryVariables, b: &CheckedProperties) { let _: u64 = HistoryVariables::seen(a, b); }
fn f1255(a: &HistoryVariables, b: Command) { let _: bool = HistoryVariables::has_delivered(a, b); }
fn f1256(a: &HistoryVariables, b: usize) { let _: Option<Command> = HistoryVariables::decision(a, b); }
fn f1257(a: &HistoryVariables) { let _: usize = HistoryVariables::places(a); }
fn f1258(a: &HistoryVariables, b: &NodePermutation) { let _: HistoryVariables = HistoryVariables::renamed(a, b); }
fn f1259(a: &mut HistoryVariables, b: &CheckedProperties, c: Vec<(Entry, u64)>) { HistoryVariables::set_committed(a, b, c); }
fn f1260(a: &mut HistoryVariables, b: &CheckedProperties, c: PrimaryVariables) { HistoryVariables::set_primaries(a, b, c); }
fn f1261(x: CounterexampleRun) { let _: Scenario = x.scenario; let _: Vec<Intervention> = x.interventions; let _: Option<Scenario> = x.file; let _: Vec<Property> = x.violated; }
fn f1262(a: &CounterexampleRun) { let _: Recording = CounterexampleRun::recording(a); }
fn f1263(a: &Scenario, b: &[TraceStep], c: bool) { let _: Result<CounterexampleRun, String> = engine::checker::cluster::manual_run::of(a, b, c); }
fn f1264(x: engine::checker::cluster::node_step::Member) { let _: NodeId = x.node; let _: Option<u32> = x.state; let _: u32 = x.disk; let _: Vec<ArmedTimer> = x.timers; let _: u32 = x.fired; }
fn f1265(x: ArmedTimer) { let _: u8 = x.timer; let _: (u64, u64) = x.range; }
fn f1266(x: StepResult) { let _: engine::checker::cluster::node_step::Member = x.member; let _: Vec<(NodeId, u32)> = x.sent; let _: Vec<HistoryEvent> = x.history_events; let _: Vec<(u32, u32)> = x.answers; let _: Option<u32> = x.cut; }
fn f1267(x: StepRequest) { let _: engine::erased::handlers::Input = x.input; let _: bool = x.lost; let _: Option<u32> = x.cut; let _: bool = x.restart; let _: bool = x.own_messages; }
fn f1268(x: StepRequest) { let _: HandlerOptions = x.options; let _: bool = x.timer_order; let _: RecordedFacts = x.recorded; }
fn f1269(x: RecordedFacts) { let _: bool = x.requests; let _: bool = x.commits; let _: bool = x.leader_logs; let _: bool = x.proposals; let _: bool = x.acceptances; }
fn f1270(x: RecordedFacts) { let _: bool = x.promises; let _: bool = x.deletions; let _: bool = x.broadcasts; }
fn f1271(a: &mut dyn ErasedProtocol, b: &engine::checker::cluster::node_step::Member, c: StepRequest, d: bool) { let _: Vec<StepResult> = engine::checker::cluster::node_step::all(a, b, c, d); }
fn f1272(x: PendingMessage) { let _: NodeId = x.from; let _: NodeId = x.to; let _: u32 = x.slot; let _: Option<u32> = x.id; }
fn f1273(a: &World) { let _: (Vec<PendingMessage>, Vec<Vec<u8>>) = engine::checker::cluster::pending::pending(a); }
fn f1274(x: GoalState) { let _: State = x.state; let _: Vec<ClusterStep> = x.steps; }
fn f1275(x: StageResults) { let _: Vec<GoalState> = x.reached; let _: u64 = x.unique; let _: u64 = x.generated; let _: Option<(usize, Vec<ClusterStep>)> = x.broken; let _: String = x.missed; }
fn f1276(x: StageResults) { let _: Option<StopReason> = x.ended; }
fn f1277<'a>(x: AfterGoals<'a>) { let _: &'a ClusterModel = x.model; let _: &'a [GoalState] = x.starts; }
fn f1278(a: &ProtocolInfo, b: Name) { let _: bool = engine::checker::cluster::start::judges(a, b); }
fn f1279() { let _: &u8 = &engine::checker::cluster::start::MAX_COMMANDS; }
fn f1280(a: &mut [u64], b: &[u64]) { engine::checker::cluster::state::add(a, b); }
fn f1281(a: &mut [u64], b: &[u64]) { engine::checker::cluster::state::subtract(a, b); }
fn f1282(a: &TransitionCache, b: &mut [u64], c: &[u32]) { engine::checker::cluster::state::add_queues(a, b, c); }
fn f1283(a: &TransitionCache, b: &mut engine::checker::cluster::state::InFlight, c: u32) { engine::checker::cluster::state::send(a, b, c); }
fn f1284(x: TraceStep) { let _: NodeId = x.node; let _: TraceAction = x.what; let _: Vec<(u32, u32)> = x.answers; let _: Option<u32> = x.cut; }
fn f1285(from: NodeId, kind: u8, digest: u64, gist: u64, fields: Vec<(&'static str, String)>) { let _: TraceAction = TraceAction::Deliver { from, kind, digest, gist, fields }; }
fn f1286(a: u8) { let _: TraceAction = TraceAction::Fire(a); }
fn f1287(a: u8) { let _: TraceAction = TraceAction::Ask(a); }
fn f1289(x: Transition) { let _: u32 = x.member; let _: Box<[u32]> = x.envelopes; let _: u32 = x.history_events; let _: bool = x.crashes; let _: bool = x.idle; }
fn f1290(x: Transition) { let _: Box<[(u32, u32)]> = x.answers; let _: Option<u32> = x.cut; }
fn f1291(x: TransitionCache) { let _: Box<dyn ErasedProtocol> = x.handlers; let _: CheckedProperties = x.checked; let _: ClusterBounds = x.bounds; let _: EnabledReductions = x.reductions; let _: Channels = x.channels; }
fn f1292(x: TransitionCache) { let _: bool = x.lockstep; let _: bool = x.sends_shortcuts; let _: bool = x.begins_with_own_message; let _: u64 = x.last_epoch; let _: bool = x.bounded; }
fn f1293(a: Box<dyn ErasedProtocol>, b: CheckedProperties, c: ClusterBounds, d: EnabledReductions, e: bool) { let _: TransitionCache = TransitionCache::new(a, b, c, d, e); }
fn f1294(a: &TransitionCache, b: u32) { let _: &engine::checker::cluster::node_step::Member = TransitionCache::member(a, b); }
fn f1295(a: &TransitionCache, b: u32) { let _: &[u64] = TransitionCache::member_prints(a, b); }
fn f1296(a: &TransitionCache, b: u32) { let _: &Envelope = TransitionCache::envelope(a, b); }
fn f1297(a: &TransitionCache, b: u32, c: usize) { let _: u64 = TransitionCache::envelope_print(a, b, c); }
fn f1298(a: &TransitionCache, b: u32) { let _: &[u64] = TransitionCache::envelope_prints(a, b); }
fn f1299(a: &TransitionCache, b: u32, c: u32) { let _: bool = TransitionCache::is_obsolete(a, b, c); }
fn f1300(a: &TransitionCache) { let _: bool = TransitionCache::drops_obsolete(a); }
fn f1301(a: &TransitionCache, b: u32) { let _: bool = TransitionCache::is_own(a, b); }
fn f1302(a: &TransitionCache, b: u32, c: u32) { let _: bool = TransitionCache::supersedes(a, b, c); }
fn f1303(a: &TransitionCache, b: u32) { let _: &HistoryVariables = TransitionCache::history(a, b); }
fn f1304(a: &TransitionCache, b: u32) { let _: &[u64] = TransitionCache::history_prints(a, b); }
fn f1305(a: &TransitionCache, b: &mut [u64], c: UsedBudget, d: impl Fn(u64, u64) -> u64) { TransitionCache::combine_used_prints(a, b, c, d); }
fn f1306(a: &TransitionCache, b: usize) { let _: &NodePermutation = TransitionCache::permutation(a, b); }
fn f1307(a: &TransitionCache) { let _: usize = TransitionCache::permutations(a); }
fn f1308(a: &mut TransitionCache, b: HistoryVariables) { let _: u32 = TransitionCache::put_history(a, b); }
fn f1309(a: &mut TransitionCache, b: engine::checker::cluster::node_step::Member) { let _: u32 = TransitionCache::put_member(a, b); }
fn f1310(a: &mut TransitionCache, b: Envelope) { let _: u32 = TransitionCache::put_envelope(a, b); }
fn f1311(a: &TransitionCache, b: u32, c: NodeEvent) { let _: Option<u32> = TransitionCache::transitions_of(a, b, c); }
fn f1312(a: &TransitionCache, b: u32) { let _: &[Transition] = TransitionCache::transitions(a, b); }
fn f1313(a: &mut TransitionCache, b: u32, c: NodeEvent) { let _: u32 = TransitionCache::find(a, b, c); }
fn f1314(a: &TransitionCache) { let _: bool = TransitionCache::restarts(a); }
fn f1315(a: &TransitionCache) { let _: bool = TransitionCache::restarts_at_once(a); }
fn f1316(a: &TransitionCache) { let _: u8 = TransitionCache::timers(a); }
fn f1317(a: &TransitionCache) { let _: bool = TransitionCache::can_crash(a); }
fn f1318(a: &TransitionCache, b: &engine::checker::cluster::node_step::Member) { let _: bool = TransitionCache::has_exhausted_timer(a, b); }
fn f1319(a: &TransitionCache, b: &mut engine::checker::cluster::node_step::Member) { TransitionCache::disarm(a, b); }
fn f1320(a: &TransitionCache, b: u32) { let _: &[HistoryEvent] = TransitionCache::history_events(a, b); }
fn f1321(a: &TransitionCache, b: u32, c: u32) { let _: Option<(u32, u64)> = TransitionCache::recorded(a, b, c); }
fn f1322(a: &TransitionCache, b: &HistoryEvent) { let _: bool = TransitionCache::records(a, b); }
fn f1323(a: &mut TransitionCache, b: u32, c: u32) { TransitionCache::record(a, b, c); }
fn f1324(a: &TransitionCache, b: u32, c: u32) { let _: Option<bool> = TransitionCache::matched(a, b, c); }
fn f1325(a: &mut TransitionCache, b: u32, c: u32) { let _: bool = TransitionCache::find_match(a, b, c); }
fn f1326(a: &TransitionCache) { let _: [usize; 4] = TransitionCache::sizes(a); }
fn f1327(x: UsedBudget) { let _: u32 = x.0; }
fn f1328(a: UsedBudget) { let _: u8 = UsedBudget::crashes(a); }
fn f1329(a: UsedBudget) { let _: u8 = UsedBudget::retries(a); }
fn f1330(a: UsedBudget) { let _: u8 = UsedBudget::lost_disks(a); }
fn f1331(a: UsedBudget, b: u8) { let _: bool = UsedBudget::has_asked(a, b); }
fn f1332(a: &mut UsedBudget) { UsedBudget::crash(a); }
fn f1333(a: &mut UsedBudget) { UsedBudget::lose_disk(a); }
fn f1334(a: &mut UsedBudget, b: u8) { UsedBudget::ask(a, b); }
fn f1335(a: UsedBudget, b: impl Fn(u32) -> u32) { let _: UsedBudget = UsedBudget::permuted(a, b); }
fn f1336(a: &impl DecisionHistory, b: Command) { let _: Option<Command> = engine::properties::rules::agreement::violation(a, b); }
fn f1337(a: &impl BroadcastHistory, b: NodeId, c: &BroadcastMessage) { let _: Option<(NodeId, u32)> = engine::properties::rules::causal_order::violation(a, b, c); }
fn f1338() { let _: &&[Name] = &engine::properties::rules::election_safety::NAMES; }
fn f1339(a: &impl LogHistory, b: NodeId, c: u64) { let _: Option<NodeId> = engine::properties::rules::election_safety::violation(a, b, c); }
fn f1340(a: &impl BroadcastHistory, b: NodeId, c: &BroadcastMessage) { let _: Option<u32> = engine::properties::rules::fifo_order::violation(a, b, c); }
fn f1341(a: &impl PrimaryHistory, b: NodeId, c: Entry) { let _: Option<u64> = engine::properties::rules::global_primary_order::violation(a, b, c); }
fn f1342(a: &impl DecisionHistory, b: NodeId, c: Command) { let _: Option<Command> = engine::properties::rules::integrity::violation(a, b, c); }
fn f1343(a: Option<u64>) { let _: bool = engine::properties::rules::leader_append_only::is_violated(a); }
fn f1344() { let _: &&[Name] = &engine::properties::rules::leader_completeness::NAMES; }
fn f1345<'a, H: LogHistory>(a: &'a H, b: u64, c: H::Log<'a>) { let _: Option<u64> = engine::properties::rules::leader_completeness::violation_by_election::<H>(a, b, c); }
fn f1346<'a, H: LogHistory>(a: &'a H, b: u64, c: H::Log<'a>) { let _: Option<(u64, NodeId)> = engine::properties::rules::leader_completeness::violation_by_commit::<H>(a, b, c); }
fn f1347(a: &impl PrimaryHistory, b: NodeId, c: Entry) { let _: Option<Command> = engine::properties::rules::local_primary_order::violation(a, b, c); }
fn f1348<L: Log>(a: L, b: L, c: u64) { let _: Option<u64> = engine::properties::rules::log_matching::violation::<L>(a, b, c); }
fn f1349<T>(a: Command, b: Option<&T>) { let _: bool = engine::properties::rules::no_creation::is_violated::<T>(a, b); }
fn f1350(a: &BroadcastMessage, b: NodeId) { let _: bool = engine::properties::rules::no_duplication::is_violated(a, b); }
fn f1351(a: &impl DeliveryHistory, b: u64) { let _: Option<u64> = engine::properties::rules::no_duplication::earlier_position(a, b); }
fn f1352() { let _: &&[Name] = &engine::properties::rules::one_value_per_ballot::NAMES; }
fn f1353(a: impl IntoIterator<Item = Command>, b: Command) { let _: Option<Command> = engine::properties::rules::one_value_per_ballot::violation(a, b); }
fn f1354(a: &impl BallotHistory, b: u64, c: u64, d: Command) { let _: Option<(NodeId, u64, Command)> = engine::properties::rules::p2c::violation_by_proposal(a, b, c, d); }
fn f1355(a: &impl BallotHistory, b: u64, c: u64) { let _: Option<(u64, Command)> = engine::properties::rules::p2c::violation_by_acceptance(a, b, c); }
fn f1356<'a, H: LogHistory>(a: &'a H, b: H::Log<'a>) { let _: Option<u64> = engine::properties::rules::prefix_consistency::violation::<H>(a, b); }
fn f1357<'a, H: PrimaryHistory>(a: &'a H, b: u64, c: H::Log<'a>) { let _: Option<Entry> = engine::properties::rules::primary_integrity::violation_by_broadcast::<H>(a, b, c); }
fn f1358<'a, H: PrimaryHistory>(a: &'a H, b: H::Log<'a>) { let _: Option<u64> = engine::properties::rules::primary_integrity::violation_by_delivery::<H>(a, b); }
fn f1359(a: u64, b: u64) { let _: bool = engine::properties::rules::promises_never_decrease::is_violated(a, b); }
fn f1360() { let _: &&[Name] = &engine::properties::rules::state_machine_safety::NAMES; }
fn f1361(a: &impl DeliveryHistory, b: u64, c: Command) { let _: Option<Command> = engine::properties::rules::state_machine_safety::violation(a, b, c); }
fn f1362(a: &impl DeliveryHistory, b: NodeId, c: u64) { let _: Option<u64> = engine::properties::rules::state_machine_safety::gap(a, b, c); }
fn f1363(a: &impl BroadcastHistory, b: NodeId, c: &BroadcastMessage) { let _: Option<(NodeId, u32)> = engine::properties::rules::total_order::violation(a, b, c); }
fn f1364(a: &impl DecisionHistory, b: Command) { let _: bool = engine::properties::rules::validity::is_violated(a, b); }
fn f1365(x: engine::protocols::ben_or::config::Config) { let _: u8 = x.n; let _: usize = x.f; let _: usize = x.need; let _: (u64, u64) = x.retry; let _: bool = x.global_coin; }
fn f1366(x: engine::protocols::ben_or::config::Config) { let _: Option<engine::protocols::ben_or::variant::Broken> = x.broken; }
fn f1367(a: &Setup<'_>) { let _: Result<engine::protocols::ben_or::config::Config, String> = engine::protocols::ben_or::config::Config::read(a); }
fn f1368() { let _: &&ProtocolInfo = &engine::protocols::ben_or::config::INFO; }
fn f1369(round: u64, value: Value) { let _: BenOrMessage = BenOrMessage::Report { round, value }; }
fn f1370(round: u64, value: Option<Value>) { let _: BenOrMessage = BenOrMessage::Proposal { round, value }; }
fn f1371(value: Value, known: NodeSet) { let _: BenOrMessage = BenOrMessage::Decided { value, known }; }
fn f1372(x: engine::protocols::ben_or::stable::Disk) { let _: u64 = x.round; let _: Value = x.estimate; let _: Option<Option<Value>> = x.proposal; let _: Option<Value> = x.decided; }
fn f1373(round: u64, estimate: Value, proposal: Option<Option<Value>>) { let _: engine::protocols::ben_or::stable::Write = engine::protocols::ben_or::stable::Write::Round { round, estimate, proposal }; }
fn f1374(value: Value) { let _: engine::protocols::ben_or::stable::Write = engine::protocols::ben_or::stable::Write::Decided { value }; }
fn f1375() { let _: [engine::protocols::ben_or::variant::Broken; _] = [engine::protocols::ben_or::variant::Broken::MajorityOfReceived, engine::protocols::ben_or::variant::Broken::DecideOnOne, engine::protocols::ben_or::variant::Broken::AdoptLate, engine::protocols::ben_or::variant::Broken::FallSilent, engine::protocols::ben_or::variant::Broken::GlobalCoin]; }
fn f1376() { let _: [engine::protocols::ben_or::variant::Broken; _] = [engine::protocols::ben_or::variant::Broken::HalfMayFail]; }
fn f1377() { let _: &[Variant<engine::protocols::ben_or::variant::Broken>; 6] = &engine::protocols::ben_or::variant::VARIANTS; }
fn f1378(x: engine::protocols::floodset::config::Config) { let _: u8 = x.n; let _: u32 = x.rounds; let _: u64 = x.round_us; let _: Option<engine::protocols::floodset::variant::Broken> = x.broken; }
fn f1379(a: &Setup<'_>) { let _: Result<engine::protocols::floodset::config::Config, String> = engine::protocols::floodset::config::Config::read(a); }
fn f1380() { let _: &&ProtocolInfo = &engine::protocols::floodset::config::INFO; }
fn f1381(x: Flood) { let _: u32 = x.instance; let _: u32 = x.round; let _: Vec<Command> = x.w; }
fn f1382(x: engine::protocols::floodset::stable::Disk) { let _: u32 = x.begun; }
fn f1383(x: Begun) { let _: u32 = x.0; }
fn f1384() { let _: [engine::protocols::floodset::variant::Broken; _] = [engine::protocols::floodset::variant::Broken::OneRoundLess, engine::protocols::floodset::variant::Broken::OwnOnly, engine::protocols::floodset::variant::Broken::FirstQuietRound]; }
fn f1385() { let _: &[Variant<engine::protocols::floodset::variant::Broken>; 3] = &engine::protocols::floodset::variant::VARIANTS; }
fn f1386(x: engine::protocols::paxos::config::Config) { let _: u8 = x.n; let _: usize = x.quorum; let _: bool = x.distinguished_learner; let _: Option<engine::protocols::paxos::variant::Broken> = x.broken; }
fn f1387(a: &Setup<'_>) { let _: Result<engine::protocols::paxos::config::Config, String> = engine::protocols::paxos::config::Config::read(a); }
fn f1388(a: &engine::protocols::paxos::config::Config, b: Ballot) { let _: (u64, u64) = engine::protocols::paxos::config::Config::active_wait(a, b); }
fn f1389(a: &engine::protocols::paxos::config::Config, b: Ballot) { let _: (u64, u64) = engine::protocols::paxos::config::Config::standby_wait(a, b); }
fn f1390(a: &engine::protocols::paxos::config::Config) { let _: (u64, u64) = engine::protocols::paxos::config::Config::longest_wait(a); }
fn f1391() { let _: &&ProtocolInfo = &engine::protocols::paxos::config::INFO; }
fn f1392(ballot: Ballot) { let _: PaxosMessage = PaxosMessage::Prepare { ballot }; }
fn f1393(ballot: Ballot, accepted: Option<engine::protocols::paxos::stable::Proposal>) { let _: PaxosMessage = PaxosMessage::Promise { ballot, accepted }; }
fn f1394(ballot: Ballot, command: Command) { let _: PaxosMessage = PaxosMessage::Accept { ballot, command }; }
fn f1395(ballot: Ballot, command: Command) { let _: PaxosMessage = PaxosMessage::Accepted { ballot, command }; }
fn f1396(ballot: Ballot, promised: Ballot) { let _: PaxosMessage = PaxosMessage::Nack { ballot, promised }; }
fn f1397(chosen: engine::protocols::paxos::stable::Proposal, known: NodeSet) { let _: PaxosMessage = PaxosMessage::Decided { chosen, known }; }
fn f1398(x: engine::protocols::paxos::stable::Proposal) { let _: Ballot = x.ballot; let _: Command = x.command; }
fn f1399(x: engine::protocols::paxos::stable::Disk) { let _: Ballot = x.tried; let _: Option<Command> = x.proposal; let _: Ballot = x.promised; let _: Option<engine::protocols::paxos::stable::Proposal> = x.accepted; let _: Option<engine::protocols::paxos::stable::Proposal> = x.decided; }
fn f1400(tried: Ballot, proposal: Option<Command>) { let _: engine::protocols::paxos::stable::Write = engine::protocols::paxos::stable::Write::Proposer { tried, proposal }; }
fn f1401(promised: Ballot, accepted: Option<engine::protocols::paxos::stable::Proposal>) { let _: engine::protocols::paxos::stable::Write = engine::protocols::paxos::stable::Write::Acceptor { promised, accepted }; }
fn f1402(decided: engine::protocols::paxos::stable::Proposal) { let _: engine::protocols::paxos::stable::Write = engine::protocols::paxos::stable::Write::Learner { decided }; }
fn f1403() { let _: [engine::protocols::paxos::variant::Broken; _] = [engine::protocols::paxos::variant::Broken::VolatileRound, engine::protocols::paxos::variant::Broken::PromiseWithoutPersist, engine::protocols::paxos::variant::Broken::AcceptLeavesPromise, engine::protocols::paxos::variant::Broken::OwnValue, engine::protocols::paxos::variant::Broken::AnyValue]; }
fn f1404() { let _: [engine::protocols::paxos::variant::Broken; _] = [engine::protocols::paxos::variant::Broken::CountPerValue, engine::protocols::paxos::variant::Broken::CountMessages, engine::protocols::paxos::variant::Broken::DecideOnOne, engine::protocols::paxos::variant::Broken::NoBackoff, engine::protocols::paxos::variant::Broken::IdFirst]; }
fn f1405() { let _: &[Variant<engine::protocols::paxos::variant::Broken>; 10] = &engine::protocols::paxos::variant::VARIANTS; }
fn f1406(x: Link) { let _: u64 = x.follower; let _: u64 = x.leader; let _: u32 = x.number; }
fn f1407(a: &mut Channel, b: u32) { let _: Fit = Channel::take(a, b); }
fn f1408(a: &mut Channel) { let _: u32 = Channel::give(a); }
