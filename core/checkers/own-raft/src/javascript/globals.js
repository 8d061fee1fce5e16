// Keeps state out of the top level of the student's file, and names the variable that held it.
import { lineOfAssignment } from "./culprits.js";
import { codeError, errorOf, student } from "./errors.js";
import { COMMENT_OR_STRING, lineOfName, lineText } from "./lines.js";
import { builtIns, collectObjects } from "./realm.js";
import { compile, identifiersOf } from "./source.js";

const WRITE_TO_FROZEN = /^TypeError: .*(read-only|not extensible|could not delete|not configurable)/;
const METHOD = /^(?!function\b)(?:[gs]et\s+)?[\w$]+\s*\(/;
/** A template string whose placeholders are only names and arithmetic. */
const PLAIN_TEMPLATE = /`(?:[^`$\\]|\\.|\$\{[\w$.+*\- ]*\})*`/;
const FUNCTION_PROTOTYPE = Function.prototype;
// The deepest nesting of a constant that a snapshot compares.
const SNAPSHOT_DEPTH = 8;

/** Freezes all that can be reached from `values`, and returns those objects. @param {any[]} values */
export function freezeAll(values) {
  const objects = collectObjects([...values], new Set());
  for (const object of objects) {
    // Matching writes to a regular expression.
    if (object instanceof RegExp) continue;
    if ((object instanceof Map || object instanceof Set) && Object.isExtensible(object)) {
      for (const method of ["set", "add", "delete", "clear"]) Object.defineProperty(object, method, { value: rejectWrite });
    }
    Object.freeze(object);
  }
  return objects;
}

/**
 * Returns whether the frozen `objects` surely have no state: they are plain data, or functions that
 * close over nothing but the top level. If in doubt, it returns false, which only costs time.
 * @param {Set<any>} objects @param {string} source
 */
export function isStateless(objects, source) {
  const texts = [];
  for (const object of objects) {
    const prototype = Object.getPrototypeOf(object);
    if (prototype === FUNCTION_PROTOTYPE) texts.push(FUNCTION_PROTOTYPE.toString.call(object));
    else if (prototype !== Object.prototype && prototype !== Array.prototype) return false;
  }
  const classes = texts.filter((text) => /^class\b/.test(text));
  if (classes.some((text) => /#|\bstatic\b/.test(text))) return false;

  // Cut the functions out of the file. One that is gone by its turn was inside another.
  let rest = source;
  for (const text of texts.sort((first, second) => second.length - first.length)) {
    if (METHOD.test(text) && classes.some((whole) => whole.includes(text))) continue;
    if (!rest.includes(text) || source.indexOf(text) !== source.lastIndexOf(text)) return false;
    rest = rest.replace(text, " ");
  }

  // What is left must open no scope: no function, class or loop, and no declaration in a block.
  rest = rest.replace(new RegExp(`${COMMENT_OR_STRING.source}|${PLAIN_TEMPLATE.source}`, "g"), " ");
  if (/=>|\)\s*\{|`|\b(class|for)\b/.test(rest)) return false;
  let depth = 0;
  for (const token of rest.match(/[{}]|\b(let|const)\b/g) ?? []) {
    if (token === "{") depth++;
    else if (token === "}") depth--;
    else if (depth !== 0) return false;
  }
  return true;
}

/**
 * Returns the error for an assignment to the top-level variable `name`. `run` repeats the call.
 * @param {string} name @param {string[]} names @param {Run} run
 */
export function explainAssignment(name, names, run) {
  // As a constant, the variable makes the assignment throw, which gives about its line.
  const declaration = new RegExp(`\\b(?:let|var)\\s+${RegExp.escape(name)}(?![\\w$])(\\s*=)?`, "g");
  for (const match of student.source.matchAll(declaration)) {
    const constant = match[0].replace(/let|var/, "const") + (match[1] ? "" : " = undefined");
    const source = student.source.slice(0, match.index) + constant + student.source.slice(match.index + match[0].length);
    const error = errorOf(() => run(compile(source, names)()));
    if (error?.error === `TypeError: '${name}' is read-only`) {
      return codeError("global", name, lineOfAssignment(name, error.line ?? 1, names, run) ?? error.line);
    }
  }

  return codeError("global", name, lineOfName(name, 1));
}

/**
 * Returns a better error than `error` if it came from a write to a frozen global.
 * @param {CodeError} error @param {string[]} names @param {() => Instance} instantiate @param {Run} run
 */
export function explainFrozenWrite(error, names, instantiate, run) {
  if (!WRITE_TO_FROZEN.test(error.error)) return error;

  // Repeat the call with nothing of the student's frozen, and see what it changes.
  const instance = instantiate();
  const before = instance.read().map((value) => snapshot(value, 0));
  const again = errorOf(() => run(instance));
  const changed = instance.read().findIndex((value, index) => snapshot(value, 0) !== before[index]);
  if (changed >= 0) return codeError("global", names[changed], error.line);
  if (again?.error === error.error && again.line === error.line) return explainBuiltInWrite(error);

  const name = identifiersOf(lineText(error.line)).find((word) => names.includes(word));
  return name ? codeError("global", name, error.line) : codeError("hidden_state", "", error.line);
}

/** Returns a better error than `error` if it came from a write to a built-in. @param {CodeError} error */
export function explainBuiltInWrite(error) {
  if (!WRITE_TO_FROZEN.test(error.error)) return error;

  for (const [, path] of lineText(error.line).matchAll(/([\w$]+(?:\.[\w$]+)*)(?:\[.*?\])?\s*(?:[-+*/|&?]*=(?![=>])|\+\+|--)/g)) {
    const [root] = path.split(".");
    if (Object.hasOwn(globalThis, root) && builtIns.has(/** @type {any} */ (globalThis)[root])) return codeError("global", path, error.line);
  }
  return error;
}

function rejectWrite() {
  throw new TypeError("the collection is read-only");
}

/** Returns a text that changes whenever the contents of `value` do. @type {(value: any, depth: number) => string} */
function snapshot(value, depth) {
  if (Object(value) !== value) return `${typeof value} ${String(value)}`;
  if (builtIns.has(value) || depth > SNAPSHOT_DEPTH) return "";

  const contents = value instanceof Map || value instanceof Set ? [...value] : Object.entries(value).flat();
  return `[${contents.map((item) => snapshot(item, depth + 1)).join()}]`;
}
