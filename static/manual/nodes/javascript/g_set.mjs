#!/usr/bin/env node
// A grow-only set as a state-based CRDT: nodes send each other their whole sets, and merge them by union.

import { Node } from "./node.mjs";

const node = new Node();
/** @type {Set<number>} */
const elements = new Set();

node.on("add", (body) => {
  elements.add(body.element);
});
node.on("read", () => ({ value: [...elements] }));
node.on("merge", (body) => {
  for (const element of body.elements) elements.add(element);
});

setInterval(() => {
  for (const peer of node.ids) {
    if (peer !== node.id) node.send(peer, { type: "merge", elements: [...elements] });
  }
}, 500);

node.run();
