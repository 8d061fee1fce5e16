// Repeats a call with proxies around the node and the message, to see which lines had an effect.
import { currentFrames, show } from "./errors.js";
import { runHandler } from "./host.js";
import { collectObjects } from "./realm.js";

const CHANGES_MAX = 2000;
// The global is removed before any call.
const NativeProxy = Proxy;

/**
 * Returns the `Trace` of the parsed `request`, also if its handler fails.
 * @param {Instance} instance @param {any[]} request
 */
export function traceCall(instance, request) {
  const [name, node, , message] = request;
  const handler = instance.handlers[name];
  /** @type {{ target: string, key: string, lines: number[] }[]} */
  const changes = [];
  // For each change and each read of the message, the function that the handler had called.
  /** @type {(string | undefined)[]} */
  const changers = [];
  /** @type {(string | undefined)[]} */
  const readers = [];

  /** @type {OnEffect} */
  const record = (target, key) => {
    if (changes.length === CHANGES_MAX) return;
    const frames = currentFrames();
    changes.push({ target, key, lines: frames.map((frame) => frame.line) });
    changers.push(frames.at(-2)?.name);
  };
  const onRead = () => {
    const frames = currentFrames();
    if (frames.length > 0) readers.push(frames.at(-2)?.name);
  };
  try {
    runHandler(handler, request, { node: watchChanges(node, record), message: watchReads(message, onRead), onEffect: record });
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
  return { handler_line: responsible?.lineNumber, changes };
}

/** @param {any} message @param {() => void} onRead */
function watchReads(message, onRead) {
  if (Object(message) !== message) return message;
  return new NativeProxy(message, {
    get(target, key) {
      onRead();
      return target[key];
    },
  });
}

/**
 * Returns a proxy of `node` that calls `record` with the field and the key of each real change.
 * @param {any} node @param {OnEffect} record
 */
function watchChanges(node, record) {
  const proxies = new Map();
  const originals = new Map();

  /** @type {(object: any, path: string[]) => any} */
  const watch = (object, path) => {
    if (typeof object !== "object" || object === null || originals.has(object)) return object;
    // The methods of other objects, such as a Set, do not work on a proxy.
    const isPlain = Array.isArray(object) || Object.getPrototypeOf(object) === Object.prototype;
    if (!isPlain || Object.isFrozen(object)) return object;
    if (proxies.has(object)) return proxies.get(object);

    /** @type {(key: string | symbol) => void} */
    const recordAt = (key) => {
      const [field, keyInField = ""] = [...path, String(key)];
      record(field, keyInField);
    };
    const proxy = new NativeProxy(object, {
      get: (target, key) => watch(target[key], [...path, String(key)]),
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
    proxies.set(object, proxy);
    originals.set(proxy, object);
    return proxy;
  };
  return watch(node, []);
}
