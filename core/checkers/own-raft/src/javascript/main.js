// The entry point of the harness, which turns a request of the line protocol into its answer.
//
// One instance of the student's file serves all calls. All that its top level can reach is frozen,
// and its variables are compared after each call. If it might still hide state, as in a closure,
// each call is repeated in a fresh instance, and the two answers must be equal.
import { findBadCallee, lineOfAssignedCondition, lineOfAssignment } from "./culprits.js";
import { codeError, errorOf, explain, refuse, student } from "./errors.js";
import { explainAssignment, explainBuiltInWrite, explainFrozenWrite, freezeAll, isStateless } from "./globals.js";
import { abandonHandler, hostFunctions, limits, remainsOfHandler, runHandler, serialiseNode } from "./host.js";
import { prepareWords } from "./json.js";
import { indexLines } from "./lines.js";
import { endlessLine, instantiateWithCounters } from "./loops.js";
import { sealRealm } from "./realm.js";
import { allowsSharing, noteWrites, serialiseAndKeep, shareRequest } from "./sharing.js";
import { checkSyntax, compile, findTopLevelNames, identifiersOf, normalise } from "./source.js";
import { markStatements, traceCall } from "./trace.js";

const NODE_IDS = ["id", "peers", "n1", "n2", "n3", "n4", "n5"];

/** @type {string[]} */
let topLevelNames = [];
/** @type {() => Instance} */
let instantiate;
/** @type {(() => Instance) | undefined} */
let instantiateMarked;
let mayHideState = false;
let mayShare = false;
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
  return JSON.stringify([load, examine, countLoops, endlessLine, remainsOfHandler][operation - 1](text) ?? null);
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
    mayShare = !mayHideState && allowsSharing(student.source);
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
  // The steps of a call with sharing depend on earlier calls. So a call that follows an interrupt,
  // and whose steps the driver counts exactly, does without.
  const writeNode = isClean && mayShare ? serialiseAndKeep : serialiseNode;
  const shared = isClean && mayShare ? shareRequest(line) : undefined;
  if (shared === undefined) return callUnshared(line, writeNode);

  isClean = false;
  try {
    const answer = runHandler(kept.handlers[shared[0]], shared, writeNode);
    isClean = student.refusal === undefined && kept.has(keptValues);
    if (isClean) return answer;
  } catch {
    // The handler has written to a frozen field, or has an error that the repeated call explains.
  }

  const answer = callUnshared(line, writeNode);
  if (isClean) noteWrites(line, answer);
  return answer;
}

/** @param {string} line @param {WriteNode} writeNode */
function callUnshared(line, writeNode) {
  let error;
  let remains;
  try {
    if (!isClean) {
      reset();
      renewKeptInstance();
    }
    isClean = false;

    const answer = run(kept, line, writeNode);
    if (!kept.has(keptValues)) {
      remains = remainsOfHandler();
      error = findAssignment(line);
    }
    if (!error && mayHideState && run(instantiate(), line) !== answer) error = codeError("hidden_state", "");
    error ??= student.refusal;
    if (!error) {
      isClean = true;
      return answer;
    }
    remains ??= remainsOfHandler();
  } catch (thrown) {
    // The diagnosis repeats the call, which replaces what it has left.
    error = explain(thrown);
    if (error.kind !== "missing_handler") remains = remainsOfHandler();
    error = diagnose(error, line);
  }
  return JSON.stringify({ ...error, ...remains });
}

/** @param {Instance} instance @param {string} line @param {WriteNode} [writeNode] */
function run(instance, line, writeNode = serialiseNode) {
  const request = JSON.parse(line);
  const handler = instance.handlers[request[0]];
  if (typeof handler !== "function") refuse("missing_handler", request[0]);
  return runHandler(handler, request, writeNode);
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
  if (error.kind === "exception") return findAssignment(line) ?? explainException(error, line);

  // The node is checked after the handler has returned, so only a trace has the line.
  const field = /^node\.([^.[ ]+)/.exec(error.error)?.[1];
  if (field && error.line === undefined) {
    const lines = trace(line).changes.findLast((change) => change.target === field)?.lines ?? [];
    return codeError(error.kind, error.error, lines[0], lines.slice(1));
  }
  return error;
}

/**
 * Returns the exception `thrown` of the call `line` with its true line, and with the name of what could not be called or assigned.
 * @param {CodeError} thrown @param {string} line
 */
function explainException(thrown, line) {
  /** @type {Run} */
  const repeat = (instance) => run(instance, line);

  const variable = /^TypeError: '(.+)' is read-only$/.exec(thrown.error)?.[1];
  const assignedAt = variable && lineOfAssignment(variable, thrown.line ?? 1, topLevelNames, repeat);
  if (assignedAt) return codeError(topLevelNames.includes(variable) ? "global" : "constant", variable, assignedAt, thrown.callers);

  const write = explainFrozenWrite(thrown, topLevelNames, instantiate, repeat);
  if (write !== thrown) return write;

  const marked = errorOf(() => repeat(instantiateWithMarks()));
  const error = marked?.error === thrown.error ? marked : thrown;
  const callee = error.error === "TypeError: not a function" && error.line && findBadCallee(error.line, topLevelNames, repeat);
  return callee ? codeError("exception", `TypeError: ${callee} is not a function`, error.line, error.callers) : error;
}

/** Returns the `Trace` of the call `line`. @param {string} line */
function examine(line) {
  const assignedCondition = lineOfAssignedCondition(topLevelNames, (instance) => run(instance, line));
  reset();
  return { ...trace(line), assigned_condition: assignedCondition };
}

/** @param {string} line */
function trace(line) {
  return traceCall(instantiateWithMarks(), JSON.parse(line));
}

function instantiateWithMarks() {
  try {
    instantiateMarked ??= compile(markStatements(student.source), topLevelNames);
  } catch {
    // A mark has landed where no statement may stand.
    instantiateMarked = instantiate;
  }
  return instantiateMarked();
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
