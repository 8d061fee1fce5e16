#!/usr/bin/env node
// Wrong: each step goes to the store at once, with no private copy, so others read writes that their transaction
// goes on to replace.

import { Node } from "./node.mjs";
import { Store } from "./store.mjs";

const node = new Node();
const store = new Store(node, "lin-kv");

node.on("txn", async (body) => {
  const txn = [];
  for (const [f, key, value] of body.txn) {
    if (f !== "r") await store.write(String(key), value);
    txn.push([f, key, f === "r" ? await store.read(String(key), null) : value]);
  }
  return { txn };
});

node.run();
