// Completes a Raft node: the fields of the node, of messages and of entries, the host's functions, and the known strings.
// JavaScript has no types to go by, so the name before the dot decides.
import { syntaxTree } from "@codemirror/language";
import { NAME, nameAtCaret, namesInText, optionsOf, withNames } from "./options.js";

/** @typedef {import("./types").Word} Word */
/** @typedef {import("@codemirror/autocomplete").CompletionContext} CompletionContext */
/** @typedef {import("@codemirror/autocomplete").CompletionSource} CompletionSource */

const GLOBALS = "console Math Object const let function return if else for while break continue true false null undefined".split(" ");
/** The members of an array, the most useful first. */
const ARRAY_MEMBERS = "length push slice includes splice pop concat indexOf at filter map some every find sort"
  .split(" ").map((label, index) => ({ label, boost: 50 - index }));
/** The members of the built-in objects that a node needs. */
const BUILT_INS = new Map([["Math", ["min", "max", "floor", "ceil", "abs"]], ["Object", ["keys", "values", "entries", "assign"]]]);
/** The text before a string that tells its kind. */
const STRING_HINTS = { type: /\btype\W*$/, role: /\brole\W*$/, timer: /(Timer\(|\bname)\W*$/ };

/**
 * Returns the sources of completions.
 * @param {Word[]} words
 * @param {CompletionSource} locals the source of the variables in scope
 * @returns {CompletionSource[]}
 */
export function raftCompletions(words, locals) {
  return [
    (context) => complete(words, context),
    (context) => (/\.$|\b(const|let|var|function)\s+$/.test(nameAtCaret(context).before) || isMessageKey(context) ? null : locals(context)),
  ];
}

/**
 * @param {Word[]} words
 * @param {CompletionContext} context
 */
function complete(words, context) {
  const { from, before } = nameAtCaret(context);
  const { name } = syntaxTree(context.state).resolveInner(context.pos, -1);
  if (/Comment|Template|RegExp|Number|Definition/.test(name) && !isMessageKey(context)) return null;

  let options;
  if (name === "String") options = strings(words, before);
  else if (/[^.]\.$/.test(before)) options = members(words, context, before);
  else if (from === context.pos && !context.explicit) return null;
  else if (isMessageKey(context)) options = optionsOf(words, "message");
  else options = withNames(optionsOf(words, ""), GLOBALS);
  return { from, options, validFor: NAME };
}

/**
 * Returns the options for a string that has just begun.
 * @param {Word[]} words
 * @param {string} before
 */
function strings(words, before) {
  if (!/[^\w"']["']$/.test(before)) return [];
  if (/\bcase\s*.$/.test(before)) return Object.keys(STRING_HINTS).flatMap((kind) => optionsOf(words, kind));
  const hint = Object.entries(STRING_HINTS).find(([, pattern]) => pattern.test(before));
  return hint ? optionsOf(words, hint[0]) : [];
}

/**
 * Returns the options after a dot. They include the members that the student's own code uses.
 * @param {Word[]} words
 * @param {CompletionContext} context
 * @param {string} before
 */
function members(words, context, before) {
  const owner = before.match(/(\w*)\??\.$/)?.[1] ?? "";
  if (!owner || /entry$/i.test(owner)) return /\)\??\.$/.test(before) ? ARRAY_MEMBERS : optionsOf(words, "entry");

  const used = namesInText(context, new RegExp(`\\b${owner}\\??\\.(\\w+)`, "g"));
  if (owner === "node" || owner === "console") return withNames(optionsOf(words, owner), used);
  if (/^(m|msg|req|res|resp|args)$|message$|request$|reply$|response$/i.test(owner)) return withNames(optionsOf(words, "message"), used);
  if (/^(log|peers|entries|votes)$/.test(owner)) return withNames(ARRAY_MEMBERS, used);
  return withNames([], [...(BUILT_INS.get(owner) ?? []), ...used]);
}

/**
 * Returns whether the caret is in a key of an object that is passed to `send`.
 * @param {CompletionContext} context
 */
function isMessageKey(context) {
  const { state, pos } = context;
  let node = syntaxTree(state).resolveInner(pos, -1);
  if (node.name === "PropertyDefinition") node = node.parent?.parent ?? node;
  const call = node.name === "ObjectExpression" ? node.parent?.parent : null;
  return call?.name === "CallExpression" && state.sliceDoc(call.from, call.from + "send(".length) === "send(";
}
