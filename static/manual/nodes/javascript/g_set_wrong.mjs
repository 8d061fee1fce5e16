#!/usr/bin/env node
// Wrong: a peer's set replaces the node's own, so the last writer wins and concurrent adds are lost.

import { Node } from "./node.mjs";

const node = new Node();
/** @type {Set<number>} */
const elements = new Set();

node.on("add", (body) => {
  elements.add(body.element);
});
node.on("read", () => ({ value: [...elements] }));
node.on("merge", (body) => {
  elements.clear();
  for (const element of body.elements) elements.add(element);
});

setInterval(() => {
  for (const peer of node.ids) {
    if (peer !== node.id) node.send(peer, { type: "merge", elements: [...elements] });
  }
}, 500);

node.run();
