// The functions that a handler calls, and the answer that is made of their effects.
import { refuse, shorten, show } from "./errors.js";
import { frozenParts, serialise } from "./json.js";

/** The limits of the line protocol. The driver sets them before it loads a file. */
export const limits = { stateBytes: 0, messagesPerEvent: 0 };

const TIMER_CALLS_MAX = 1000;
const LOG_LINES_MAX = 50;
const LOG_LENGTH_MAX = 1000;

// The current call. `peers` is undefined while no handler runs.
/** @type {string[] | undefined} */
let peers;
let effects = "";
let savedText = "null";
let messageCount = 0;
let timerCallCount = 0;
let logLineCount = 0;
/** The node of the current call, or of the last one. @type {any} */
let lastNode;
/** @type {OnEffect | undefined} */
let onEffect;

/**
 * Calls `handler` for the parsed `request`, and returns the answer. `writeNode` serialises the node,
 * and `observer` is for traces.
 * @param {Function} handler @param {any[]} request @param {WriteNode} writeNode @param {Observer} [observer]
 */
export function runHandler(handler, request, writeNode, observer) {
  const node = request[1];
  const id = node.id;
  const peerNames = frozenParts.has(node.peers) ? node.peers : node.peers.slice();
  effects = "";
  savedText = "null";
  messageCount = timerCallCount = logLineCount = 0;
  onEffect = observer?.onEffect;
  lastNode = node;

  peers = peerNames;
  if (observer) handler(...observer.arguments);
  else handler(node, request[2], request[3]);
  peers = undefined;

  if (node.id !== id) refuse("identity", "node.id");
  if (node.peers !== peerNames && !isSameList(node.peers, peerNames)) refuse("identity", "node.peers");
  return `[${writeNode(node, limits.stateBytes)},${savedText},[${effects.slice(1)}]]`;
}

/** Returns `node` as JSON. @type {WriteNode} */
export function serialiseNode(node, bytesMax) {
  return serialise(node, "node", bytesMax);
}

/** Returns what the last handler has printed, and the node as it left it, if that can be shown. */
export function remainsOfHandler() {
  const printed = JSON.parse(`[${effects.slice(1)}]`).filter((/** @type {any[]} */ effect) => effect[0] === "log");
  /** @type {{ console: string[], node?: string }} */
  const remains = { console: printed.map((/** @type {any[]} */ effect) => effect[1]) };
  try {
    const text = JSON.stringify(lastNode, showLoss);
    if (3 * text.length <= limits.stateBytes) remains.node = text;
  } catch {
    // The node has a cycle, which its error names.
  }
  return remains;
}

/** Describes a `value` that JSON would silently change. @param {string} _key @param {any} value */
function showLoss(_key, value) {
  const isLost = value instanceof Set || value instanceof Map || (typeof value === "number" && !Number.isFinite(value));
  return isLost ? show(value) : value;
}

/** Forgets a handler that did not return. */
export function abandonHandler() {
  peers = undefined;
}

/** @param {any} to @param {any} message */
function send(to, message) {
  if (peers === undefined) refuse("outside_handler", "send");
  if (!peers.includes(to)) refuse("receiver", quote(to));
  if (messageCount === limits.messagesPerEvent) refuse("too_many_messages");

  effects += `,["send","${to}",${serialise(message, "message", limits.stateBytes)}]`;
  onEffect?.("send()", String(messageCount));
  messageCount++;
}

/** @param {any} name @param {any} minMs @param {any} maxMs */
function setTimer(name, minMs, maxMs = minMs) {
  checkTimerCall("setTimer", name);
  if (!(Number.isFinite(minMs) && Number.isFinite(maxMs) && minMs >= 0 && minMs <= maxMs)) {
    refuse("timer_range", `${quote(minMs)}, ${quote(maxMs)}`);
  }
  effects += `,["setTimer","${name}",${minMs},${maxMs}]`;
  onEffect?.("setTimer()", name);
}

/** @param {any} name */
function cancelTimer(name) {
  checkTimerCall("cancelTimer", name);
  effects += `,["cancelTimer","${name}"]`;
  onEffect?.("cancelTimer()", name);
}

/** @param {any} value */
function save(value) {
  if (peers === undefined) refuse("outside_handler", "save");
  // In an answer, null means that nothing was saved.
  if (value === undefined || value === null) refuse("nothing_saved");

  savedText = serialise(value, "saved", limits.stateBytes);
  onEffect?.("save()", "");
}

/** @param {any[]} values */
function log(...values) {
  if (peers === undefined || logLineCount > LOG_LINES_MAX) return;

  const isFull = logLineCount++ === LOG_LINES_MAX;
  const text = isFull ? `… (> ${LOG_LINES_MAX} × console.log)` : values.map(show).join(" ");
  effects += `,["log",${JSON.stringify(shorten(text, LOG_LENGTH_MAX))}]`;
}

/** @param {any} condition @param {any[]} values */
function assert(condition, ...values) {
  if (!condition) log("Assertion failed:", ...values);
}

/** The globals that the host adds. */
export const hostFunctions = {
  send, setTimer, cancelTimer, save,
  console: { log, info: log, debug: log, warn: log, error: log, trace: log, dir: log, table: log, assert },
};

/** @param {string} caller @param {any} name */
function checkTimerCall(caller, name) {
  if (peers === undefined) refuse("outside_handler", caller);
  if (name !== "election" && name !== "heartbeat") refuse("timer_name", quote(name));
  if (++timerCallCount > TIMER_CALLS_MAX) refuse("endless_loop");
}

/** @param {any} list @param {string[]} expected */
function isSameList(list, expected) {
  if (!Array.isArray(list) || list.length !== expected.length) return false;
  for (let index = 0; index < expected.length; index++) {
    if (list[index] !== expected[index]) return false;
  }
  return true;
}

/** @param {any} value */
function quote(value) {
  return shorten(typeof value === "string" ? JSON.stringify(value) : show(value), 60);
}
