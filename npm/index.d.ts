/// <reference lib="esnext.disposable" />
export { Run, check, engine, linearize, list } from "./site/consensus-playground.js";
export type {
  Catalogue,
  Check,
  CheckAnswer,
  CheckProgress,
  CheckUpdate,
  Intervention,
  Linearizability,
  MessageSelection,
  NodeName,
  NodeReport,
  PropertyReport,
  Question,
  Report,
} from "./site/consensus-playground.js";
