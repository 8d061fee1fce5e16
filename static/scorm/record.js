// A student's work on one page: its score, and its form in `cmi.suspend_data`.

/** What SCORM 1.2 grants `cmi.suspend_data`, in characters. */
const SUSPEND_MAX = 4096;

/**
 * @typedef {object} Work
 * @property {1} version
 * @property {string} [attempt] a random id of the attempt, which older packages did not write
 * @property {Record<string, number>} guesses the first answer to each prediction, by its place
 * @property {boolean} solved
 * @property {string} [code] the completion code, unless it is too long
 * @property {string} [script] the solution of a code exercise, likewise
 */

/** @param {unknown} value */
const asText = (value) => (typeof value === "string" ? value : undefined);

/**
 * What is no record is a new start.
 * @param {string} text
 * @returns {Work}
 */
export function read(text) {
  try {
    const { version, attempt, guesses, solved, code, script } = JSON.parse(text);
    const numbers = Object.entries(guesses).filter(([, guess]) => Number.isInteger(guess));
    if (version === 1) {
      return { version, attempt: asText(attempt), guesses: Object.fromEntries(numbers), solved: solved === true, code: asText(code), script: asText(script) };
    }
  } catch {
    // The text is damaged, or another package wrote it.
  }
  return { version: 1, guesses: {}, solved: false };
}

/** A code or a script can be longer than the field: then the score stays without it. @param {Work} work */
export function written(work) {
  return JSON.stringify(fitsInRecord(work) ? work : { ...work, code: undefined, script: undefined });
}

/** Returns whether `cmi.suspend_data` can hold the work with its code or script. @param {Work} work */
export function fitsInRecord(work) {
  return JSON.stringify(work).length <= SUSPEND_MAX;
}

/**
 * Returns the empty work of a new attempt.
 * @returns {Work}
 */
export function newAttempt() {
  // `crypto.randomUUID` is missing where a course system runs without HTTPS.
  return { version: 1, attempt: crypto.getRandomValues(new Uint32Array(2)).join("-"), guesses: {}, solved: false };
}

/**
 * Adds to `work` the answers and the solution that only `other` has.
 * @param {Work} work
 * @param {Work} other
 */
export function addMissingWork(work, other) {
  work.guesses = { ...other.guesses, ...work.guesses };
  if (!work.solved) Object.assign(work, { solved: other.solved, code: other.code, script: other.script });
}

/**
 * Predictions and the exercise count half each; where a page has only one of them, that counts all.
 * @param {Work} work
 * @param {{answers: [place: string, right: number][], hasExercise: boolean}} page
 */
export function graded({ guesses, solved }, { answers, hasExercise }) {
  const shares = hasExercise ? [Number(solved)] : [];
  if (answers.length) shares.push(answers.filter(([place, right]) => guesses[place] === right).length / answers.length);
  return {
    score: Math.round((100 * shares.reduce((sum, share) => sum + share, 0)) / Math.max(shares.length, 1)),
    completed: (solved || !hasExercise) && answers.every(([place]) => place in guesses),
  };
}
