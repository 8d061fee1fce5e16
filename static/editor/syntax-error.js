// Finds the first syntax error in JavaScript, and the place at which it was probably made, or else an assignment that serves as a
// condition. Acorn parses the text, because CodeMirror's own parser is made for highlighting: it refuses some valid code, such as
// `const { a = 1 } = b`.
import { parse, tokenizer } from "acorn";
import { findAssignedCondition } from "./assigned-condition.js";

/** @typedef {import("@codemirror/state").Text} Text */
/** @typedef {{from: number, to: number, phrase: "unclosed" | "unexpected" | "missing" | "redeclared" | "full-width" | "assigned"}} Problem */
/** @typedef {{kind: string, from: number}} Bracket */

/** @type {import("acorn").Options} */
const OPTIONS = { ecmaVersion: "latest", allowReturnOutsideFunction: true, preserveParens: true };
/** The punctuation that a Chinese input method types in the place of ASCII. */
const FULL_WIDTH = /^[，；：（）｛｝【】“”‘’。、！？＝《》]/;
const CLOSERS = new Map([["(", ")"], ["[", "]"], ["{", "}"], ["${", "}"]]);

/**
 * @param {Text} doc
 * @returns {Problem | null}
 */
export function findProblem(doc) {
  try {
    const assignment = findAssignedCondition(parse(doc.toString(), OPTIONS));
    if (!assignment) return null;
    const from = doc.toString().lastIndexOf("=", assignment.right.start - 1);
    return { from, to: from + 1, phrase: "assigned" };
  } catch (error) {
    const { message, pos } = /** @type {SyntaxError & {pos?: number}} */ (error);
    return pos === undefined ? null : explain(doc, message, pos);
  }
}

/**
 * @param {Text} doc
 * @param {string} message the parser's message
 * @param {number} from the position at which the parser gave up
 * @returns {Problem}
 */
function explain(doc, message, from) {
  const rest = doc.sliceString(from, doc.lineAt(from).to);
  const to = from + (rest.match(/^(\w{1,30}|[=!<>&|]{1,3}|.)/u)?.[0].length ?? 0);
  if (FULL_WIDTH.test(rest)) return { from, to, phrase: "full-width" };
  if (message.includes("already been declared")) return { from, to, phrase: "redeclared" };
  // In `a === b && c = d`, the parser blames all that stands before the `=`.
  const test = message.startsWith("Assigning to rvalue") && doc.sliceString(from).match(/^[^;{}]*?(?:&&|\|\|)[^;{}]*?[^=!<>]=(?![=>])/);
  if (test) return { from: from + test[0].length - 1, to: from + test[0].length, phrase: "assigned" };
  if (message.startsWith("Unterminated")) {
    // For a template and a regular expression, the position is after the opening character.
    const start = /template|regular/.test(message) ? from - 1 : from;
    return { from: start, to: start + (message.includes("comment") ? 2 : 1), phrase: "unclosed" };
  }

  const unpaired = findUnpaired(doc, from);
  if (unpaired) return { from: unpaired.from, to: unpaired.from + 1, phrase: CLOSERS.has(unpaired.kind) ? "unclosed" : "unexpected" };
  if (to > from) return { from, to, phrase: "unexpected" };

  const before = doc.sliceString(0, from).trimEnd();
  return { from: before.length - (before.slice(-30).match(/(\w+|\S)$/u)?.[0].length ?? 0), to: before.length, phrase: "missing" };
}

/**
 * Returns the bracket up to `end` that lacks its partner. The parser notices a missing `}` only at the end of the file, but the
 * indentation shows the first pair whose halves do not belong together.
 * @param {Text} doc
 * @param {number} end
 * @returns {Bracket | undefined}
 */
function findUnpaired(doc, end) {
  const brackets = readBrackets(doc);
  const surplus = (/** @type {string | undefined} */ closer) =>
    brackets.filter(({ kind }) => CLOSERS.get(kind) === closer).length - brackets.filter(({ kind }) => kind === closer).length;
  const indentAt = (/** @type {number} */ position) => doc.lineAt(position).text.search(/\S/);
  const braceSurplus = surplus("}");

  /** @type {(Bracket & {indent: number})[]} */
  const open = [];
  let lastClosed = { from: -1, indent: 0 };
  for (const bracket of brackets.filter(({ from }) => from <= end)) {
    const { kind, from } = bracket;
    const line = doc.lineAt(from);
    if (CLOSERS.has(kind)) {
      // A block after a condition of several lines is indented like the first of them.
      if (from < end) open.push({ ...bracket, indent: lastClosed.from >= line.from ? lastClosed.indent : indentAt(from) });
      continue;
    }

    const opener = open.pop();
    if (!opener) return bracket;
    if (CLOSERS.get(opener.kind) !== kind) return surplus(CLOSERS.get(opener.kind)) > 0 ? opener : bracket;
    lastClosed = { from, indent: opener.indent };

    if (kind === "}" && from === line.from + indentAt(from)) {
      if (braceSurplus > 0 && indentAt(from) < opener.indent) return opener;
      if (braceSurplus < 0 && indentAt(from) > opener.indent) return bracket;
    }
  }

  const innermost = open.at(-1);
  return innermost && surplus(CLOSERS.get(innermost.kind)) > 0 ? innermost : undefined;
}

/**
 * Returns the brackets outside strings and comments, or none if the text cannot be split into tokens.
 * @param {Text} doc
 * @returns {Bracket[]}
 */
function readBrackets(doc) {
  const kinds = new Set([...CLOSERS].flat());
  try {
    const tokens = [...tokenizer(doc.toString(), OPTIONS)];
    return tokens.filter(({ type }) => kinds.has(type.label)).map(({ type, start }) => ({ kind: type.label, from: start }));
  } catch {
    return [];
  }
}
