// Removes the built-ins whose results could differ between calls or machines, and freezes the rest.
import { refuse, removedNames } from "./errors.js";

/** Evaluates code in the global scope. The student's code cannot reach this function. */
export const evaluate = globalThis.eval; // oxlint-disable-line no-eval
/** The frozen objects that all calls share. */
export const builtIns = new Set();

const KEPT_GLOBALS = [
  "globalThis", "undefined", "NaN", "Infinity", "Object", "Array", "Number", "Boolean", "String", "Symbol", "BigInt", "Math",
  "JSON", "RegExp", "Map", "Set", "WeakMap", "WeakSet", "Iterator", "Reflect", "parseInt", "parseFloat", "isNaN", "isFinite",
  "Error", "RangeError", "ReferenceError", "SyntaxError", "TypeError",
];
const EXACT_MATH = ["abs", "ceil", "clz32", "floor", "fround", "imul", "max", "min", "round", "sign", "sqrt", "trunc"];
// Only the newer of the two versions of QuickJS has these.
/** @type {[any, string[]][]} */
const NEWER_METHODS = [
  [Iterator, ["zip", "zipKeyed"]],
  [Iterator.prototype, ["chunks", "includes", "join", "windows"]],
  [JSON, ["rawJSON", "isRawJSON"]],
];
const STACK_FRAMES_MAX = 40;
/** The values that `allowOverriding` has put behind getters. @type {unknown[]} */
const overridden = [];

/** Makes `hostFunctions` global, and then makes everything that is global constant. @param {object} hostFunctions */
export function sealRealm(hostFunctions) {
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (KEPT_GLOBALS.includes(name)) continue;
    removedNames.push(name);
    delete /** @type {any} */ (globalThis)[name];
  }
  for (const [owner, names] of NEWER_METHODS) {
    for (const name of names) delete owner[name];
  }
  delete /** @type {any} */ (Array).fromAsync;
  Object.assign(globalThis, hostFunctions);
  restrictMath();

  // These two have setters, which freezing would not stop.
  Error.stackTraceLimit = STACK_FRAMES_MAX;
  delete Error.stackTraceLimit;
  delete Error.prepareStackTrace;

  allowOverriding(Object.prototype, ["constructor", "toString", "valueOf", "hasOwnProperty"]);
  for (const type of [Error, RangeError, ReferenceError, SyntaxError, TypeError]) {
    allowOverriding(type.prototype, ["constructor", "name", "message", "toString"]);
  }

  for (const root of [globalThis, ...hiddenPrototypes()]) collectObjects(root, builtIns);
  for (const object of builtIns) Object.freeze(object);
}

/**
 * Adds the objects that can be reached from `root` to the set `found`, except for built-ins.
 * @param {any} root @param {Set<any>} found
 */
export function collectObjects(root, found) {
  const pending = [root];
  while (pending.length > 0) {
    const value = pending.pop();
    if (Object(value) !== value || found.has(value) || builtIns.has(value)) continue;
    found.add(value);

    pending.push(Object.getPrototypeOf(value));
    for (const key of Reflect.ownKeys(value)) {
      const property = /** @type {PropertyDescriptor} */ (Object.getOwnPropertyDescriptor(value, key));
      if ("value" in property) pending.push(property.value);
      else pending.push(property.get, property.set);
    }
    if (found !== builtIns && (value instanceof Map || value instanceof Set)) pending.push([...value]);
  }
  return found;
}

function restrictMath() {
  for (const name of Object.getOwnPropertyNames(Math)) {
    if (typeof /** @type {any} */ (Math)[name] === "function" && !EXACT_MATH.includes(name)) {
      /** @type {any} */ (Math)[name] = () => refuse("unavailable", `Math.${name}`);
    }
  }
  // Whole powers are exact, and an exponential back-off needs them.
  Math.pow = (base, exponent) => {
    if (!Number.isInteger(base) || !Number.isInteger(exponent) || exponent < 0) refuse("unavailable", "Math.pow");
    return base ** exponent;
  };
}

/**
 * Keeps `object.name = value` working, which fails if a prototype has a frozen property `name`.
 * @param {any} prototype @param {string[]} names
 */
function allowOverriding(prototype, names) {
  for (const name of names) {
    const inherited = prototype[name];
    overridden.push(inherited);
    Object.defineProperty(prototype, name, {
      get: () => inherited,
      set(value) {
        Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
      },
    });
  }
}

/** Returns the built-ins to which no path of plain properties leads from a global. */
function hiddenPrototypes() {
  const samples = [
    [].values(), ""[Symbol.iterator](), new Map().values(), new Set().values(), "".matchAll(/x/g),
    [].values().map(Boolean), Iterator.from(/** @type {any} */ ({ next() {} })), /** @type {any} */ (Iterator).concat?.() ?? {}, function* () {},
  ];
  return [...samples.map(Object.getPrototypeOf), ...overridden];
}
