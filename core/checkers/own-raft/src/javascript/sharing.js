// Saves most of the work of reading and writing a node as JSON, without changing any answer.
//
// The last node of each name is kept, so a request that repeats its text need not parse it. The
// node's arrays and objects are frozen, and so their JSON is known. A handler that writes to one of
// them throws. The call is then repeated without sharing, and the next event of that kind gets a
// copy of the field. A file that could catch that exception, or ask what is frozen, shares nothing.
import { FROZEN_LEVELS_MAX, fieldPrefixes, frozenParts, serialise, writeField } from "./json.js";

const NOTICES_SHARING =
  /\b(try(?=\s*[{/])|Reflect|Symbol|isFrozen|isSealed|isExtensible|getOwnPropertyDescriptors?|definePropert(y|ies)|__define[GS]etter__|__proto__)\b/;
/** The number of characters at the start of a node's JSON that hold its name. */
const NAME_LENGTH = '{"id":"n1"'.length;
/** The total length of the shared texts at which all of them are forgotten. */
const SHARED_LENGTH_MAX = 200_000;
/** The number of repeated calls after which a kind of event shares nothing. */
const REPEATS_MAX = 50;

/** The last node of each name, by the start of its JSON. @type {Map<string, KeptNode>} */
const lastNodes = new Map();
/** The frozen value of each field, by its key and its JSON. @type {Map<string, any>} */
const valuesByText = new Map();
let sharedLength = 0;
/** The node that the current call was given, as it was then. @type {KeptNode | undefined} */
let current;
/** For each kind of event, the fields that it writes to. @type {Map<any, { fields: string[], repeats: number }>} */
const writesByKind = new Map();

/** Returns whether the answers of `source` are the same with sharing. @param {string} source */
export function allowsSharing(source) {
  return !NOTICES_SHARING.test(source);
}

/**
 * Returns the request `line` with the node that was kept for it, or undefined if there is none.
 * @param {string} line
 */
export function shareRequest(line) {
  if (sharedLength > SHARED_LENGTH_MAX) {
    for (const map of [lastNodes, valuesByText, frozenParts]) map.clear();
    sharedLength = 0;
  }

  const start = line.indexOf("{");
  current = lastNodes.get(line.slice(start, start + NAME_LENGTH));
  if (current === undefined || !current.isIntact || !line.startsWith(current.text, start)) return undefined;

  const node = current.node;
  const request = JSON.parse(line.slice(0, start) + "0" + line.slice(start + current.text.length));
  request[1] = node;
  current.isIntact = false;

  const writes = writesByKind.get(kindOfEvent(request));
  if (writes === undefined) return request;
  if (writes.repeats > REPEATS_MAX) return undefined;
  for (let index = 0; index < writes.fields.length; index++) {
    const field = writes.fields[index];
    const value = node[field];
    if (typeof value === "object" && value !== null) node[field] = Array.isArray(value) ? value.slice() : { ...value };
  }
  return request;
}

/**
 * Notes the fields that a call has changed, which failed with sharing and returned without it.
 * @param {string} line @param {string} answer
 */
export function noteWrites(line, answer) {
  const request = JSON.parse(line);
  const kind = kindOfEvent(request);
  const writes = writesByKind.get(kind) ?? { fields: [], repeats: 0 };
  writesByKind.set(kind, writes);
  writes.repeats++;

  const [after] = JSON.parse(answer);
  for (const [field, value] of Object.entries(request[1])) {
    const isChanged = typeof value === "object" && JSON.stringify(value) !== JSON.stringify(after[field]);
    if (isChanged && !writes.fields.includes(field)) writes.fields.push(field);
  }
}

/**
 * Returns `node` as JSON of at most `bytesMax` bytes, and keeps what parsing that would give. So
 * each zero is assigned again, because JSON has no negative one.
 * @param {any} node @param {number} bytesMax
 */
export function serialiseAndKeep(node, bytesMax) {
  const isNew = current?.node !== node;
  const kept = isNew ? { node, text: "", keys: [], values: [], pieces: [], isIntact: false } : /** @type {KeptNode} */ (current);
  const { keys, values, pieces } = kept;
  if (!Object.isExtensible(node) || Object.getPrototypeOf(node) !== Object.prototype) return serialise(node, "node", bytesMax);

  let isChanged = false;
  let count = 0;
  for (const key in node) {
    const value = node[key];
    if (value !== values[count] || key !== keys[count]) {
      const piece = writePiece(node, key);
      if (piece === undefined) return serialise(node, "node", bytesMax);

      isChanged ||= piece !== pieces[count];
      keys[count] = key;
      values[count] = node[key];
      pieces[count] = piece;
    } else if (value === 0) {
      node[key] = 0;
    }
    count++;
  }

  if (isChanged || count < pieces.length) {
    keys.length = values.length = pieces.length = count;
    kept.text = "{" + pieces.join("").slice(1) + "}";
    if (3 * kept.text.length > bytesMax) return serialise(node, "node", bytesMax);
  }
  if (isNew) lastNodes.set(kept.text.slice(0, NAME_LENGTH), kept);
  kept.isIntact = true;
  return kept.text;
}

/**
 * Returns a comma, the `key` and its value as JSON, and gives `node` the value that parsing would.
 * Returns undefined if the node needs `serialise`.
 * @param {any} node @param {string} key
 */
function writePiece(node, key) {
  const prefix = fieldPrefixes[key];
  const json = writeField(node[key]);
  if (prefix === undefined || json === undefined || json.length > SHARED_LENGTH_MAX) return undefined;

  const piece = prefix + json;
  if (json[0] === "[" || json[0] === "{") node[key] = valuesByText.get(piece) ?? share(piece, json);
  else if (json === "0") node[key] = 0;
  return piece;
}

/** Returns the frozen value of a field, and remembers it as that of `piece`. @param {string} piece @param {string} json */
function share(piece, json) {
  const value = JSON.parse(json);
  freeze(value, json);
  valuesByText.set(piece, value);
  sharedLength += json.length;
  return value;
}

/**
 * Freezes `value` and all its parts, and returns its levels of nesting. The JSON of the flat parts is
 * remembered, so that reusing it cannot pass the limit on depth.
 * @type {(value: any, json?: string) => number}
 */
function freeze(value, json) {
  let levels = 1;
  for (const part of Object.values(value)) {
    if (typeof part === "object" && part !== null) levels = Math.max(levels, freeze(part) + 1);
  }

  Object.freeze(value);
  if (levels <= FROZEN_LEVELS_MAX) frozenParts.set(value, json ?? /** @type {string} */ (writeField(value)));
  return levels;
}

/** Returns a key for the events that probably write to the same fields. @param {any[]} request */
function kindOfEvent(request) {
  const message = request[3];
  if (message === undefined) return request[0];
  return message.term < request[1].term ? "old" : message.type;
}
