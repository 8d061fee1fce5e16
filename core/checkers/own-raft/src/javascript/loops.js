// Finds the line of an endless loop. The stack of an interrupt does not tell it, because QuickJS
// notes its position only at calls. So the call is repeated with a counter in each loop.
import { evaluate } from "./realm.js";
import { HANDLERS, wrap } from "./source.js";

const WHILE_HEAD = /\bwhile[ \t]*\(/g;
const FOR_HEAD = /(\bfor[ \t]*\([^;\n]*;)(\s*;)?/g;
const FOR_EACH_HEAD = /\bfor[ \t]*\([^;\n]*?\s(?:of|in)\s[^;\n]*?\)[ \t]*\{/g;
// The loops that end are assumed to have ended after so many iterations.
const WARM_UP_ITERATIONS = 5000;
const COUNTED_ITERATIONS = 5000;

/** The iterations of each line's loop after the warm-up. @type {Map<number, number>} */
const iterationsByLine = new Map();
let iterationCount = 0;

/**
 * Runs the top level of `source` with counters in its loops, and returns that instance.
 * @type {(source: string) => Instance}
 */
export function instantiateWithCounters(source) {
  iterationsByLine.clear();
  iterationCount = 0;

  const lines = source.split("\n").map((text, index) => {
    const count = `$$count(${index + 1})`;
    return text
      .replace(FOR_HEAD, (_, head, noCondition) => `${head} ${count}, ${noCondition ? "true;" : ""}`)
      .replace(FOR_EACH_HEAD, (head) => `${head} ${count};`)
      .replace(WHILE_HEAD, (head) => `${head}${count}, `);
  });
  const handlers = HANDLERS.map((name) => `${name}: typeof ${name} === "function" && ${name}`);
  return evaluate(`($$count) => ${wrap(lines.join("\n"), `{ handlers: { ${handlers.join()} } }`)}`)(countIteration)();
}

/** Returns the line of the loop that did not end, if there was one. */
export function endlessLine() {
  if (iterationCount < WARM_UP_ITERATIONS + COUNTED_ITERATIONS) return undefined;

  // Of the loops that are still repeating, the outermost has the fewest iterations.
  const repeating = [...iterationsByLine].filter(([, count]) => count > 1);
  return repeating.sort((first, second) => first[1] - second[1])[0]?.[0];
}

/** @param {number} line */
function countIteration(line) {
  if (iterationCount === WARM_UP_ITERATIONS + COUNTED_ITERATIONS) throw new Error("enough iterations");
  if (++iterationCount > WARM_UP_ITERATIONS) iterationsByLine.set(line, (iterationsByLine.get(line) ?? 0) + 1);
}
