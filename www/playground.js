// The engine for the JavaScript of other pages: `import { Run } from "https://…/playground.js"`; see docs/javascript.md.
import { Run, audit, check, engine, grade, gradeClass, handout, linearize, list, namedFiles, position } from "./consensus-playground.js";
import { startProgram } from "./scripts/loader/program.js";

await startProgram();

export { Run, audit, check, engine, grade, gradeClass, handout, linearize, list, namedFiles, position };
export { Trial, allowCode, codeOf, describeCode, linkOfCode, readExercise, readSubmission, readSubmissions, useInterpreter } from "./consensus-playground.js";
