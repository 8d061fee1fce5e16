// Delivers reports to the course system over a network that may fail.
//
// Moodle answers "true" to a commit whose request has failed, and from then on sends only the values that change. Repeating a
// lost commit therefore sends nothing. So the sender checks the connection before each commit, and again after it. If a commit
// may have been lost, it first commits a provisional report, which makes the values of the real one count as changed.
import { commit } from "./runtime.js";

/** @typedef {import("./runtime.js").Report} Report */
/** @typedef {"sending" | "sent" | "offline" | "refused"} Delivery */

const PROBE_TIMEOUT_MS = 10_000;
const RETRY_MS = 3000;
/** The pause after a provisional report, so that the real one does not overtake it. */
const PROVISIONAL_PAUSE_MS = 1000;
/** After this many refusals, the sender waits for a new report, a new connection or the end of the session. */
const MAX_REFUSALS = 5;

export class Sender {
  /** The latest report, until it has been sent. @type {Report | undefined} */
  #pending;
  /** The report that the API holds. @type {Report | undefined} */
  #committed;
  /** Whether the API may hold values that the server lacks. */
  #mayHaveLostCommit;
  #onChange;
  #isBusy = false;
  #refusals = 0;
  #retryTimer = 0;

  /** @param {{mayHaveLostCommit: boolean, onChange: (delivery: Delivery) => void}} options */
  constructor({ mayHaveLostCommit, onChange }) {
    this.#mayHaveLostCommit = mayHaveLostCommit;
    this.#onChange = onChange;
    addEventListener("online", () => this.#sendPending());
  }

  /** Sends a report as soon as possible. It replaces a report that still waits. @param {Report} report */
  send(report) {
    this.#pending = report;
    this.#refusals = 0;
    this.#onChange("sending");
    this.#sendPending();
  }

  /** Commits a waiting report without any check, because the page is closing and has no later chance. */
  flush() {
    if (!this.#pending) return;
    if (this.#needsProvisional(this.#pending)) this.#commit(provisional(this.#pending));
    this.#commit(this.#pending);
  }

  async #sendPending() {
    const report = this.#pending;
    if (!report || this.#isBusy) return;
    clearTimeout(this.#retryTimer);
    this.#isBusy = true;
    const delivery = await this.#deliver(report);
    this.#isBusy = false;
    if (report !== this.#pending) {
      this.#sendPending();
      return;
    }
    if (delivery === "refused") this.#refusals += 1;
    if (delivery === "sent") this.#pending = undefined;
    else if (this.#refusals < MAX_REFUSALS) this.#retryTimer = setTimeout(() => this.#sendPending(), RETRY_MS);
    this.#onChange(delivery);
  }

  /**
   * @param {Report} report
   * @returns {Promise<Delivery>}
   */
  async #deliver(report) {
    if (!(await isServerReachable())) return "offline";
    if (this.#needsProvisional(report)) {
      this.#commit(provisional(report));
      this.#mayHaveLostCommit = false;
      await new Promise((resolve) => setTimeout(resolve, PROVISIONAL_PAUSE_MS));
      if (!(await isServerReachable())) return "offline";
    }
    const isAccepted = this.#commit(report);
    const isConnected = await isServerReachable();
    this.#mayHaveLostCommit = !isAccepted || !isConnected;
    if (!isConnected) return "offline";
    return isAccepted ? "sent" : "refused";
  }

  /** @param {Report} report */
  #needsProvisional(report) {
    if (this.#mayHaveLostCommit) return true;
    // No later launch can repair a completed attempt, so the commit that completes it must not rely on an earlier one.
    const previous = this.#committed;
    if (!report.completed || !previous || previous.completed) return false;
    return previous.score === report.score || Boolean(report.code && previous.code === report.code);
  }

  /** @param {Report} report */
  #commit(report) {
    this.#committed = report;
    return commit(report);
  }
}

/**
 * Returns a report that differs slightly from `report` and never claims more. Should it be the last to arrive, the attempt
 * stays open, and the next launch computes the score from its record.
 * @param {Report} report
 * @returns {Report}
 */
function provisional({ score, record, code }) {
  // The reversed order of the keys changes the text, but neither its meaning nor its length.
  const reordered = Object.fromEntries(Object.entries(JSON.parse(record)).reverse());
  return { score: Math.max(score - 1, 0), completed: false, record: JSON.stringify(reordered), code: code && "pending" };
}

/** Returns whether the package's server answers. `navigator.onLine` stays true when a network fails beyond the first hop. */
async function isServerReachable() {
  const FIRST_SERVER_ERROR = 500;
  if (!navigator.onLine) return false;
  try {
    // A redirect leads to the login page of the course system or of a wireless network.
    const response = await fetch(import.meta.url, { cache: "no-store", redirect: "error", signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) });
    return response.status < FIRST_SERVER_ERROR;
  } catch {
    return false;
  }
}
