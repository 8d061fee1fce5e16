#!/usr/bin/env node
// Linearizable registers: the node keeps nothing, and passes every request on to the linearizable store.

import { Node } from "./node.mjs";

const node = new Node();
const STORE = "lin-kv";

node.on("read", async (body) => ({ value: (await node.call(STORE, body)).value }));
for (const type of ["write", "cas"]) {
  node.on(type, async (body) => {
    await node.call(STORE, body);
  });
}

node.run();
