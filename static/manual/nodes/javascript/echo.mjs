#!/usr/bin/env node
// Echo: the answer carries the payload of the request.

import { Node } from "./node.mjs";

const node = new Node();

node.on("echo", (body) => ({ echo: body.echo }));

node.run();
