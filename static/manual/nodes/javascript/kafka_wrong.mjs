#!/usr/bin/env node
// Wrong: a send reads the log and then writes it, without compare-and-set, so 2 concurrent sends get the same
// offset.

import { Node } from "./node.mjs";
import { Store } from "./store.mjs";

const node = new Node();
const store = new Store(node, "lin-kv");

node.on("send", async ({ key, msg }) => {
  const log = await store.read(`log/${key}`, []);
  await store.write(`log/${key}`, [...log, msg]);
  return { offset: log.length };
});

node.on("poll", async (body) => {
  /** @type {Record<string, unknown[]>} */
  const msgs = {};
  for (const [key, offset] of Object.entries(body.offsets)) {
    msgs[key] = [...(await store.read(`log/${key}`, [])).entries()].slice(offset);
  }
  return { msgs };
});

node.on("commit_offsets", async (body) => {
  for (const [key, offset] of Object.entries(body.offsets)) await store.write(`committed/${key}`, offset);
});

node.on("list_committed_offsets", async (body) => {
  /** @type {Record<string, number | undefined>} */
  const offsets = {};
  // JSON leaves out the keys that are undefined.
  for (const key of body.keys) offsets[key] = await store.read(`committed/${key}`, undefined);
  return { offsets };
});

node.run();
