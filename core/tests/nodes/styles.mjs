#!/usr/bin/env node
// A node for `g-set` in each of the ways in which JavaScript programs read and wait. Its argument names the way.

import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";

const elements = new Set();
let init = { node_id: "", node_ids: [] };

/** @param {string} dest @param {object} body */
const send = (dest, body) => process.stdout.write(`${JSON.stringify({ src: init.node_id, dest, body })}\n`);

/** @param {string} line */
async function handle(line) {
  await nextTurn();
  await nextTurn();
  const { src, body } = JSON.parse(line);
  if (body.type === "init") init = body;
  for (const element of body.type === "add" ? [body.element] : (body.elements ?? [])) elements.add(element);
  const value = body.type === "read" ? [...elements] : undefined;
  if (body.msg_id) send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, value });
}

/** The stamp makes 2 runs part unless time and chance are the host's. */
function gossip() {
  const stamp = [new Date(), performance.now(), Math.random(), randomUUID()];
  for (const name of init.node_ids) send(name, { type: "gossip", elements: [...elements], stamp });
}

if (process.argv[2] === "iterator") {
  setInterval(gossip, 1000).unref();
  for await (const line of createInterface({ input: process.stdin, output: process.stdout })) await handle(line);
} else {
  process.stdin.setEncoding("utf8").on("data", (chunk) => String(chunk).trim().split("\n").forEach(handle));
  for (;;) await sleep(1000).then(gossip);
}
