#!/usr/bin/env node
// Wrong: all nodes add to the same tally, so of 2 concurrent increments the merge keeps only the larger.

import { Node } from "./node.mjs";

const node = new Node();
/** @type {Record<string, number>} */
const tallies = {};

node.on("add", (body) => {
  const name = body.delta < 0 ? "-" : "+";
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
