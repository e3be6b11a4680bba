//! The JavaScript function `position` and its TypeScript types; see `docs/positions.md`.
//!
//! A *position* is a cluster state that a user types in, such as the Raft logs from an exam question, with one row per
//! node. The report says whether the protocol can reach that state, and links to simulated runs as evidence.

use super::{js_error, read_text, to_js};
use consensus_position::report::Report;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** A place in a position. Rows and columns count from 0. An acceptor has its promise in column 0, and its proposal in column 1. */
export interface PositionCell {
  row: number;
  column: number;
}

export interface PositionFinding {
  text: string;
  cells: PositionCell[];
  /** The link of a run that opens at the position, and then does what the text says can happen. */
  run: string | null;
}

/** The answer to a position. Row `i` is node `i` in every run. A result is null if the position is impossible or leaves it open. */
export type PositionReport = {
  /** Whether the position can occur, or null if the search gave up. */
  possible: boolean | null;
  /** The verdict and its findings, as one paragraph. */
  why: string;
  /** The address of the position, from its `#` on. */
  link: string;
  names: string[];
  assumptions: string;
  /** The cells that make the position impossible, or that break an order. */
  at_fault: PositionCell[];
  /** The entries that can still be lost. */
  at_risk: PositionCell[];
  findings: PositionFinding[];
  /** One for each row, or none. */
  remarks: PositionFinding[];
  details: { title: string; findings: PositionFinding[] }[];
  /** Each term or ballot of `run`, with the text of the position at its end. */
  story: { title: string; caption: string; leader: number | null; state: string }[];
  /** The link of a run that reaches the position. */
  run: string | null;
} & (
  | {
      kind: "raft";
      /** The nodes that can win the next election. */
      electable: number[] | null;
      /** The number of entries that every later leader has. */
      safe: number | null;
    }
  | { kind: "paxos"; chosen: string | null }
  | { kind: "broadcast"; fifo: boolean | null; causal: boolean | null; total: boolean | null }
);
"#;

/// Decides whether Raft logs, Paxos acceptors or a broadcast diagram can occur, and what follows from them. Takes the
/// text of a position, the bytes of its file or its link, and returns the object that `consensus position --json`
/// prints.
#[wasm_bindgen(unchecked_return_type = "PositionReport")]
pub fn position(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer")] source: &JsValue,
) -> Result<JsValue, JsError> {
    let source = read_text(source, "position expects the text or the link of a position")?;
    let report = Report::of(&source).map_err(js_error)?;
    to_js(&report.json().map_err(js_error)?)
}
