// The mutants of a program: copies with one mechanical change each.
import { parse } from "acorn";

/**
 * @typedef {any} Node A node of the syntax tree, in the ESTree format.
 * @typedef {{start: number, end: number, text: string, what: string}} Change `text` replaces the code from `start` to `end`.
 * @typedef {(node: Node) => string} Source Returns the code of a node.
 * @typedef {{source: Source, writers: Set<string>}} Program `writers` are the functions that do nothing but persist.
 * @typedef {{name: string, code: string}} Mutant
 */

const COMPARISONS = { "<": ["<="], "<=": ["<"], ">": [">="], ">=": [">"], "===": ["<=", ">="], "!==": ["<", ">"] };
const QUORUMS = ["(ctx.majority - 1)", "(ctx.majority + 1)", "Math.ceil(ctx.nodes.length / 2)", "2"];

/** @type {(node: Node, text: string, what: string) => Change} */
const replace = ({ start, end }, text, what) => ({ start, end, text, what });
/** @type {(node: Node, source: Source) => string | undefined} */
const callee = (node, source) => (node.type === "CallExpression" ? source(node.callee) : undefined);
/** @type {(node: Node) => boolean} */
const isWord = (node) => node.type === "Literal" && typeof node.value !== "number";

/** Each returns the changes that it makes to one node. @type {((node: Node, program: Program) => Change[])[]} */
const OPERATORS = [
  function dropGuard(node, { source }) {
    if (node.type !== "IfStatement") return [];
    const leaves = node.consequent.type === "ReturnStatement" && !node.alternate;
    return [replace(node.test, String(!leaves), `drop the guard \`${source(node.test)}\``)];
  },

  function dropCondition(node, { source }) {
    if (node.type !== "LogicalExpression" || node.operator === "??") return [];
    const parts = [node.left, node.right].filter((part) => part.operator !== node.operator);
    return parts.map((part) => replace(part, String(node.operator === "&&"), `drop the condition \`${source(part)}\``));
  },

  // A write, a reset, a message or a timer.
  function dropStatement(node, { source }) {
    if (node.type !== "ExpressionStatement" || callee(node.expression, source) === "protocol") return [];
    return [replace(node, ";", `drop \`${source(node.expression)}\``)];
  },

  function dropField(node, { source }) {
    const name = callee(node, source);
    const fields = name === "ctx.persist" || name === "Object.assign" ? (node.arguments.at(-1).properties ?? []) : [];
    if (fields.length < 2) return [];
    return fields.map((field) => replace(field, "...{}", `drop \`${source(field)}\` from ${name}`));
  },

  function delayWrite(node, { source, writers }) {
    if (node.type !== "BlockStatement") return [];
    const writes = (statement) => statement.expression && writers.has(callee(statement.expression, source));
    return node.body.slice(0, -1).filter(writes).map((write) => {
      const rest = node.body.slice(node.body.indexOf(write) + 1);
      const text = [...rest, write].map(source).join("\n");
      return { start: write.start, end: rest.at(-1).end, text, what: `move \`${source(write.expression)}\` to the end of its block` };
    });
  },

  function changeComparison(node, { source }) {
    if (node.type !== "BinaryExpression" || isWord(node.right)) return [];
    const change = (operator) =>
      replace(node, `(${source(node.left)}) ${operator} (${source(node.right)})`, `use ${operator} in \`${source(node)}\``);
    return (COMPARISONS[node.operator] ?? []).map(change);
  },

  function dropBound(node, { source }) {
    if (!["Math.min", "Math.max"].includes(callee(node, source)) || node.arguments.length !== 2) return [];
    return node.arguments.map((kept) => replace(node, `(${source(kept)})`, `use \`${source(kept)}\` for \`${source(node)}\``));
  },

  function changeQuorum(node, { source }) {
    if (node.type !== "MemberExpression" || source(node) !== "ctx.majority") return [];
    return QUORUMS.map((quorum) => replace(node, quorum, `use \`${quorum}\` as the majority`));
  },
];

/**
 * Yields every node of a tree, with the name of the function or handler that it is in.
 * @param {Node} node
 * @param {string} place
 * @returns {Generator<[Node, string]>}
 */
function* nodesOf(node, place = "top level") {
  const inner = node.type === "FunctionDeclaration" ? node.id.name : node.type === "Property" && node.method ? node.key.name : place;
  yield [node, inner];
  for (const child of Object.values(node).flat()) if (typeof child?.type === "string") yield* nodesOf(child, inner);
}

/**
 * Returns the mutants of a program. A name says what was changed in which function, so it outlasts edits elsewhere.
 * @param {string} code
 * @returns {Mutant[]}
 */
export function mutantsOf(code) {
  const tree = parse(code, { ecmaVersion: "latest" });
  /** @type {Source} */
  const source = ({ start, end }) => code.slice(start, end);
  const onlyPersists = ({ type, body }) => type === "FunctionDeclaration" && body.body.length === 1 && source(body.body[0]).startsWith("ctx.persist(");
  const writers = new Set(["ctx.persist", ...tree.body.filter(onlyPersists).map((/** @type {Node} */ { id }) => id.name)]);
  const counts = new Map();
  return [...nodesOf(tree)].flatMap(([node, place]) =>
    OPERATORS.flatMap((operator) => operator(node, { source, writers })).map(({ start, end, text, what }) => {
      const name = `${place}: ${what.replace(/\s+/g, " ")}`;
      const count = counts.set(name, (counts.get(name) ?? 0) + 1).get(name);
      return { name: count > 1 ? `${name} (${count})` : name, code: code.slice(0, start) + text + code.slice(end) };
    }),
  );
}
