#!/usr/bin/env node
// Wrong: the store is only sequentially consistent, so a transaction that only reads can commit on an old database.
// That is serializable, but not strictly.

import { Failure, Node, TXN_CONFLICT } from "./node.mjs";
import { Store } from "./store.mjs";

const node = new Node();
const store = new Store(node, "seq-kv");

node.on("txn", async (body) => {
  const before = await store.read("database", {});
  const after = { ...before };
  const txn = [];
  for (const [f, key, value] of body.txn) {
    if (f !== "r") after[key] = f === "w" ? value : [...(after[key] ?? []), value];
    txn.push([f, key, f === "r" ? (after[key] ?? null) : value]);
  }
  if (!(await store.cas("database", before, after))) throw new Failure(TXN_CONFLICT);
  return { txn };
});

node.run();
