// What every node needs: JSON lines in and out, handlers by type, requests with a time limit, and timers.

import { exit, stdin } from "node:process";
import { createInterface } from "node:readline";

/** @typedef {Record<string, any>} Body */
/** @typedef {(body: Body) => Body | void | Promise<Body | void>} Handler */

export const [TIMEOUT, NOT_SUPPORTED, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, TXN_CONFLICT] = [0, 10, 20, 22, 30];

/** An error of the protocol. One that leaves a handler becomes the answer. */
export class Failure extends Error {
  /** @param {number} code */
  constructor(code) {
    super(`error ${code}`);
    this.code = code;
  }
}

export class Node {
  id = "";
  /** @type {string[]} */
  ids = [];
  /** @type {Map<string, Handler>} */
  #handlers = new Map();
  /** @type {Map<number, (answer: Body) => void>} */
  #answers = new Map();
  #msgId = 0;

  /**
   * Handles a type of message. The handler returns the fields of the answer.
   * @param {string} type
   * @param {Handler} handler
   */
  on(type, handler) {
    this.#handlers.set(type, handler);
  }

  /**
   * @param {string} dest
   * @param {Body} body
   */
  send(dest, body) {
    console.log(JSON.stringify({ src: this.id, dest, body }));
  }

  /**
   * Sends a request, and waits 1 s for its answer.
   * @param {string} dest
   * @param {Body} body
   */
  async call(dest, body) {
    const msgId = ++this.#msgId;
    this.send(dest, { ...body, msg_id: msgId });
    const timer = setTimeout(() => this.#answers.get(msgId)?.({ type: "error", code: TIMEOUT }), 1000);
    /** @type {Body} */
    const answer = await new Promise((resolve) => this.#answers.set(msgId, resolve));
    clearTimeout(timer);
    this.#answers.delete(msgId);
    if (answer.type === "error") throw new Failure(answer.code);
    return answer;
  }

  run() {
    this.on("init", (body) => {
      [this.id, this.ids] = [body.node_id, body.node_ids];
    });
    const lines = createInterface({ input: stdin });
    lines.on("close", () => exit(0));
    lines.on("line", (line) => {
      const { src, body } = JSON.parse(line);
      if ("in_reply_to" in body) this.#answers.get(body.in_reply_to)?.(body);
      else void this.#handle(src, body);
    });
  }

  /**
   * @param {string} src
   * @param {Body} body
   */
  async #handle(src, body) {
    let answer;
    try {
      const handler = this.#handlers.get(body.type);
      if (!handler) throw new Failure(NOT_SUPPORTED);
      answer = { type: `${body.type}_ok`, ...(await handler(body)) };
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      answer = { type: "error", code: error.code };
    }
    if ("msg_id" in body) this.send(src, { ...answer, in_reply_to: body.msg_id });
  }
}
