// A student's work on one page: its score, and its form in `cmi.suspend_data`.

/** What SCORM 1.2 grants `cmi.suspend_data`, in characters. */
const SUSPEND_MAX = 4096;

/**
 * @typedef {object} Work
 * @property {1} version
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
    const { version, guesses, solved, code, script } = JSON.parse(text);
    const numbers = Object.entries(guesses).filter(([, guess]) => Number.isInteger(guess));
    if (version === 1) {
      return { version, guesses: Object.fromEntries(numbers), solved: solved === true, code: asText(code), script: asText(script) };
    }
  } catch {
    // A first launch has an empty text.
  }
  return { version: 1, guesses: {}, solved: false };
}

/** A code or a script can be longer than the field: then the score stays without it. @param {Work} work */
export function written(work) {
  const text = JSON.stringify(work);
  return text.length <= SUSPEND_MAX ? text : JSON.stringify({ ...work, code: undefined, script: undefined });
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
