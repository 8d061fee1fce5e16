// The functions that a handler calls, and the answer that is made of their effects.
import { refuse, shorten, show } from "./errors.js";
import { serialise } from "./json.js";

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
/** @type {OnEffect | undefined} */
let onEffect;

/**
 * Calls `handler` for the parsed `request`, and returns the answer. `observer` is for traces.
 * @param {Function} handler @param {any[]} request @param {{ node: any, message: any, onEffect: OnEffect }} [observer]
 */
export function runHandler(handler, request, observer) {
  const node = request[1];
  const id = node.id;
  const peerNames = node.peers.slice();
  effects = "";
  savedText = "null";
  messageCount = timerCallCount = logLineCount = 0;
  onEffect = observer?.onEffect;

  peers = peerNames;
  handler(observer ? observer.node : node, request[2], observer ? observer.message : request[3]);
  peers = undefined;

  if (node.id !== id) refuse("identity", "node.id");
  if (!isSameList(node.peers, peerNames)) refuse("identity", "node.peers");
  return `[${serialise(node, "node", limits.stateBytes)},${savedText},[${effects.slice(1)}]]`;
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

/** The globals that the host adds. */
export const hostFunctions = {
  send, setTimer, cancelTimer, save,
  console: { log, info: log, debug: log, warn: log, error: log },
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
