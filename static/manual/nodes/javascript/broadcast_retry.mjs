#!/usr/bin/env node
// Flooding with retries: every 100 ms, each neighbour gets all messages that it has not acknowledged.

import { Node } from "./node.mjs";

const node = new Node();
/** @type {Set<number>} */
const seen = new Set();
/** @type {Map<string, Set<number>>} */
const unacknowledged = new Map();

/**
 * @param {number} message
 * @param {string} sender
 */
function learn(message, sender) {
  if (seen.has(message)) return;
  seen.add(message);
  for (const [neighbour, messages] of unacknowledged) {
    if (neighbour !== sender) messages.add(message);
  }
}

setInterval(() => {
  for (const [neighbour, pending] of unacknowledged) {
    const messages = [...pending];
    if (messages.length === 0) continue;
    node.call(neighbour, { type: "gossip", messages, sender: node.id }).then(
      () => messages.forEach((message) => pending.delete(message)),
      // After a time-out the messages are still unacknowledged, so the next round has them.
      () => {},
    );
  }
}, 100);

node.on("topology", (body) => {
  const neighbours = body.topology[node.id] ?? [];
  for (const neighbour of neighbours) unacknowledged.set(neighbour, new Set(seen));
});
node.on("broadcast", (body) => learn(body.message, node.id));
node.on("gossip", (body) => {
  for (const message of body.messages) learn(message, body.sender);
});
node.on("read", () => ({ messages: [...seen] }));

node.run();
