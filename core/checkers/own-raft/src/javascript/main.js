// The entry point of the harness, which turns a request of the line protocol into its answer.
//
// One instance of the student's file serves all calls. All that its top level can reach is frozen,
// and its variables are compared after each call. If it might still hide state, as in a closure,
// each call is repeated in a fresh instance, and the two answers must be equal.
import { codeError, explain, refuse, student } from "./errors.js";
import { explainAssignment, explainBuiltInWrite, explainFrozenWrite, freezeAll, isStateless } from "./globals.js";
import { abandonHandler, hostFunctions, limits, runHandler } from "./host.js";
import { prepareWords } from "./json.js";
import { indexLines } from "./lines.js";
import { endlessLine, instantiateWithCounters } from "./loops.js";
import { sealRealm } from "./realm.js";
import { checkSyntax, compile, findTopLevelNames, identifiersOf, normalise } from "./source.js";
import { traceCall } from "./trace.js";

const NODE_IDS = ["id", "peers", "n1", "n2", "n3", "n4", "n5"];

/** @type {string[]} */
let topLevelNames = [];
/** @type {() => Instance} */
let instantiate;
let mayHideState = false;
/** The instance that serves the calls, and the first values of its variables. @type {Instance} */
let kept;
/** @type {any[]} */
let keptValues;
/** Whether the last operation returned an answer. If not, it may have left anything behind. */
let isClean = false;

/**
 * Performs an operation of the driver. The numbers are those of `Operation` in `javascript.rs`.
 * @param {number} operation @param {string} text
 */
export function perform(operation, text) {
  if (operation === 0) return call(text);

  reset();
  return JSON.stringify([load, trace, countLoops, endlessLine][operation - 1](text) ?? null);
}

function reset() {
  isClean = false;
  student.refusal = undefined;
  abandonHandler();
}

/** @param {string} text */
function load(text) {
  const { source, ...givenLimits } = JSON.parse(text);
  Object.assign(limits, givenLimits);
  student.source = normalise(source);
  indexLines(student.source);

  try {
    prepareWords([...NODE_IDS, ...identifiersOf(student.source)]);
    checkSyntax(student.source);
    topLevelNames = findTopLevelNames(student.source);
    instantiate = compile(student.source, topLevelNames);
    mayHideState = !isStateless(renewKeptInstance(), student.source);
    return student.refusal;
  } catch (thrown) {
    return explainBuiltInWrite(explain(thrown));
  }
}

/** Replaces the kept instance, and returns its frozen objects. */
function renewKeptInstance() {
  kept = instantiate();
  keptValues = kept.read();
  return freezeAll(keptValues);
}

/** @param {string} line */
function call(line) {
  let error;
  try {
    if (!isClean) {
      reset();
      renewKeptInstance();
    }
    isClean = false;

    const answer = run(kept, line);
    if (!kept.has(keptValues)) error = findAssignment(line);
    if (!error && mayHideState && run(instantiate(), line) !== answer) error = codeError("hidden_state", "");
    error ??= student.refusal;
    if (!error) {
      isClean = true;
      return answer;
    }
  } catch (thrown) {
    error = diagnose(explain(thrown), line);
  }
  return JSON.stringify(error);
}

/** @param {Instance} instance @param {string} line */
function run(instance, line) {
  const request = JSON.parse(line);
  const handler = instance.handlers[request[0]];
  if (typeof handler !== "function") refuse("missing_handler", request[0]);
  return runHandler(handler, request);
}

/**
 * Returns the error for a top-level variable that the call `line` has assigned, if there is one.
 * @param {string} line
 */
function findAssignment(line) {
  const changed = kept.read().findIndex((value, index) => !Object.is(value, keptValues[index]));
  if (changed < 0) return undefined;
  return explainAssignment(topLevelNames[changed], topLevelNames, (instance) => run(instance, line));
}

/**
 * Returns the most helpful form of the `error` with which the call `line` has ended.
 * @param {CodeError} error @param {string} line
 */
function diagnose(error, line) {
  reset();
  if (error.kind === "exception") {
    /** @type {Run} */
    const repeat = (instance) => run(instance, line);
    return findAssignment(line) ?? explainFrozenWrite(error, topLevelNames, instantiate, repeat);
  }

  // The node is checked after the handler has returned, so only a trace has the line.
  const field = /^node\.([^.[ ]+)/.exec(error.error)?.[1];
  if (field && error.line === undefined) {
    error.line = trace(line).changes.findLast((change) => change.target === field)?.lines[0];
  }
  return error;
}

/** @param {string} line */
function trace(line) {
  return traceCall(instantiate(), JSON.parse(line));
}

/** Repeats the call `line` for `endlessLine`, or only the top level if `line` is empty. @param {string} line */
function countLoops(line) {
  try {
    const instance = instantiateWithCounters(student.source);
    if (line) run(instance, line);
  } catch {
    // The counters end the loop by an exception.
  }
}

sealRealm(hostFunctions);
