// Serialises a node, a message or a saved value, and refuses what JSON would silently change.
import { refuse } from "./errors.js";

const { stringify } = JSON;
const { isArray } = Array;
const { getPrototypeOf, keys } = Object;
const OBJECT_PROTOTYPE = Object.prototype;
const ARRAY_PROTOTYPE = Array.prototype;
const DEPTH_MAX = 32;
/** The deepest nesting of a value in `frozenParts`. A log has two levels. */
export const FROZEN_LEVELS_MAX = 2;

/**
 * The JSON of common strings, and the same with a comma before it and a colon after it.
 * @type {Record<string, string | null>}
 */
const quoted = { __proto__: null };
/** @type {Record<string, string | null>} */
export const fieldPrefixes = { __proto__: null };
/** The JSON of the objects that `sharing.js` has frozen. @type {Map<object, string>} */
export const frozenParts = new Map();
let isSuspect = false;

/**
 * Prepares the JSON of `words`. Calls must not add to it, or their steps would depend on others.
 * @param {string[]} words
 */
export function prepareWords(words) {
  for (const word of words) {
    // Assigning this key would change an object's prototype.
    if (word === "__proto__") continue;
    quoted[word] = stringify(word);
    fieldPrefixes[word] = `,${quoted[word]}:`;
  }
}

/**
 * Returns `value` as JSON of at most `bytesMax` bytes. Errors call the value `name`.
 * @param {any} value @param {string} name @param {number} bytesMax
 */
export function serialise(value, name, bytesMax) {
  isSuspect = false;
  let text = write(value, 0);
  if (isSuspect) {
    refuseLoss(value, name, []);
    text = stringify(value);
  }

  // A UTF-16 unit takes at most 3 bytes.
  if (3 * text.length > bytesMax && utf8Length(text) > bytesMax) refuse("too_large", name);
  return text;
}

/** Returns a field of a node as JSON, or undefined if it needs `serialise`. @param {any} value */
export function writeField(value) {
  if (typeof value === "string") return quoted[value] ?? stringify(value);
  isSuspect = false;
  const text = write(value, 1);
  return isSuspect ? undefined : text;
}

/**
 * Returns `value` as JSON, or sets `isSuspect`. Most of a test's time is spent here. This is faster
 * than QuickJS's own `JSON.stringify`, although it checks the value too.
 * @type {(value: any, depth: number) => string}
 */
function write(value, depth) {
  if (typeof value === "object" && value !== null && depth < DEPTH_MAX - FROZEN_LEVELS_MAX && !isSuspect) {
    const prototype = getPrototypeOf(value);
    if (prototype === ARRAY_PROTOTYPE) {
      const length = value.length;
      if (keys(value).length === length) {
        if (length === 0) return "[]";
        const items = [];
        for (let index = 0; index < length; index++) {
          const item = value[index];
          items[index] = typeof item === "string" ? quoted[item] ?? stringify(item) : frozenParts.get(item) ?? write(item, depth + 1);
        }
        return "[" + items.join() + "]";
      }
    } else if (prototype === OBJECT_PROTOTYPE || isDataClass(prototype)) {
      let text = "";
      for (const key in value) {
        const field = value[key];
        const prefix = fieldPrefixes[key] ?? `,${stringify(key)}:`;
        if (typeof field === "number" && field - field === 0) text += prefix + field;
        else if (typeof field === "string") text += prefix + (quoted[field] ?? stringify(field));
        else if (field !== undefined) text += prefix + (frozenParts.get(field) ?? write(field, depth + 1));
      }
      return "{" + text.slice(1) + "}";
    }
  }
  if (value === null || typeof value === "boolean" || Number.isFinite(value)) return "" + value;
  isSuspect = true;
  return "";
}

/**
 * Refuses the first part of `value` that JSON cannot hold, if there is one.
 * @param {any} value @param {string} path @param {any[]} ancestors
 */
function refuseLoss(value, path, ancestors) {
  const loss = nameOfLoss(value);
  if (loss) refuse("not_json", `${path} = ${loss}`);
  if (typeof value !== "object" || value === null) return;
  if (ancestors.includes(value)) refuse("cycle", path);
  if (ancestors.length > DEPTH_MAX) refuse("too_large", path);

  const inner = [...ancestors, value];
  if (isArray(value)) {
    for (let index = 0; index < value.length; index++) refuseLoss(value[index], `${path}[${index}]`, inner);
    // The keys of the items come first. JSON drops the others.
    const name = keys(value).slice(value.length).find((key) => Reflect.get(value, key) !== undefined);
    if (name !== undefined) refuse("not_json", `${path} = [${name}: …]`);
    return;
  }
  for (const [key, field] of Object.entries(value)) {
    // A field that is left out is still undefined when it is read.
    if (field !== undefined) refuseLoss(field, `${path}.${key}`, inner);
  }
}

/** Returns what `value` is, if JSON has no such thing. @param {any} value */
function nameOfLoss(value) {
  if (value === null || typeof value === "string" || typeof value === "boolean") return undefined;
  if (typeof value === "number") return Number.isFinite(value) ? undefined : String(value);
  if (typeof value !== "object") return typeof value;

  const prototype = getPrototypeOf(value);
  if (prototype === OBJECT_PROTOTYPE || prototype === ARRAY_PROTOTYPE || prototype === null) return undefined;
  if (isDataClass(prototype)) return undefined;
  const type = value[Symbol.toStringTag] ?? value.constructor?.name;
  return type && type !== "Object" ? `new ${type}` : "Object.create(…)";
}

/**
 * Returns whether `prototype` is that of a class without methods, whose instances JSON can hold.
 * @type {(prototype: any) => boolean}
 */
function isDataClass(prototype) {
  if (prototype === null || !Object.hasOwn(prototype, "constructor")) return false;
  if (Reflect.ownKeys(prototype).some((key) => key !== "constructor")) return false;
  const parent = getPrototypeOf(prototype);
  return parent === OBJECT_PROTOTYPE || isDataClass(parent);
}

/** @param {string} text */
function utf8Length(text) {
  const twoOrMore = text.replace(/[ -\x7f]+/g, "");
  const three = twoOrMore.replace(/[\x80-\u07ff\ud800-\udfff]+/g, "");
  return text.length + twoOrMore.length + three.length;
}
