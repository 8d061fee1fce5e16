// Completes the keys of a scenario, the names of policies and the values of enumerations, from a file beside the manual.
import { yamlLanguage } from "@codemirror/lang-yaml";
import { syntaxTree } from "@codemirror/language";
import { NAME, nameAtCaret } from "./options.js";

/** @typedef {import("./types").Types} Types */
/** @typedef {import("./types").Field} Field */

/**
 * Returns the source of completions. It offers nothing if the file at `url` cannot be fetched.
 * @param {string} url
 * @returns {import("@codemirror/autocomplete").CompletionSource}
 */
export function scenarioCompletions(url) {
  /** @type {Promise<Types>} */
  const types = fetch(url).then((answer) => answer.json()).catch(() => ({}));

  return async (context) => {
    const { state, pos, explicit } = context;
    const { from, before } = nameAtCaret(context);
    const isInText = /Comment|Quoted|BlockLiteral/.test(syntaxTree(state).resolveInner(pos, -1).name);
    const isValue = /:\s+$/.test(before);
    const isKey = /^[\s-]*$|[{,]\s*$/.test(before);
    if (isInText || !(isKey || isValue) || (from === pos && !explicit)) return null;

    const { fields, values } = lookUp(await types, pathAt(state.sliceDoc(0, from), isKey), isValue);
    const hasColon = /^\w*:/.test(state.sliceDoc(pos, state.doc.lineAt(pos).to));
    const suffix = isKey && !hasColon ? ": " : "";
    const options = fields.map(([label, { help }]) => ({ label, apply: label + suffix, info: help?.replaceAll("`", "") }));
    return { from, options: [...options, ...values.map((label) => ({ label }))], validFor: NAME };
  };
}

/**
 * Returns the keys of the maps that are open at the end of `text`, the outermost first.
 * @param {string} text
 * @param {boolean} isKey whether a key comes next, and not a value
 */
function pathAt(text, isKey) {
  // An unfinished key would be parsed as a part of the value before it.
  const tree = yamlLanguage.parser.parse(text + (isKey ? "x: x" : "x"));
  const path = [];
  /** @type {import("@lezer/common").SyntaxNode | null} */
  let node = tree.resolveInner(text.length, 1);
  for (; node; node = node.parent) {
    const key = node.name === "Pair" ? node.getChild("Key") : null;
    if (key && key.to <= text.length) path.unshift(text.slice(key.from, key.to).replace(/["']/g, ""));
  }
  return path;
}

/**
 * Returns what can stand at `path`. A key that no type has is a name of the user's, and is passed over.
 * @param {Types} types
 * @param {string[]} path
 * @param {boolean} isValue
 */
function lookUp(types, path, isValue) {
  const fieldsOf = (/** @type {string[]} */ keys) => keys.flatMap((key) => Object.entries(types[key] ?? {}));

  /** @type {Field} */
  let field = { types: ["Scenario"] };
  for (const name of path) field = new Map(fieldsOf(field.types ?? [])).get(name) ?? field;

  // Only a policy can be named by its key alone.
  const keys = (field.types ?? []).filter((key) => !isValue || key.endsWith("_policy"));
  return { fields: fieldsOf(keys), values: isValue ? field.values ?? [] : [] };
}
