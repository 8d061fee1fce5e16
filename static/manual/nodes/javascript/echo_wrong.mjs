#!/usr/bin/env node
// Wrong: the answer carries the whole body of the request, where only its field `echo` belongs.

import { Node } from "./node.mjs";

const node = new Node();

node.on("echo", (body) => ({ echo: body }));

node.run();
