/** The value of a field. An editor offers those of `T`; the engine judges the value, and accepts other spellings of a word. */
export type Field<T> = T | {} | null | undefined;

/**
 * An object with the fields of `T`. An object literal can have no other field. The other alternatives accept an object whose
 * fields the compiler does not know: no name of a field fits the pattern, but a `Record<string, unknown>` does.
 */
export type Fields<T> = T | { readonly [name: `\0${string}`]: unknown } | { toJSON(): unknown } | null | undefined;

/** An array of `T`. The second alternative accepts an `unknown[]`, but no array literal. */
export type List<T> = readonly T[] | { readonly [index: number]: unknown; readonly length: number; readonly 0?: never } | null | undefined;

/** An object, or the text or the bytes of its JSON. */
export type Input<T> = NonNullable<Fields<T>> | string | Uint8Array | ArrayBuffer;

/** A node by its number, or by the role that it has when the intervention takes place. */
export type NodeName = number | `n${number}` | "leader" | "follower";

/** Selects messages, the oldest first. `count` is 1 by default. */
export interface MessageSelection {
  match?: { from?: NodeName; to?: NodeName; kind?: string; skip?: number };
  count?: number | "all";
}

/** A verb of a script, or an action on the message with the number `id`. See docs/file-formats.md. */
export type Intervention =
  | { do: "propose"; node: NodeName; value: string; retry?: boolean }
  | { do: "crash" | "pause" | "resume"; node: NodeName }
  | { do: "restart"; node: NodeName; disk?: "kept" | "lost" }
  | { do: "partition"; groups: NodeName[][] }
  | { do: "cut" | "join"; from: NodeName; to: NodeName }
  | ({ do: "drop" | "duplicate" | "deliver" } & MessageSelection)
  | ({ do: "delay"; by_ms: number } & MessageSelection)
  | { do: "slow"; node: NodeName; to?: NodeName; by_ms: number }
  | { do: "skew"; node: NodeName; by_ms?: number; ppm?: number }
  | { do: "destabilize"; min_ms: number; max_ms: number; share?: number }
  | { do: "fire"; node: NodeName; timer: string }
  | { do: "heal" | "stabilize" | "start-adversary" | "stop-adversary" | "settle" | "disable-tcp" }
  | { do: "suspend" | "hand-back" }
  | { do: "deliver-message" | "hold-message" | "release-message" | "duplicate-message" | "drop-message"; id: number }
  | { do: "delay-message"; id: number; by_ms: number }
  | { do: "take-over"; seed: number };

/** The report of a run. docs/file-formats.md describes its fields. */
export interface Report {
  scenario: string;
  protocol: string;
  variant: string;
  settings: Record<string, boolean | number | number[]>;
  engine: number;
  ended: { at_ms: number; because: string };
  events: number;
  interventions: (Intervention & { event: number })[];
  faults: { event: number; at_ms: number; what: string }[];
  nodes: NodeReport[];
  leaders: { node: number; epoch: number; from_ms: number; to_ms: number | null }[];
  messages: Record<string, { sent: number; delivered: number; dropped: number }>;
  in_flight: { id: number; kind: string; from: number; to: number; sent_ms: number; arrives_ms: number | null }[];
  totals: { interventions: number; faults: number; leaders: number; in_flight: number };
  properties: PropertyReport[];
  assumptions: { broken: string; at_ms: number; by: string }[];
  stalled: { cause: string; why: string; nodes: number[] } | null;
  trace_hash: string;
  commit_latency?: { commands: number; median_ms: number; max_ms: number } | null;
}

/** A node in a report. */
export interface NodeReport {
  id: number;
  up: boolean;
  role: string;
  epoch: number;
  committed: number;
  timers: { timer: string; at_ms: number | null }[];
  variables: Record<string, unknown>;
  applied: number;
  delivered: string[];
  log: { position: number; epoch: number; value: string; committed: boolean }[];
  state: string;
}

/** A property in a report, with the event that decided its status. */
export interface PropertyReport {
  name: string;
  status: "holds" | "violated" | "pending" | "stalled" | "inconclusive" | "not promised";
  event: number | null;
  why: string | null;
}

/** The bounds of a search. See docs/model-checking.md. */
export interface Question {
  order?: "breadth" | "depth";
  crashes?: number;
  /** The nodes that may crash. */
  crashes_at?: number[];
  lost_disks?: number;
  restarts?: boolean;
  /** How often each timer of each node may fire, or that number by timer: `{ Election: 2, "Heartbeat@0": 1 }`. */
  timeouts?: number | Record<string, number>;
  epochs?: number;
  commands?: number;
  retries?: number;
  clients_stay?: boolean;
  /** The reductions to switch off. */
  without?: string[];
  /** The properties to judge; by default all that the protocol promises. */
  properties?: string[];
  states?: number;
  depth?: number;
  megabytes?: number;
  /** Takes this many random walks in place of a search. Only `seed` and `steps` may be given with it. */
  walks?: number;
  seed?: number;
  /** The most steps of one walk. */
  steps?: number;
}

/** What a search tells: `progress` many times, then `answer` or `error`. */
export interface CheckUpdate {
  progress?: CheckProgress;
  answer?: CheckAnswer;
  error?: string;
}

/** How far a search has come. `levels` holds the number of distinct states at each complete depth. */
export interface CheckProgress {
  generated: number;
  distinct: number;
  depth: number;
  waiting: number;
  bytes: number;
  rate: number;
  ms: number;
  levels: number[];
}

/**
 * The answer of a search. It has `steps`, `link`, `scenario` and `no_run` only if a property is violated. That of random walks
 * has `walks` and `why` in place of the fields from `generated` to `heuristics`, and of `seen`.
 */
export interface CheckAnswer {
  protocol: string;
  variant: string;
  nodes: number;
  verdict: string;
  exhausted: boolean;
  inconclusive: boolean;
  violated: string | null;
  generated: number;
  distinct: number;
  depth: number;
  bounds: Record<string, number>;
  goals: string[];
  epochs_left_out: boolean;
  clients_left_out: boolean;
  commands_left_out: number;
  reductions: string[];
  heuristics: string[];
  judged: string[];
  seen: Record<string, number>;
  walks?: {
    count: number; steps: number; most_steps: number; seed: number; nodes: number[]; restarts: boolean;
    with_delivery: number; with_second_leader: number; shortened_from: number | null;
  };
  why?: string | null;
  steps?: string[];
  link?: string | null;
  scenario?: object | null;
  no_run?: string | null;
}

/** The first line of a trace. See docs/file-formats.md. */
export interface TraceHead { trace: 1; protocol: string; variant: string; nodes: number }

export type TraceCommand = { value: string; client: number; serial: number } | { noop: true };

export interface TraceMessage {
  id: number; from: number; to: number; type: string; fields: Record<string, unknown>; handler: number;
  phase?: string; face?: 1 | 2; copy_of?: number; lost?: true;
}

/** One event of a trace. What it has not done is left out. */
export interface TraceEvent {
  event: number; time_us: number; kind: string; node?: number; peer?: number; cause?: number;
  message?: TraceMessage; timer?: string; request?: TraceCommand;
  rules?: { name: string; text: string }[]; facts?: ({ fact: string } & Record<string, unknown>)[];
  writes?: number; durable?: number[]; sent?: TraceMessage[];
  delivered?: { position: number; command: TraceCommand }[]; answered?: TraceCommand[];
  state?: { role: string; epoch: number; last: number; committed: number }; violated?: string;
}

/** The verdict on a history, with what proves it. See docs/histories.md. */
export type Linearizability = { operations: number; notes?: string[] } & (
  | { linearizable: true; witness: number[] }
  | { linearizable: false; witness: { prefix: number; key: string | null; operations: number[]; why: string } }
  | { linearizable: null; witness: { unsettled: string } }
);

/** A line of a message log. */
export interface LoggedEvent {
  file: string;
  line: number;
  node: string;
  event: string;
}

/** An event that breaks a rule of Raft, and the earlier events that show it. */
export interface AuditFinding {
  rule: string;
  sentence: string;
  at: LoggedEvent;
  evidence: LoggedEvent[];
  scenario: string;
}

/** The report on a message log. See docs/histories.md. */
export interface AuditReport {
  /** `"passed"` only if every event was read and checked, without a finding or a suspicion. */
  verdict: "passed" | "violated" | "inconclusive";
  is_raft: boolean;
  events: number;
  nodes: string[];
  /** The first mistake that the log proves. */
  finding: AuditFinding | null;
  /** Mistakes that rest on a guess. */
  suspicions: (AuditFinding & { guess: string; remedy: string })[];
  /** If the commits stop: the last commit, and what has repeated since. */
  stall: { sentence: string; at: LoggedEvent | null }[];
  checked: string[];
  unchecked: string[];
  /** `field_of` is null for the name of a type, and for that of a kind of event. */
  unknown_names: { name: string; field_of: string | null; is_kind: boolean }[];
  /** `used` and the counts in `unused` add up to `total`. */
  lines: {
    total: number;
    used: number;
    unused: {
      reason: string;
      count: number;
      may_hide_events: boolean;
      example: { file: string; line: number; text: string };
      remedy: string | null;
    }[];
  };
  notices: string[];
}

/** All protocols. */
export interface Catalogue {
  protocols: {
    id: string;
    title: string;
    about: string;
    problem: "one value" | "broadcast" | "replicated";
    timing: "synchronous" | "partially-synchronous" | "asynchronous";
    values: string[];
    words: { epoch: string; position: string; leader: string };
    variants: { id: string; title: string; code?: string; rule?: string; source?: string; breaks?: string }[];
    properties: string[];
    messages: string[];
    timers: string[];
    settings: {
      name: string;
      type: "flag" | "integer" | "range";
      default: boolean | number | number[];
      min?: number;
      max?: number;
      about: string;
    }[];
  }[];
}
