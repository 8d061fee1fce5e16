// The guide's form (web/site/src/guide/scorm.rs): reads what to pack, and saves the package.
import { keepFields } from "../teach/fields.js";

/** The longest link that is read. */
const LINK_MAX = 200_000;
const chinese = document.documentElement.lang.startsWith("zh");
const say = (/** @type {string} */ english, /** @type {string} */ other) => (chinese ? other : english);
const form = /** @type {HTMLFormElement} */ (document.querySelector("form.scorm"));
const button = /** @type {HTMLElement} */ (form.querySelector("button"));
const status = /** @type {HTMLElement} */ (form.querySelector("[role=status]"));
const value = (/** @type {string} */ name) => String(new FormData(form).get(name) ?? "").trim();

function showFields() {
  for (const label of form.querySelectorAll("label")) {
    label.hidden = !label.dataset.for?.split(" ").includes(value("kind"));
    label.control?.toggleAttribute("disabled", label.hidden);
  }
}

/** The exercise in a link, once the program has read it. @param {string} link */
async function exerciseIn(link) {
  const exercise = link.length > LINK_MAX ? undefined : /(?:^|[#?&]exercise=)([\w.-]+)(?:&|$)/.exec(link)?.[1];
  if (!exercise) throw new Error(say("the link holds no exercise: it needs “exercise=”", "链接中没有练习：应含有“exercise=”"));
  const figure = /** @type {HTMLElement & {start(): Promise<unknown>}} */ (document.createElement("switchyard-figure"));
  figure.setAttribute("exercise", exercise);
  // A figure that cannot read its exercise says so, and then starts with something else.
  const refused = new Promise((_, stop) => {
    figure.addEventListener("error", (event) => stop(new Error(Reflect.get(event, "detail").message)));
  });
  form.append(figure);
  await Promise.race([refused, figure.start()]).finally(() => figure.remove());
  return exercise;
}

async function save() {
  const { pack } = await import("./pack.js");
  const [kind, folder] = [value("kind"), say("en", "zh")];
  const builtin = ["coding", "brief", "level"].includes(kind)
    ? { exercise: value(kind), title: form.querySelector(`[name=${kind}] :checked`)?.textContent ?? "" }
    : undefined;
  const own = kind === "own" ? { exercise: await exerciseIn(value("link")), title: value("heading") } : builtin;
  const file = await pack({ folder, lesson: own ? "index" : value("lesson"), whole: kind === "lesson", own }, (done, all) => {
    status.textContent = say(`Packing file ${done} of ${all}…`, `正在打包第 ${done} 个文件，共 ${all} 个……`);
  });
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement("a"), { href, download: file.name }).click();
  URL.revokeObjectURL(href);
  const size = `${(file.size / 1e6).toFixed(1)} MB`;
  status.textContent = say(`Saved ${file.name}, ${size}.`, `已保存 ${file.name}，${size}。`);
}

form.addEventListener("input", showFields);
form.addEventListener("change", showFields);
form.addEventListener("submit", async (event) => {
  event.preventDefault();
  if (button.ariaDisabled === "true") return;
  button.ariaDisabled = "true";
  Object.assign(status, { className: "", textContent: say("Packing…", "正在打包……") });
  try {
    await save();
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    Object.assign(status, { className: "failed", textContent: say("No package was made: ", "未能生成课件包：") + why });
  }
  button.ariaDisabled = "false";
});
keepFields(form, "scorm").open();
form.hidden = false;
