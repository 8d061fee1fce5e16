// Highlighting and indentation for Rhai, the language of scripts.
import { StreamLanguage } from "@codemirror/language";

/**
 * @typedef {object} State
 * @property {string} closer the text that ends the open block comment or multi-line string, if there is one
 * @property {number[]} open the indentation of the line of each open bracket
 */

export const KEYWORDS = "fn let const if else switch for in while loop do until break continue return throw".split(" ");

/**
 * @param {import("@codemirror/language").StringStream} stream
 * @param {State} state
 */
function token(stream, state) {
  if (!state.closer) {
    if (stream.match("/*")) state.closer = "*/";
    else if (stream.match("`")) state.closer = "`";
  }
  if (state.closer) {
    const kind = state.closer === "`" ? "string" : "comment";
    if (stream.skipTo(state.closer) && stream.match(state.closer)) state.closer = "";
    else stream.skipToEnd();
    return kind;
  }

  if (stream.eatSpace()) return null;
  if (stream.match(/^\/\/.*/)) return "comment";
  if (stream.match(/^(["'])(\\.|(?!\1).)*\1?/)) return "string";
  if (stream.match(/^\d\w*(\.\d\w*)?/)) return "number";
  if (stream.match(/^\w+/)) {
    const word = stream.current();
    if (word === "true" || word === "false") return "bool";
    if (/\bfn\s+$/.test(stream.string.slice(0, stream.start))) return "variableName.definition.function";
    return KEYWORDS.includes(word) ? "keyword" : "variableName";
  }

  const character = stream.next() ?? "";
  if ("([{".includes(character)) state.open.push(stream.indentation());
  if (")]}".includes(character)) state.open.pop();
  return null;
}

export const rhaiLanguage = StreamLanguage.define({
  name: "rhai",
  startState: () => /** @type {State} */ ({ closer: "", open: [] }),
  token,
  indent({ open, closer }, textAfter, { unit }) {
    if (closer) return null;
    const outer = open.at(-1);
    if (outer === undefined) return 0;
    return /^[)\]}]/.test(textAfter) ? outer : outer + unit;
  },
  languageData: { commentTokens: { line: "//", block: { open: "/*", close: "*/" } }, indentOnInput: /^\s*[)\]}]$/ },
});
