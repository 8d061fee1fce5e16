// The draft of periodic tasks: the user's table as it was typed, with the reading of a pasted text.
import { KeptForm } from "./kept.js";
import { POLICIES, TASKS_MAX, blankRow } from "./periodic-parts.js";

/** @typedef {import("./periodic-types.js").Table} Table */

/** The table's draft. Each view of a table makes itself its view. */
export const keptTable = new KeptForm("periodic", { show() {}, focus() {}, isShown: () => false });

/** Returns `table` as it is stored, in JSON. */
export function tableText(/** @type {Table} */ { rows, policy, until, isPolicyAsked, isExample, pasted }) {
  // A flag that is not set is left out, so that a table and its link have the same text.
  return JSON.stringify({ rows, policy, until, isPolicyAsked: isPolicyAsked || undefined, isExample: isExample || undefined, pasted });
}

/**
 * Reads a stored table. Returns nothing if there is none, or if it is damaged.
 * @param {string | undefined} text
 * @returns {Table | undefined}
 */
export function parseTable(text) {
  try {
    /** @type {Table} */
    const table = JSON.parse(text ?? "");
    const rows = table.rows.slice(0, TASKS_MAX).map((row) => blankRow().map((_, column) => String(row[column] ?? "")));
    return POLICIES.includes(table.policy) ? { ...table, rows, until: String(table.until ?? "") } : undefined;
  } catch {
    return undefined;
  }
}
