// Compiles the student's file as the body of a function. QuickJS is the only parser.
import { findUnpairedBracket } from "./brackets.js";
import { explain, refuse } from "./errors.js";
import { lineText } from "./lines.js";
import { evaluate } from "./realm.js";

export const HANDLERS = ["start", "onTimer", "onMessage", "onCommand"];
const IDENTIFIER = /[\p{ID_Start}$_][\p{ID_Continue}$]*/gu;
const ASYNC_KEYWORD = /(?<![.\w$])async(?=[ \t]*[(*]|[ \t]+[\p{ID_Start}$_[])/gu;
const ASSIGNMENT_IN_TEST = /(?:&&|\|\|)[^=]*[^=!<>]=(?![=>])/;
const DYNAMIC_IMPORT = /(?<![.\w$])import(?=\s*\()/g;

/**
 * Returns `text` without a byte order mark or a shebang, and with `\n` at the end of each line.
 * @param {string} text
 */
export function normalise(text) {
  return text.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n").replace(/^#!/, "//");
}

/** Refuses `source` unless it is a script without asynchronous functions. @param {string} source */
export function checkSyntax(source) {
  const error = syntaxErrorOf(source);
  if (error) {
    const keyword = /(?:^|;)\s*(import|export)\b/.exec(lineText(error.line))?.[1];
    if (keyword) refuse("module", keyword, error.line);
    if (/\bawait\s/.test(lineText(error.line))) refuse("asynchronous", "await", error.line);
    // Unlike `if (a = b)`, `if (c && a = b)` is no valid code.
    if (/invalid assignment/.test(error.error) && ASSIGNMENT_IN_TEST.test(lineText(error.line))) refuse("assigned_condition", "", error.line);

    // An open quote or comment hides brackets, and the parser names it well.
    const unpaired = error.kind === "exception" && !/string|regexp|comment/.test(error.error) && findUnpairedBracket();
    if (unpaired && unpaired.line <= (error.line ?? Infinity)) refuse(unpaired.kind, unpaired.bracket, unpaired.line);
    refuse(error.kind === "exception" ? "syntax" : error.kind, error.error.replace(/^SyntaxError: /, ""), error.line);
  }

  for (const [pattern, kind, keyword] of /** @type {const} */ ([[ASYNC_KEYWORD, "asynchronous", "async"], [DYNAMIC_IMPORT, "module", "import"]])) {
    // An `@` is an error in code, but not in a comment or a string.
    const marked = source.replace(pattern, "@");
    const use = marked !== source && syntaxErrorOf(marked);
    if (use) refuse(kind, keyword, use.line);
  }
}

/** Returns the distinct words of `text` that could be names. @param {string} text */
export function identifiersOf(text) {
  return [...new Set(text.match(IDENTIFIER))];
}

/** Runs the top level of `source`, and returns the names that it declares. @param {string} source */
export function findTopLevelNames(source) {
  // The probe has no named parameter, which it would find as if the file had declared it.
  const probe = "function () { return eval(arguments[0]); }";
  const read = evaluate(`(function (eval) { return ${wrap(source, probe)}; })`)(evaluate)();
  return identifiersOf(source).filter((name) => {
    if (name === "eval" || name === "arguments") return false;
    try {
      // The shorthand is a syntax error for `this`, `null` and other keywords.
      const value = read(`({ ${name} })`)[name];
      return !(name in globalThis && Object.is(value, /** @type {any} */ (globalThis)[name]));
    } catch {
      return false;
    }
  });
}

/**
 * Returns a function that runs the top level of `source` afresh, and returns that instance. `read`
 * returns the values of the variables `names`, and `has` compares them with an earlier result.
 * @type {(source: string, names: string[]) => () => Instance}
 */
export function compile(source, names) {
  const handlers = HANDLERS.filter((name) => names.includes(name));
  const comparisons = names.map((name, index) => `${name} === $$values[${index}]`);
  const instance = `{
    handlers: { ${handlers.join()} },
    read: () => [${names.join()}],
    has: ($$values) => ${comparisons.join(" && ") || "true"},
  }`;
  return evaluate(wrap(source, instance));
}

/**
 * Returns a function that runs `source` and returns `result`. Line numbers stay as they are.
 * @param {string} source @param {string} result
 */
export function wrap(source, result) {
  return `(() => { "use strict"; ${source}\n;return ${result}; })`;
}

/** @param {string} source */
function syntaxErrorOf(source) {
  try {
    evaluate(`"use strict"; throw "parsed"; ${source}`);
  } catch (thrown) {
    if (thrown !== "parsed") return explain(thrown);
  }
  return undefined;
}
