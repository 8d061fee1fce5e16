#!/usr/bin/env node
// Unique ids without a message: the node's name, and a number that the node uses once. A restart forgets the number.

import { Node } from "./node.mjs";

const node = new Node();
let number = 0;

node.on("generate", () => ({ id: `${node.id}-${number++}` }));

node.run();
