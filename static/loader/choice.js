// Guesses from a page's address whether the small program (web/small) can show it. That program knows best and asks for the
// playground if it cannot, so a wrong guess costs only a download.

// Start of the lists that tests/suite/small_program.rs generates from web/view/src/program.rs.
/** The built-in scenarios that the small program runs, and whose own picture is the cluster picture. */
const CLUSTER_PICTURE_SCENARIOS = [
  "chained",
  "chained-stable",
  "disruptive-rejoiner",
  "first-election",
  "growing",
  "leader-crash",
  "live-cluster",
  "partition",
  "pre-vote",
  "raft-sandbox",
  "reads-index",
  "reads-lease",
  "reads-stale",
  "split-vote",
  "stale-leader",
  "transfer",
];
/** The built-in scenarios that it runs, but whose own picture it lacks. */
const STAGE_ONLY_SCENARIOS = [
  "corrupt-disk",
  "figure-8",
  "log-repair",
  "lying-disk",
  "snapshot",
];
// End of the generated lists.

/** The values of `story` that name the opening story. */
const OPENING_STORY = ["", "raft"];
/** The views that are no panels. */
const PICTURE_VIEWS = ["stage", "headline", "subject", "main", "overview"];
/** The options that give a figure variants or numbers. Each of the others needs one of these. */
const VARIANT_OPTIONS = ["set", "knob", "show", "from", "steps", "quotes"];
/** The length of the longest link that is read. One that names a built-in scenario by its key is far shorter. */
const LINK_LENGTH_MAX = 4_000;

/**
 * Returns whether the small program can probably show an address.
 * @param {{ hash: string, search: string }} address
 * @param {boolean} isFigure whether the page is `embed/`, and not `play/`
 */
export async function suitsSmallProgram({ hash, search }, isFigure) {
  const fragment = new URLSearchParams(hash.slice(1));
  const query = new URLSearchParams(search);
  return isFigure ? isPlainFigure((name) => fragment.get(name) ?? query.get(name)) : isStoryOrGame(fragment, query);
}

/**
 * @param {URLSearchParams} fragment
 * @param {URLSearchParams} query
 */
function isStoryOrGame(fragment, query) {
  if (["exercise", "scenario", "student", "write"].some((name) => query.has(name))) return false;
  const hasOnly = (/** @type {string[]} */ ...names) => [...fragment.keys()].every((name) => names.includes(name));
  const story = fragment.get("story");
  if (story !== null) return OPENING_STORY.includes(story) && hasOnly("story", "step");
  const level = fragment.get("game");
  return level !== null && /^\d*$/.test(level) && hasOnly("game", "beat");
}

/** @param {(name: string) => string | null} option returns a figure's option */
async function isPlainFigure(option) {
  if (["exercise", "raft", ...VARIANT_OPTIONS].some((name) => option(name) !== null)) return false;
  const views = (option("views") ?? "stage").split(/[\s,]+/).filter(Boolean);
  if (!views.every((view) => PICTURE_VIEWS.includes(view))) return false;
  const story = option("story");
  if (story !== null) return OPENING_STORY.includes(story);

  const scenario = (option("scenario") ?? "").trim();
  const key = (await builtinKeyInLink(scenario)) ?? scenario;
  const isStageOnly = views.every((view) => view === "stage");
  return CLUSTER_PICTURE_SCENARIOS.includes(key) || (isStageOnly && STAGE_ONLY_SCENARIOS.includes(key));
}

/**
 * Returns the key by which a link names a built-in scenario, if it does. See core/simulator/session/src/link/payload.rs.
 * @param {string} link
 * @returns {Promise<string | undefined>}
 */
async function builtinKeyInLink(link) {
  const payload = /^v[23]\.\d+\.([\w-]+)$/.exec(link)?.[1];
  if (!payload || link.length > LINK_LENGTH_MAX) return undefined;
  try {
    const bytes = Uint8Array.from(atob(payload.replaceAll("-", "+").replaceAll("_", "/")), (byte) => byte.charCodeAt(0));
    const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
    return (await new Response(json).json()).builtin;
  } catch {
    // The playground says what is wrong with the link.
    return undefined;
  }
}
