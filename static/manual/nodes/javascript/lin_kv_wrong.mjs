#!/usr/bin/env node
// Wrong: the store is only sequentially consistent, so a read can miss a write that another node has acknowledged.

import { Node } from "./node.mjs";

const node = new Node();
const STORE = "seq-kv";

node.on("read", async (body) => ({ value: (await node.call(STORE, body)).value }));
for (const type of ["write", "cas"]) {
  node.on(type, async (body) => {
    await node.call(STORE, body);
  });
}

node.run();
