#!/usr/bin/env node
// Strictly serializable transactions, over registers and lists. The whole database is 1 value in the linearizable
// store. A transaction works on a copy and commits by compare-and-set, or aborts if another has committed meanwhile.

import { Failure, Node, TXN_CONFLICT } from "./node.mjs";
import { Store } from "./store.mjs";

const node = new Node();
const store = new Store(node, "lin-kv");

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
