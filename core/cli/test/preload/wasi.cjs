// Runs a WASI module (preview 1) as a node of `switchyard test`: `node wasi.cjs MODULE ARGUMENTS`.
//
// Node's own WASI serves files and output. Standard input, waiting, the clocks and random numbers are served here, so that they
// can follow the protocol of virtual time. Without an offer of that, they are the real ones.

/* oxlint-disable no-undef -- the type checker knows the globals of Node */
"use strict";

const crypto = require("node:crypto");
const fs = require("node:fs");
const { WASI } = require("node:wasi");

// A node runs briefly and uses little of its code: optimising it costs more than it saves.
require("node:v8").setFlagsFromString("--no-wasm-tier-up --no-wasm-dynamic-tiering --wasm-lazy-compilation --no-turbo-fast-api-calls");

/** What the wall clock shows at the start of a run. */
const EPOCH_US = 1_800_000_000_000_000;
const [SUCCESS, AGAIN, NONBLOCK] = [0, 6, 4];
const [CLOCK, READ] = [0, 1];
/** The sizes of a subscription and of an event of `poll_oneoff`. */
const [SUBSCRIPTION, EVENT] = [48, 32];

const seed = process.env.SWITCHYARD_SEED;
const code = fs.readFileSync(process.argv[2] ?? "");
/** Go has one thread here, so a read that blocked would stop its timers. Other programs expect a read to block. */
const isGo = code.includes("runtime.goexit");
const chunk = Buffer.alloc(65_536);
let nowUs = Number(process.env.SWITCHYARD_NOW ?? 0);
/** What the host has written, and the messages in it that the module has yet to read. */
let [unread, input] = [Buffer.alloc(0), Buffer.alloc(0)];

const view = () => new DataView(memory.buffer);
const monotonicUs = () => (seed ? nowUs : Math.floor(performance.now() * 1000));
const epochUs = seed ? EPOCH_US : Math.floor(performance.timeOrigin * 1000);

/** @param {object} line */
const tell = (line) => fs.writeSync(1, `${JSON.stringify(line)}\n`);

function readChunk() {
  const length = fs.readSync(0, chunk);
  if (length === 0) process.exit(0);
  return chunk.subarray(0, length);
}

/** Takes the host's next line: a message, or only the time. */
function receive() {
  while (!unread.includes(10)) unread = Buffer.concat([unread, readChunk()]);
  const end = unread.indexOf(10) + 1;
  const line = unread.toString("utf8", 0, end);
  unread = unread.subarray(end);
  const [stamp = "{", now = 0] = /^\{"now":(\d+)[,}]/.exec(line) ?? [];
  nowUs = Math.max(nowUs, Number(now));
  if (!stamp.endsWith("}")) input = Buffer.concat([input, Buffer.from(`{${line.slice(stamp.length)}`)]);
}

/** Waits for more input, or at most until a time. @param {number} untilUs */
function wait(untilUs) {
  if (seed) {
    tell({ idle: untilUs === Infinity ? null : untilUs });
    return receive();
  }
  try {
    input = Buffer.concat([input, readChunk()]);
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== "EAGAIN") throw error;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.min(1, (untilUs - monotonicUs()) / 1000));
  }
}

/** @param {number} vectors @param {number} count @param {number} result */
function readInput(vectors, count, result) {
  if (isGo && input.length === 0) return AGAIN;
  while (input.length === 0) wait(Infinity);
  let length = 0;
  for (let vector = vectors; vector < vectors + 8 * count; vector += 8) {
    const target = new Uint8Array(memory.buffer, view().getUint32(vector, true), view().getUint32(vector + 4, true));
    length += input.copy(target, 0, length);
  }
  input = input.subarray(length);
  view().setUint32(result, length, true);
  return SUCCESS;
}

/** @param {number} subscriptions @param {number} events @param {number} count @param {number} result */
function poll(subscriptions, events, count, result) {
  const data = view();
  const all = Array.from({ length: count }, (_, index) => {
    const at = subscriptions + index * SUBSCRIPTION;
    const [kind, id] = [data.getUint8(at + 8), data.getUint32(at + 16, true)];
    const originUs = data.getUint16(at + 40, true) & 1 ? (id === 0 ? -epochUs : 0) : monotonicUs();
    const dueUs = kind === CLOCK ? originUs + Math.ceil(Number(data.getBigUint64(at + 24, true)) / 1000) : Infinity;
    const isReady = () => (kind === CLOCK ? dueUs <= monotonicUs() : kind !== READ || id !== 0 || input.length > 0);
    return { tag: data.getBigUint64(at, true), kind, dueUs, isReady };
  });
  while (!all.some(({ isReady }) => isReady())) wait(Math.min(...all.map(({ dueUs }) => dueUs)));
  const ready = all.filter(({ isReady }) => isReady());
  new Uint8Array(memory.buffer, events, ready.length * EVENT).fill(0);
  for (const [index, { tag, kind }] of ready.entries()) {
    data.setBigUint64(events + index * EVENT, tag, true);
    data.setUint8(events + index * EVENT + 10, kind);
  }
  data.setUint32(result, ready.length, true);
  return SUCCESS;
}

const wasi = new WASI({ version: "preview1", args: process.argv.slice(2), env: { PWD: "/" }, preopens: { "/": ".", "/tmp": "." } });
const own = wasi.wasiImport;
const key = seed ? crypto.createHash("sha256").update(seed).digest() : crypto.randomBytes(32);
const chance = crypto.createCipheriv("aes-256-ctr", key, Buffer.alloc(16));

/** @type {Record<string, (...values: number[]) => number>} */
const served = {
  fd_read: (fd, vectors, count, result) => (fd === 0 ? readInput(vectors, count, result) : own.fd_read(fd, vectors, count, result)),
  poll_oneoff: poll,
  fd_fdstat_get(fd, result) {
    const error = own.fd_fdstat_get(fd, result);
    if (fd <= 2) view().setUint16(result + 2, fd === 0 && isGo ? NONBLOCK : 0, true);
    return error;
  },
  fd_fdstat_set_flags: (fd, flags) => (fd <= 2 ? SUCCESS : own.fd_fdstat_set_flags(fd, flags)),
  // Reading the clock takes 1 µs, so that no 2 readings are equal and a loop that watches the clock ends.
  clock_time_get(id, _precision, result) {
    nowUs += 1;
    view().setBigUint64(result, BigInt(monotonicUs() + (id === 0 ? epochUs : 0)) * 1000n, true);
    return SUCCESS;
  },
  random_get(start, length) {
    chance.update(Buffer.alloc(length)).copy(new Uint8Array(memory.buffer, start, length));
    return SUCCESS;
  },
};

const instance = new WebAssembly.Instance(new WebAssembly.Module(code), { wasi_snapshot_preview1: { ...own, ...served } });
const memory = /** @type {WebAssembly.Memory} */ (instance.exports.memory);
if (seed) {
  tell({ clock: "virtual" });
  receive();
} else {
  // Opening the stream makes the descriptor non-blocking.
  process.stdin.pause();
}
process.exit(wasi.start(instance));
