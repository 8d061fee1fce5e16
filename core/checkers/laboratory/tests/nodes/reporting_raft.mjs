#!/usr/bin/env node
// A Maelstrom node for `lin-kv` that reports its Raft state. It hosts the handlers in the file that
// its argument names, which are written for the challenges raft-1 to raft-3.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { argv, stdin } from "node:process";
import { createInterface } from "node:readline";
import { runInNewContext } from "node:vm";

const node = {};
const timers = {};
const values = new Map();
let applied = 0;

const print = (dest, body) => console.log(JSON.stringify({ src: node.id, dest, body }));
const disk = () => `${node.id}.json`;
const handlers = {
  send: print,
  save: (value) => writeFileSync(disk(), JSON.stringify(value)),
  cancelTimer: (name) => clearTimeout(timers[name]),
  setTimer(name, min, max) {
    clearTimeout(timers[name]);
    timers[name] = setTimeout(() => handle("onTimer", name), min + Math.random() * (max - min));
  },
};
runInNewContext(readFileSync(argv[2], "utf8"), handlers);

function handle(handler, ...values) {
  handlers[handler](node, ...values);
  while (applied < Math.min(node.commitIndex, node.log.length)) {
    const { client, server, body } = node.log[applied++].command;
    const reply = apply(body);
    if (server === node.id) print(client, { ...reply, in_reply_to: body.msg_id });
  }
  console.error(`a logger's prefix RAFT-STATE ${JSON.stringify(node)}`);
}

function apply({ type, key, value, from, to }) {
  if (type !== "write" && !values.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { type: "read_ok", value: values.get(key) };
  if (type === "cas" && values.get(key) !== from) return { type: "error", code: 22 };
  values.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
}

createInterface({ input: stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  if (body.type === "init") {
    node.id = body.node_id;
    node.peers = body.node_ids.filter((id) => id !== node.id);
    handle("start", existsSync(disk()) ? JSON.parse(readFileSync(disk(), "utf8")) : null);
    print(src, { type: "init_ok", in_reply_to: body.msg_id });
  } else if (node.peers.includes(src)) {
    handle("onMessage", src, body);
  } else if (node.role === "leader") {
    handle("onCommand", { client: src, server: node.id, body });
  } else {
    print(src, { type: "error", code: 11, in_reply_to: body.msg_id });
  }
});
