#!/usr/bin/env node
// A counter as a state-based CRDT, for `g-counter` and `pn-counter`. Each node has 2 tallies, of its increments and
// of its decrements. A tally only moves away from 0, so of 2 copies the one further out is the newer.

import { Node } from "./node.mjs";

const node = new Node();
/** @type {Record<string, number>} */
const tallies = {};

node.on("add", (body) => {
  const name = node.id + (body.delta < 0 ? "-" : "+");
  tallies[name] = (tallies[name] ?? 0) + body.delta;
});
node.on("read", () => ({ value: Object.values(tallies).reduce((sum, tally) => sum + tally, 0) }));
node.on("merge", (body) => {
  for (const [name, tally] of Object.entries(body.tallies)) {
    if (Math.abs(tally) > Math.abs(tallies[name] ?? 0)) tallies[name] = tally;
  }
});

setInterval(() => {
  for (const peer of node.ids) {
    if (peer !== node.id) node.send(peer, { type: "merge", tallies });
  }
}, 500);

node.run();
