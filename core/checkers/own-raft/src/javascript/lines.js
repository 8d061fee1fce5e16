// The lines of the student's file, for error messages and traces.

export const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/g;
const TEXT = new RegExp(`${COMMENT_OR_STRING.source}|${/`(?:\\[^]|[^`\\])*`/.source}`, "g");
// A brace after one of these begins an object, not a block.
const BEFORE_OBJECT = /(?:[(,=:[?|&.]|\breturn)\s*$/;

// An operator at the end of a line, or at the start of the next, joins the two.
const OPEN_END = /(?:=|&&|\|\||\?)\s*$/;
const OPEN_START = /^\s*(?:&&|\|\||[?:.])/;
const COMPARED_WORD = /(?:[=!]==?|\bcase)\s*(["'])(\w+)\1/g;
/** The number of lines after a statement's first one in which its fields are looked for. */
const STATEMENT_LINES_MAX = 12;

/** The file's lines. @type {string[]} */
let sourceLines = [];
/** The file's lines with blanks for comments, and a 0 and blanks for strings. @type {string[]} */
let codeLines = [];
/** For each line, the line on which its statement begins. @type {number[]} */
let statementLines = [];

/** Prepares the other functions of this module for `source`. @param {string} source */
export function indexLines(source) {
  sourceLines = source.split("\n");
  codeLines = source.trimEnd().replace(TEXT, blankOut).split("\n");
  statementLines = [];

  // For each open bracket, the first line of its statement, or undefined if it opens a block.
  /** @type {Line[]} */
  const open = [];
  for (const [index, text] of codeLines.entries()) {
    const continues = index > 0 && (OPEN_END.test(codeLines[index - 1]) || OPEN_START.test(text));
    const first = open.at(-1) ?? (continues ? statementLines[index - 1] : index + 1);
    statementLines.push(first);
    for (const { 0: bracket, index: column } of text.matchAll(/[()[\]{}]/g)) {
      if (")]}".includes(bracket)) open.pop();
      else if (bracket === "{" && !BEFORE_OBJECT.test(text.slice(Math.max(column - 20, 0), column))) open.push(undefined);
      else open.push(open.at(-1) ?? first);
    }
  }
}

/**
 * Returns blanks for a comment or a string. Its length, its line breaks and the code in a template's placeholders stay.
 * @type {(text: string) => string}
 */
function blankOut(text) {
  const blanks = (/** @type {string} */ part) => " ".repeat(part.length);
  if (text[0] === "/") return text.replace(/.+/g, blanks);
  if (text[0] !== "`") return `0${text.slice(1).replace(/.+/g, blanks)}`;
  const keepCode = (/** @type {string} */ _, /** @type {string | undefined} */ code) =>
    code === undefined ? " " : `  ${code.replace(COMMENT_OR_STRING, blankOut)} `;
  return `0${text.slice(1).replace(/\$\{([^{}]*)\}|./g, keepCode)}`;
}

/** Returns the code on a line. @param {Line} line */
export function lineText(line) {
  return codeLines[/** @type {number} */ (line) - 1] ?? "";
}

/** Returns the number of the file's last line. */
export function lastLine() {
  return codeLines.length;
}

/**
 * Returns the first line of the statement on `line`. The builds of QuickJS report different ones.
 * @param {number} line
 */
export function statementLine(line) {
  return statementLines[line - 1] ?? line;
}

/**
 * Returns the first line from `start` on that uses the variable `name`, if there is one.
 * @param {string} name @param {number} start
 */
export function lineOfName(name, start) {
  return findLine(new RegExp(`(?<![\\w$])(?<![^.]\\.)${RegExp.escape(name)}(?![\\w$])`), start);
}

/**
 * Returns the first line near `start` that names the field `key`, or else `start`.
 * @param {string} key @param {number} start
 */
export function lineOfKey(key, start) {
  const line = findLine(new RegExp(`[.{,]\\s*${RegExp.escape(key)}(?![\\w$])`), start);
  return line !== undefined && line <= start + STATEMENT_LINES_MAX ? line : start;
}

/** Returns each string with which the file compares a value, with its line. */
export function comparedWords() {
  const words = [];
  for (const [index, text] of sourceLines.entries()) {
    if (!/[=!]=|case/.test(codeLines[index] ?? "")) continue;
    for (const match of text.matchAll(COMPARED_WORD)) words.push([match[2], index + 1]);
  }
  return words;
}

/**
 * Returns the matches of the global `pattern` in the code.
 * @param {RegExp} pattern @returns {Place[]}
 */
export function findPlaces(pattern) {
  const places = [];
  let line = 1;
  let lineEnd = codeLines[0].length;
  for (const { 0: text, index: start } of codeLines.join("\n").matchAll(pattern)) {
    while (start > lineEnd) lineEnd += 1 + codeLines[line++].length;
    places.push({ text, start, line });
  }
  return places;
}

/**
 * Returns the first line from `start` on that matches `pattern`, if there is one.
 * @param {RegExp} pattern @param {number} start
 */
export function findLine(pattern, start) {
  const index = codeLines.findIndex((text, position) => position + 1 >= start && pattern.test(text));
  return index < 0 ? undefined : index + 1;
}
