// The page "Type your events". The address holds what is shown: `#events=…&compare=a&compare=b`, or `#practice=SEED`.
import { ask, built, lang, part, showNotes } from "./tool.js";

const SEED_MAX = 2 ** 32 - 1;
const TYPING_PAUSE_MS = 250;
const NOTE_MS = 4000;

const tool = part(document, "#timestamps-tool", HTMLElement);
const typed = part(tool, ".typed", HTMLFormElement);
const practice = part(tool, ".practice", HTMLFormElement);
const events = part(typed, "textarea", HTMLTextAreaElement);
const choosers = [...typed.querySelectorAll("select")];
const blanks = part(practice, ".blanks", HTMLElement);
/** @type {string[]} */
let compare = [];
let seed = 1;
let latestRequest = 0;
let typingTimer = 0;

const shownForm = () => (typed.hidden ? practice : typed);
const typedAddress = () => `#${new URLSearchParams([["events", events.value], ...compare.map((name) => ["compare", name])])}`;

function setStatus(text = "", isWrong = false) {
  Object.assign(part(shownForm(), "[role=status]", HTMLElement), { textContent: text, className: isWrong ? "wrong" : "" });
}

/**
 * Calls the module and draws its diagram. Returns nothing after an error, or if a newer request has been made.
 * @param {string} call
 * @param {object} options
 */
async function request(call, options) {
  const id = ++latestRequest;
  const diagram = part(shownForm(), ".diagram", HTMLElement);
  const answer = await ask(call, { ...options, lang, width: diagram.clientWidth }).catch((error) => {
    if (id === latestRequest) setStatus(error.message, true);
  });
  if (!answer || id !== latestRequest) return undefined;
  diagram.replaceChildren(built(answer.diagram));
  return answer;
}

async function showTyped() {
  part(typed, "a", HTMLAnchorElement).href = `homework.html#${new URLSearchParams({ timestamps: "true", events: events.value })}`;
  /** @type {import("switchyard").TimestampReport | undefined} */
  const report = await request("timestamps", { events: events.value, compare });
  if (!report) return;
  for (const [index, chooser] of choosers.entries()) {
    chooser.replaceChildren(...report.names.map((name) => new Option(name)));
    chooser.value = report.compared[index];
  }
  part(typed, ".preview", HTMLElement).replaceChildren(built(report.table));
  showNotes(part(typed, "[data-testid=timestamps-notes]", HTMLElement), report.notes);
  setStatus(report.relation);
}

/** @param {(string | HTMLElement)[]} cells the names of events, and fields */
function blankRow(cells) {
  const row = document.createElement("div");
  row.append(...cells.map((cell) => (typeof cell === "string" ? Object.assign(document.createElement("b"), { textContent: cell }) : cell)));
  return row;
}

/** @param {string} event */
function stampRow(event) {
  const fields = [blanks.dataset.lamport, blanks.dataset.vector].map((placeholder) =>
    Object.assign(document.createElement("input"), { name: "entry", placeholder, ariaLabel: `${event}: ${placeholder}`, inputMode: "decimal", maxLength: 40 }),
  );
  return blankRow([event, ...fields]);
}

/** @param {string[]} pair */
function relationRow([a, b]) {
  const select = Object.assign(document.createElement("select"), { name: "entry", ariaLabel: `${a}, ${b}` });
  select.append(new Option("?", ""), ...["before", "after", "concurrent"].map((key) => new Option(blanks.dataset[key], key)));
  return blankRow([a, select, b]);
}

async function showQuestion() {
  part(practice, ".seed", HTMLElement).textContent = String(seed);
  /** @type {import("switchyard").TimestampPractice | undefined} */
  const question = await request("timestampPractice", { seed });
  if (!question) return;
  blanks.replaceChildren(...question.names.map(stampRow), ...question.pairs.map(relationRow));
  blanks.querySelectorAll("[name]").forEach((field, index) => field.setAttribute("data-testid", `timestamps-entry-${index}`));
  blanks.inert = false;
  part(practice, "a", HTMLAnchorElement).href = `timestamps.html#${new URLSearchParams({ events: question.events })}`;
  setStatus();
}

async function check() {
  /** @type {import("switchyard").TimestampPractice | undefined} */
  const checked = await request("timestampPractice", { seed, entries: new FormData(practice).getAll("entry") });
  if (!checked) return;
  blanks.querySelectorAll("[name]").forEach((field, index) => field.setAttribute("aria-invalid", String(index === checked.mistake)));
  const isWrong = typeof checked.mistake === "number";
  setStatus(checked.feedback, isWrong);
  if (isWrong) part(blanks, "[aria-invalid=true]", HTMLElement).focus();
  part(practice, "[role=status]", HTMLElement).scrollIntoView({ block: "nearest" });
}

/** @param {URLSearchParams} given the fragment of the address */
function show(given) {
  clearTimeout(typingTimer);
  typed.hidden = given.has("practice");
  practice.hidden = !typed.hidden;
  setStatus(tool.dataset.busy);
  if (typed.hidden) {
    seed = Math.min(Math.max(Math.trunc(Number(given.get("practice"))) || 1, 1), SEED_MAX);
    blanks.inert = true;
    return showQuestion();
  }
  events.value = given.get("events") ?? events.value;
  compare = given.getAll("compare");
  return showTyped();
}

const fragment = () => new URLSearchParams(location.hash.slice(1));
const saveAddress = () => history.replaceState(null, "", typed.hidden ? `#practice=${seed}` : typedAddress());

typed.addEventListener("input", ({ target }) => {
  if (target !== events) compare = choosers.map((chooser) => chooser.value);
  clearTimeout(typingTimer);
  const update = () => {
    saveAddress();
    void showTyped();
  };
  typingTimer = window.setTimeout(update, target === events ? TYPING_PAUSE_MS : 0);
});
practice.addEventListener("submit", (event) => {
  event.preventDefault();
  if (!blanks.inert) void check();
});
const destinations = { practise: () => `#practice=${seed}`, next: () => `#practice=${(seed % SEED_MAX) + 1}`, back: typedAddress };
for (const [name, address] of Object.entries(destinations)) {
  part(tool, `[data-testid=timestamps-${name}]`, HTMLElement).addEventListener("click", () => {
    saveAddress();
    location.hash = address();
  });
}
for (const form of [typed, practice]) {
  const button = part(form, ".copy", HTMLElement);
  button.addEventListener("click", async () => {
    saveAddress();
    const note = part(form, "small[aria-live]", HTMLElement);
    try {
      await navigator.clipboard.writeText(location.href);
      note.textContent = button.dataset.copied ?? "";
    } catch {
      note.textContent = button.dataset.failed ?? "";
    }
    setTimeout(() => note.replaceChildren(), NOTE_MS);
  });
}
addEventListener("hashchange", () => {
  const given = fragment();
  // A link to a heading must not discard a student's entries.
  if (location.hash && !given.has("events") && !given.has("practice")) return;
  void show(given);
  part(shownForm(), "textarea, p[tabindex]", HTMLElement).focus();
});

tool.hidden = false;
// The guide on one page has this tool too, and should not fetch the module for a reader who never reaches it.
new IntersectionObserver((entries, observer) => {
  if (!entries.some((entry) => entry.isIntersecting)) return;
  observer.disconnect();
  void show(fragment());
}).observe(tool);
