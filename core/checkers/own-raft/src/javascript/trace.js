// Repeats a call with proxies around its arguments, to see what each line read and changed.
import { currentFrames, isCalledByStudent, shorten, show } from "./errors.js";
import { runHandler, serialiseNode } from "./host.js";
import { comparedWords, lineOfKey, statementLine } from "./lines.js";
import { collectObjects } from "./realm.js";

const COMPUTED_KEY = /^(-?\d|n\d$|NaN$|undefined$)/;
const CHANGES_MAX = 2000;
const READS_MAX = 500;
const VALUE_LENGTH_MAX = 60;
/** The number of an object's fields that are offered in place of a missing one. */
const FIELDS_MAX = 40;
// The global is removed before any call.
const NativeProxy = Proxy;

/**
 * Returns `source` with a call at the start of each condition, declaration, iterated and returned value. QuickJS
 * notes its position only at some operations, and would give their reads and errors the line of the statement before.
 * @param {string} source
 */
export function markStatements(source) {
  return source
    .replace(/^[ \t}]*(?:else )?(?:if|switch|while) ?\(|^[ \t]+return +(?=[\w$!([{])/gm, "$&isNaN(), ")
    .replace(/^[ \t]+for ?\((?:const|let) [\w$]+ of /gm, "$&!isNaN() ? 0 : ")
    .replace(/^[ \t]+(?=(?:const|let) )/gm, "$&;isNaN();");
}

/**
 * Returns the `Trace` of the parsed `request`, also if its handler fails.
 * @param {Instance} instance @param {any[]} request
 */
export function traceCall(instance, request) {
  const [name, node, second, message] = request;
  const handler = instance.handlers[name];
  /** @type {{ target: string, key: string, lines: number[], reads_before: number }[]} */
  const changes = [];
  /** @type {Read[]} */
  const reads = [];
  // For each change and each read of the message, the function that the handler had called.
  /** @type {(string | undefined)[]} */
  const changers = [];
  /** @type {(string | undefined)[]} */
  const readers = [];

  /** @type {OnEffect} */
  const onEffect = (target, key) => {
    if (changes.length === CHANGES_MAX) return;
    const frames = currentFrames();
    changes.push({ target, key, lines: frames.map((frame) => frame.line), reads_before: reads.length });
    changers.push(frames.at(-2)?.name);
  };
  /** @type {OnRead} */
  const onRead = (object, path) => {
    if (reads.length === READS_MAX) return;
    const frames = currentFrames();
    if (frames.length === 0) return;

    if (path[0] === "message") readers.push(frames.at(-2)?.name);
    if (isCalledByStudent("readTrap")) addRead(reads, object, path, frames[0].line);
  };

  const watch = watcher(onEffect, onRead);
  try {
    const values = [watch(node, ["node"]), watch(second, ["saved"]), watch(message, ["message"])];
    runHandler(handler, request, serialiseNode, { arguments: values, onEffect });
  } catch {
    // The changes up to the error are still of use.
  }

  // A dispatcher passes a message on last, and leaves all of a timer's work to one function.
  /** @type {string | undefined} */
  let delegate;
  if (name === "onMessage") delegate = readers.at(-1);
  if (name === "onTimer" && new Set(changers).size === 1) delegate = changers[0];
  const functions = [...collectObjects(instance.read(), new Set())].filter((value) => typeof value === "function");
  const responsible = functions.find((candidate) => delegate && candidate.name === delegate) ?? handler;
  return { handler_line: responsible?.lineNumber, changes, reads, compared_words: comparedWords() };
}

/**
 * Adds the read of the last key of `path` from `object`, by the statement on `line`.
 * @param {Read[]} reads @param {any} object @param {string[]} path @param {number} line
 */
function addRead(reads, object, path, line) {
  const key = path[path.length - 1];
  const value = object[key];
  if (typeof value === "function") return;

  // An index or a node's name is computed, and so is not in the text.
  const keyLine = COMPUTED_KEY.test(key) ? line : lineOfKey(key, line);
  /** @type {Read} */
  const read = { path: path.map((part) => shorten(part, VALUE_LENGTH_MAX)), line: keyLine, statement: statementLine(keyLine) };
  if (value === undefined) {
    const fields = Array.isArray(object) ? Object.getOwnPropertyNames(Array.prototype) : Object.keys(object).slice(0, FIELDS_MAX);
    read.fields = fields.map((field) => shorten(field, VALUE_LENGTH_MAX));
  } else {
    read.value = shorten(typeof value === "string" ? JSON.stringify(value) : show(value), VALUE_LENGTH_MAX);
  }
  reads.push(read);
}

/**
 * Returns a function that wraps a value at a path in a proxy. The proxy reports each read, and the
 * field and the key of each real change to the node.
 * @param {OnEffect} onEffect @param {OnRead} onRead
 */
function watcher(onEffect, onRead) {
  const proxies = new Map();
  const originals = new Map();

  /** @type {(object: any, path: string[]) => any} */
  const watch = (object, path) => {
    if (typeof object !== "object" || object === null || originals.has(object)) return object;
    // The methods of other objects, such as a Set, do not work on a proxy.
    const isPlain = Array.isArray(object) || Object.getPrototypeOf(object) === Object.prototype;
    if (!isPlain || Object.isFrozen(object)) return object;

    // A value that the handler moves into the node, such as the saved log, belongs to it from then on.
    const known = proxies.get(object);
    if (known) {
      if (path[0] === "node" && known.path[0] !== "node") known.path = path;
      return known.proxy;
    }

    const watched = { path, proxy: object };
    /** @type {(key: string | symbol) => void} */
    const recordAt = (key) => {
      const [root, field, keyInField = ""] = [...watched.path, String(key)];
      if (root === "node") onEffect(field, keyInField);
    };
    watched.proxy = new NativeProxy(object, {
      get: function readTrap(target, key) {
        // The reads of an iterator have no line of their own.
        if (key === Symbol.iterator && Array.isArray(target)) {
          return () => target.entries().map(([index, item]) => watch(item, [...watched.path, String(index)]));
        }

        const inner = [...watched.path, String(key)];
        if (typeof key === "string" && key !== "toJSON") onRead(target, inner);
        return watch(target[key], inner);
      },
      set(target, key, value) {
        const old = target[key];
        if (typeof old !== typeof value || show(old) !== show(value)) recordAt(key);
        return Reflect.set(target, key, originals.get(value) ?? value);
      },
      deleteProperty(target, key) {
        if (Object.hasOwn(target, key)) recordAt(key);
        return Reflect.deleteProperty(target, key);
      },
    });
    proxies.set(object, watched);
    originals.set(watched.proxy, object);
    return watched.proxy;
  };
  return watch;
}
