// The code editor of the workbench, for `src/browser/workbench/editor.rs`. The page loads this module when it is first needed.
import { Editor } from "./editor.js";

/**
 * @param {(text: string) => void} onEdit
 * @param {() => void} onRun
 */
export const createEditor = (onEdit, onRun) => new Editor(onEdit, onRun);
