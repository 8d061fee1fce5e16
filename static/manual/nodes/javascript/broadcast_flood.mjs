#!/usr/bin/env node
// Flooding: a new message goes to every neighbour but its sender. Wrong under partitions: it is sent only once, so
// what a cut drops is lost for ever.

import { Node } from "./node.mjs";

const node = new Node();
/** @type {Set<number>} */
const seen = new Set();
/** @type {string[]} */
let neighbours = [];

/**
 * @param {number} message
 * @param {string} sender
 */
function learn(message, sender) {
  if (seen.has(message)) return;
  seen.add(message);
  for (const neighbour of neighbours) {
    if (neighbour !== sender) node.send(neighbour, { type: "gossip", message, sender: node.id });
  }
}

node.on("topology", (body) => {
  neighbours = body.topology[node.id] ?? [];
});
node.on("broadcast", (body) => learn(body.message, node.id));
node.on("gossip", (body) => learn(body.message, body.sender));
node.on("read", () => ({ messages: [...seen] }));

node.run();
