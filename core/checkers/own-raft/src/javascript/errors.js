// Turns exceptions and refusals into the `CodeError` of the line protocol.
import { findLine, lastLine, lineOfName, statementLine } from "./lines.js";

/**
 * The text of the student's file, and the first refusal of the current call.
 * @type {{ source: string, refusal: CodeError | undefined }}
 */
export const student = { source: "", refusal: undefined };

// QuickJS gives evaluated code the file name `<input>`. The harness has another name.
const STUDENT_FRAME = /^\s*at (?:(.*) \()?<input>:(\d+)/;
const ITERATION = /\sof\s|\.\.\.|\b(const|let|var)\s*\[|\bArray\.from\b/;
const MODULE_NAMES = ["require", "module", "exports"];
const PROMISE_NAMES = ["Promise", "queueMicrotask"];
const HOST_NAMES = [
  "setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval", "fetch", "XMLHttpRequest", "WebSocket",
  "localStorage", "sessionStorage", "window", "document", "process", "crypto", "structuredClone",
];
const ERROR_LENGTH_MAX = 300;

/** The names of the built-in globals that were removed. @type {string[]} */
export const removedNames = [];

/** Returns a `CodeError`. @type {(kind: string, error: string, line?: Line, callers?: number[]) => CodeError} */
export function codeError(kind, error, line, callers = []) {
  // The lines after the student's last one belong to the wrapper around the file.
  return { kind, error: shorten(error, ERROR_LENGTH_MAX), line: line && Math.min(line, lastLine()), callers };
}

/**
 * Ends the call with an error. The error is reported even if the student's code catches it.
 * @type {(kind: string, error?: string, line?: Line) => never}
 */
export function refuse(kind, error = "", line) {
  const [innermost, ...callers] = currentFrames().map((frame) => frame.line);
  student.refusal ??= codeError(kind, error, line ?? innermost, callers);
  throw new Error(error);
}

/** Returns the calls of the student's functions that are under way, innermost first. */
export function currentFrames() {
  return framesOf(new Error()).map(({ name, line }) => ({ name, line: statementLine(line) }));
}

/** Returns whether the harness's function `name` was called by the student's code itself. @param {string} name */
export function isCalledByStudent(name) {
  const frames = String(new Error().stack).split("\n");
  return STUDENT_FRAME.test(frames[frames.findIndex((frame) => frame.includes(`at ${name} `)) + 1]);
}

/** Cuts `text` to about `length` characters, without splitting one. @param {string} text @param {number} length */
export function shorten(text, length) {
  return (text.length > length ? `${text.slice(0, length)}…` : text).toWellFormed();
}

/** Formats any value for people. @type {(value: any) => string} */
export function show(value) {
  if (typeof value === "function") return "function";
  if (typeof value !== "object" || value instanceof Error) return String(value);
  if (value instanceof Set || value instanceof Map) return `${value.constructor.name} ${show([...value])}`;
  try {
    return JSON.stringify(value);
  } catch {
    return "[object]";
  }
}

/** Returns the `CodeError` for what a call has thrown. @param {unknown} thrown */
export function explain(thrown) {
  if (student.refusal) return student.refusal;
  // QuickJS throws null when it has no memory left for an error.
  if (thrown === null) return codeError("memory", "");
  if (!(thrown instanceof Error)) return codeError("exception", show(thrown));

  const lines = framesOf(thrown).map((frame) => frame.line);
  const callers = lines.slice(1).map(statementLine);
  const message = String(thrown.message);
  if (/^(out of memory|string too long|invalid string length)/.test(message)) return codeError("memory", "");
  if (/^(Maximum call stack size exceeded|stack overflow)/.test(message)) {
    // The innermost call depends on the size of the stack, but the repeated ones do not.
    const repeated = lines.filter((line, index) => lines.indexOf(line) < index && index > 8);
    return codeError("recursion", "", repeated.length > 0 ? statementLine(Math.min(...repeated)) : undefined);
  }

  // For the next two errors, QuickJS may report an earlier statement.
  const notList = /^cannot read property 'Symbol.iterator' of (.*)/.exec(message)?.[1];
  if (notList) {
    return codeError("exception", `TypeError: ${notList} is not iterable`, findLine(ITERATION, lines[0]) ?? lines[0], callers);
  }
  const name = thrown instanceof ReferenceError && /^'?(.+?)'? is not defined$/.exec(message)?.[1];
  if (name) return codeError(kindOfUnknownName(name), name, lineOfName(name, lines[0]) ?? lines[0], callers);
  return codeError("exception", `${thrown.name}: ${message}`, lines[0], callers);
}

/** Returns the `CodeError` with which `action` fails, if it does. @param {() => void} action */
export function errorOf(action) {
  student.refusal = undefined;
  try {
    action();
    return undefined;
  } catch (thrown) {
    return explain(thrown);
  }
}

/** @param {string} name */
function kindOfUnknownName(name) {
  if (MODULE_NAMES.includes(name)) return "module";
  if (PROMISE_NAMES.includes(name)) return "asynchronous";
  return HOST_NAMES.includes(name) || removedNames.includes(name) ? "unavailable" : "undeclared";
}

/** @param {Error} error */
function framesOf(error) {
  const frames = [];
  for (const text of String(error.stack).split("\n")) {
    const match = STUDENT_FRAME.exec(text);
    if (match) frames.push({ name: match[1], line: Number(match[2]) });
  }
  return frames;
}
