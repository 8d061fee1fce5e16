// Finds a bracket without a partner. The parser notices it only much later, often at the end of the
// file, but the indentation shows where the author meant a block to end.
import { findLine, lastLine, lineText } from "./lines.js";

const CLOSERS = { "(": ")", "[": "]", "{": "}" };
/** A label may stand at the level of its `switch`. */
const LABEL = /^\s*(case\b|default\s*:)/;

/** Returns the kind of error, the bracket and its line, unless the file's brackets are balanced. */
export function findUnpairedBracket() {
  // The brackets of a regular expression need not pair.
  if (findLine(/[(,=:]\s*\/[^/*]/, 1) !== undefined) return undefined;

  /** @type {{ bracket: string, line: number, indent: number }[]} */
  const open = [];
  /** The first places at which the indentation suggests that a closing or an opening brace is missing. */
  let unclosed;
  let unopened;

  for (let line = 1; line <= lastLine(); line++) {
    const text = lineText(line);
    const indent = text.search(/\S/);
    if (indent < 0) continue;

    const block = open.at(-1);
    if (block?.bracket === "{" && !LABEL.test(text)) {
      const closes = text[indent] === "}";
      if (closes ? indent < block.indent : indent <= block.indent) unclosed ??= block;
      if (closes && indent > block.indent) unopened ??= line;
    }

    // After a condition of several lines, a block has the level of the line on which that began.
    let level = indent;
    for (const [bracket] of text.matchAll(/[()[\]{}]/g)) {
      if (bracket in CLOSERS) {
        open.push({ bracket, line, indent: level });
        continue;
      }

      const opener = open.pop();
      if (opener && CLOSERS[/** @type {"("} */ (opener.bracket)] === bracket) {
        level = Math.min(level, opener.indent);
      } else if (bracket === "}" && opener) {
        return { kind: "unclosed_bracket", bracket: opener.bracket, line: opener.line };
      } else if (bracket === "}") {
        return { kind: "unopened_bracket", bracket, line: unopened ?? line };
      } else {
        return isShort(bracket) ? { kind: "unopened_bracket", bracket, line } : unclosedError(unclosed ?? opener);
      }
    }
  }
  return open.length > 0 ? unclosedError(open.find((outer) => outer.bracket !== "{") ?? unclosed ?? open.at(-1)) : undefined;
}

/** Returns whether the file has fewer partners than it has of the closing `bracket`. @param {string} bracket */
function isShort(bracket) {
  let surplus = 0;
  for (let line = 1; line <= lastLine(); line++) {
    for (const [found] of lineText(line).matchAll(/[()[\]]/g)) {
      if (found === bracket) surplus++;
      if (CLOSERS[/** @type {"("} */ (found)] === bracket) surplus--;
    }
  }
  return surplus > 0;
}

/** @param {{ bracket: string, line: number } | undefined} opener */
function unclosedError(opener) {
  return opener && { kind: "unclosed_bracket", bracket: opener.bracket, line: opener.line };
}
