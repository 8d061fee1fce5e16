// Completes a script: the names of its role, the functions that it can define or call, and its own variables.
import { syntaxTree } from "@codemirror/language";
import { NAME, nameAtCaret, namesInText, optionsOf, withNames } from "./options.js";
import { KEYWORDS } from "./rhai.js";

const FUNCTIONS = "abs min max pow sqrt exp ln log2 log10 sin cos floor ceil round to_int to_float random print debug".split(" ");
const METHODS = "len is_empty push pop shift remove contains filter map sort get keys values".split(" ");

/**
 * Returns the source of completions.
 * @param {import("./types").Word[]} words
 * @returns {import("@codemirror/autocomplete").CompletionSource}
 */
export function scriptCompletions(words) {
  const records = [...new Set(words.map(({ owner }) => owner))].filter((owner) => owner && owner !== "fn");

  return (context) => {
    const { from, before } = nameAtCaret(context);
    const { name } = syntaxTree(context.state).resolveInner(context.pos, -1);
    if (/comment|string|number/.test(name) || /\b(let|const|for)\s+$|\b\d+\.$/.test(before)) return null;

    let options;
    const owner = before.match(/(\w+|[\])])\.$/)?.[1];
    if (owner && records.includes(owner)) {
      options = optionsOf(words, owner);
    } else if (owner) {
      // Another variable or an element is most likely one of the nodes, or a list.
      options = withNames(owner === "nodes" ? [] : optionsOf(words, "node"), METHODS);
    } else if (/\bfn\s+$/.test(before)) {
      options = optionsOf(words, "fn").map((option) => ({ ...option, apply: `${option.label}${option.detail}` }));
    } else if (from < context.pos || context.explicit) {
      const declared = namesInText(context, /\b(?:let|const|for|fn)\s+(\w+)/g);
      options = withNames(optionsOf(words, ""), [...records, ...declared, ...FUNCTIONS, ...KEYWORDS, "true", "false"]);
    }
    return options ? { from, options, validFor: NAME } : null;
  };
}
