// The parts that the completions of Raft nodes and of scripts share.

/** @typedef {import("@codemirror/autocomplete").Completion} Completion */

/** The pattern of the text that keeps a list of completions valid. */
export const NAME = /^\w*$/;

/**
 * Returns the options for the words of `owner`, in the order of their table.
 * @param {import("./types").Word[]} words
 * @param {string} owner
 * @returns {Completion[]}
 */
export function optionsOf(words, owner) {
  const owned = words.filter((word) => word.owner === owner);
  return owned.map(({ name, parameters, help }, index) => ({ label: name, detail: `${parameters} ${help}`.trim(), boost: 50 - index }));
}

/**
 * Returns `known`, and a plain option for each of `names` that it lacks.
 * @param {Completion[]} known
 * @param {Iterable<string>} names
 */
export function withNames(known, names) {
  const others = new Set(names);
  for (const { label } of known) others.delete(label);
  return [...known, ...[...others].map((label) => ({ label }))];
}

/**
 * Returns the first group of each match of `pattern` in the text, except for the name that is being typed.
 * @param {import("@codemirror/autocomplete").CompletionContext} context
 * @param {RegExp} pattern a global pattern whose group is at its end
 */
export function namesInText({ state, pos }, pattern) {
  const matches = [...state.doc.toString().matchAll(pattern)];
  return matches.filter((match) => pos < match.index || match.index + match[0].length < pos).map((match) => match[1]);
}

/**
 * Returns the start of the name at the caret, and the text of its line before it.
 * @param {import("@codemirror/autocomplete").CompletionContext} context
 */
export function nameAtCaret(context) {
  const from = context.matchBefore(/\w+/)?.from ?? context.pos;
  return { from, before: context.state.sliceDoc(context.state.doc.lineAt(from).from, from) };
}
