// A client of the key-value services.

import { Failure, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED } from "./node.mjs";

export class Store {
  /**
   * @param {import("./node.mjs").Node} node
   * @param {string} service
   */
  constructor(node, service) {
    this.node = node;
    this.service = service;
  }

  /**
   * @param {string} key
   * @param {unknown} missing
   */
  async read(key, missing) {
    try {
      return (await this.node.call(this.service, { type: "read", key })).value;
    } catch (error) {
      if (error instanceof Failure && error.code === KEY_DOES_NOT_EXIST) return missing;
      throw error;
    }
  }

  /**
   * @param {string} key
   * @param {unknown} value
   */
  async write(key, value) {
    await this.node.call(this.service, { type: "write", key, value });
  }

  /**
   * False when the key has another value than `from`. A missing key is created.
   * @param {string} key
   * @param {unknown} from
   * @param {unknown} to
   */
  async cas(key, from, to) {
    try {
      await this.node.call(this.service, { type: "cas", key, from, to, create_if_not_exists: true });
      return true;
    } catch (error) {
      if (error instanceof Failure && error.code === PRECONDITION_FAILED) return false;
      throw error;
    }
  }
}
