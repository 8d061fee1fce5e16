#!/usr/bin/env node
// Wrong: the id lacks the node's name, and every node counts from 0.

import { Node } from "./node.mjs";

const node = new Node();
let number = 0;

node.on("generate", () => ({ id: number++ }));

node.run();
