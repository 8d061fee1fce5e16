// Finds the culprit of a failure by experiment: the call is repeated with one place of the file
// changed. QuickJS does not name what it could not call, and it misplaces assignments to constants.
import { errorOf, student } from "./errors.js";
import { findPlaces, statementLine } from "./lines.js";
import { compile } from "./source.js";

const CALLEE = /(?<![\w$])[\w$]+(?:\??\.[\w$]+|\[[\w$.+\- ]*\])*(?=\()/g;
/** The left side of an assignment, up to its `=`. */
const TARGET = /\s*[\w$]+(?:\.[\w$]+|\[[\w$.+\- ]*\])*\s*/.source;
/** The rest of a parenthesis, which may have others inside it. */
const REST = /(?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)/.source;
/** The places in which an assignment serves as a condition. Each pattern ends with the `=`. */
const CONDITION = new RegExp([
  `(?:\\b(?:if|while)\\s*|!)\\(${TARGET}=(?![=>])`,
  `\\.(?:filter|some|every|find\\w*)\\((?:[\\w$]+|\\([\\w$, ]*\\))\\s*=>${TARGET}=(?![=>])`,
  `\\bfor\\s*\\([^;()]*;${TARGET}=(?![=>])`,
  `(?<![\\w$])\\(${TARGET}=(?![=>])(?=${REST}\\s*(?:&&|\\|\\||\\?[^.?]))`,
  // After one of the operators, `a || (a = [])` is an idiom, but not as a part of a longer test.
  `(?:&&|\\|\\|)\\s*\\(${TARGET}=(?![=>])(?=${REST}\\s*\\))`,
  `(?:\\(|=|\\breturn\\b)${TARGET}=(?![=>])(?=[^;,()\\n]*(?:&&|\\|\\|)[^;,()\\n]*(?:[=!]=|[<>]))`,
].join("|"), "g");
/** An assignment that fetches something into a variable, as in `while (entry = queue.shift())`. */
const FETCH = /(?<![.\w$])[\w$]+\s*=(?=\s*[\w$.]+(?:\([^()]*\)|\[[^[\]]*\])\s*[);])/g;
/** The number of places that are tried for one failure. */
const PLACES_MAX = 8;
const VARIANTS_MAX = 32;

/** The compiled changes of the file. A search repeats a failure many times. @type {Map<string, () => Instance>} */
const variants = new Map();
/** The `=` of each assignment that serves as a condition. @type {Place[] | undefined} */
let conditions;

/**
 * Returns the text of the call in the statement on `line` whose value is no function, if there is one.
 * @param {number} line @param {string[]} names @param {Run} run
 */
export function findBadCallee(line, names, run) {
  const calls = findPlaces(CALLEE).filter((place) => statementLine(place.line) === statementLine(line));
  // Only a function has `apply`, so anything else fails before the call.
  const isBad = (/** @type {Place} */ place) =>
    /property '(apply|\$\$probe)' of/.test(errorOf(() => run(instantiateWith(place, `${place.text}.apply.$$probe`, names)))?.error ?? "");
  return calls.slice(0, PLACES_MAX).find(isBad)?.text;
}

/**
 * Returns the line near `line` on which the call assigns to the variable `name`, if there is one.
 * @param {string} name @param {number} line @param {string[]} names @param {Run} run
 */
export function lineOfAssignment(name, line, names, run) {
  const word = `(?<![.\\w$])${RegExp.escape(name)}(?![\\w$])`;
  const assignment = new RegExp(`${word}(?=\\s*(?:[-+*/%|&?]*=(?![=>])|\\+\\+|--))|(?<=\\+\\+|--)${word}`, "g");
  const places = findPlaces(assignment).sort((first, second) => Math.abs(first.line - line) - Math.abs(second.line - line));
  // In a declaration, the probe is a syntax error.
  const isReached = (/** @type {Place} */ place) =>
    /property '\$\$probe' of null/.test(errorOf(() => run(instantiateWith(place, "null.$$probe", names)))?.error ?? "");
  return places.slice(0, PLACES_MAX).find(isReached)?.line;
}

/**
 * Returns the line of an assignment that serves as a condition, if the call ends otherwise with `===` in its place.
 * @param {string[]} names @param {Run} run
 */
export function lineOfAssignedCondition(names, run) {
  conditions ??= findAssignedConditions().slice(0, PLACES_MAX);
  const outcome = (/** @type {Place} */ place, /** @type {string} */ operator) => {
    let answer = "";
    return errorOf(() => void (answer = run(instantiateWith(place, operator, names))))?.error ?? answer;
  };
  return conditions.find((place) => outcome(place, "=") !== outcome(place, "==="))?.line;
}

/** Returns the `=` of each assignment that serves as a condition, unless it looks deliberate. */
function findAssignedConditions() {
  const endOf = (/** @type {Place} */ place) => place.start + place.text.length;
  const fetches = findPlaces(FETCH).map(endOf);
  return findPlaces(CONDITION)
    .filter((place) => !fetches.includes(endOf(place)))
    .map((place) => ({ text: "=", start: endOf(place) - 1, line: place.line + place.text.split("\n").length - 1 }));
}

/**
 * Returns a fresh instance of the file with `replacement` at `place`.
 * @param {Place} place @param {string} replacement @param {string[]} names
 */
function instantiateWith({ text, start }, replacement, names) {
  const key = `${start} ${replacement}`;
  let instantiate = variants.get(key);
  if (instantiate === undefined) {
    instantiate = compile(student.source.slice(0, start) + replacement + student.source.slice(start + text.length), names);
    if (variants.size === VARIANTS_MAX) variants.clear();
    variants.set(key, instantiate);
  }
  return instantiate();
}
