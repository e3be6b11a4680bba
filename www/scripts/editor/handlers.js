// Finds the handlers of a protocol in its source, without running it.
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";

/** The time that the parser may take, ms. It needs far less, but a busy machine must not leave a handler unlit. */
const PARSE_MS = 2000;

/**
 * Returns the first and the last line of a handler, or nothing if the source does not spell it out.
 * @param {import("@codemirror/state").EditorState} state
 * @param {string} name
 * @returns {[number, number] | undefined}
 */
export function handlerLines(state, name) {
  const tree = ensureSyntaxTree(state, state.doc.length, PARSE_MS) ?? syntaxTree(state);
  const text = (/** @type {{from: number, to: number} | null} */ node) => (node ? state.sliceDoc(node.from, node.to) : "");
  /** @type {Map<string, {from: number, to: number}>} */
  const functions = new Map();
  /** @type {{from: number, to: number} | undefined} */
  let property;
  let target = "";
  tree.iterate({
    enter({ node }) {
      if (node.name === "FunctionDeclaration" || node.name === "VariableDeclaration") {
        functions.set(text(node.getChild("VariableDefinition")), node);
        return false;
      }
      if (node.name !== "Property") return true;
      if (text(node.firstChild).replace(/["']/g, "") === name) {
        // `onMessage,` and `onMessage: receive` name a function that is written elsewhere.
        const last = node.lastChild;
        target = last?.name === "VariableName" || last?.name === "PropertyDefinition" ? text(last) : "";
        property = node;
      }
      return false;
    },
  });
  const found = property ? (functions.get(target) ?? property) : functions.get(name);
  return found && [state.doc.lineAt(found.from).number, state.doc.lineAt(found.to).number];
}
