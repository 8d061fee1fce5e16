// The run-time API of SCORM 1.2: finds the course system, and reads and writes its fields.

/** @typedef {Record<"LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish", (...args: string[]) => unknown>} Api */

/**
 * @typedef {object} Report
 * @property {number} score
 * @property {boolean} completed
 * @property {string} record The text of `cmi.suspend_data`.
 * @property {string} [code] The completion code.
 */

const api = findApi(window) ?? findApi(window.opener) ?? findApi(window.top?.opener);

/** Starts the session, and returns whether there is a course system. */
export function initialize() {
  return call("LMSInitialize", "") === "true";
}

/** Returns the value of a field below `cmi`, or an empty text. @param {string} field */
export function getValue(field) {
  return call("LMSGetValue", `cmi.${field}`);
}

/**
 * Sets and commits a report, and returns whether the API accepted it. Acceptance does not prove that the server has it.
 * @param {Report} report
 */
export function commit({ score, completed, record, code }) {
  // The standard makes the score's range and the interactions optional, so their refusal is no failure.
  setValue("core.score.min", "0");
  setValue("core.score.max", "100");
  if (code) setCode(code);
  const results = [
    setValue("core.score.raw", String(score)),
    setValue("core.lesson_status", completed ? "completed" : "incomplete"),
    // A browser that is closed may never get to `finish`, and without this some systems forget the record.
    setValue("core.exit", "suspend"),
    setValue("suspend_data", record),
  ];
  return call("LMSCommit", "") === "true" && results.every(Boolean);
}

/** Reports how long the page has been open. */
export function commitSessionTime() {
  const seconds = Math.floor(performance.now() / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  setValue("core.session_time", parts.map((part) => String(part).padStart(2, "0")).join(":"));
  call("LMSCommit", "");
}

/** Ends the session. */
export function finish() {
  call("LMSFinish", "");
}

/** Declares the question that the completion code answers. Class reports list interactions, but not `cmi.suspend_data`. */
export function declareCodeQuestion() {
  setValue("interactions.0.id", "completion-code");
  setValue("interactions.0.type", "fill-in");
}

/** @param {string} code */
function setCode(code) {
  const field = "interactions.0.student_response";
  // The standard grants 255 characters, and some systems take more. A shortened code would look like a wrong one.
  if (!setValue(field, code)) setValue(field, "too long for this field");
}

/**
 * @param {string} field
 * @param {string} value
 */
function setValue(field, value) {
  return call("LMSSetValue", `cmi.${field}`, value) === "true";
}

/**
 * Returns the API's answer as text. The text is empty if there is no API or the call throws, as a failed request may.
 * @param {keyof Api} method
 * @param {string[]} args
 */
function call(method, ...args) {
  try {
    return String(api?.[method](...args) ?? "");
  } catch {
    return "";
  }
}

/**
 * Returns the object `API` of the nearest window that has one, from `start` outwards.
 * @param {Window | null | undefined} start
 * @returns {Api | undefined}
 */
function findApi(start) {
  for (let current = start; current; current = current.parent === current ? null : current.parent) {
    try {
      const candidate = Reflect.get(current, "API");
      if (candidate?.LMSInitialize) return candidate;
    } catch {
      // A window of another origin cannot be asked.
    }
  }
}
