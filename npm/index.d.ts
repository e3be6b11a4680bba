/// <reference lib="esnext.disposable" />
export { Run, check, engine, grade, gradeClass, handout, linearize, list, namedFiles } from "./site/consensus-playground.js";
export type {
  Catalogue,
  Check,
  CheckAnswer,
  CheckProgress,
  CheckUpdate,
  Grade,
  GradeClassOptions,
  GradeOptions,
  Handout,
  HandoutOptions,
  Intervention,
  Linearizability,
  Mark,
  Marks,
  MessageSelection,
  NodeName,
  NodeReport,
  PropertyReport,
  Question,
  Report,
} from "./site/consensus-playground.js";
