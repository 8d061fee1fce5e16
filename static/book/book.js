// What a lesson does with a script: sliders, figures that play, and guesses and completion codes that are kept. Everything can be read without it.
(() => {
  "use strict";
  const root = document.documentElement;
  const one = (selector, within = document) => within.querySelector(selector);
  const all = (selector, within = document) => [...within.querySelectorAll(selector)];
  const make = (name, text, attributes = {}) => {
    const element = document.createElement(name);
    if (text) element.textContent = text;
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
    return element;
  };
  const store = {
    get: (key) => {
      try {
        return localStorage.getItem(key);
      } catch {
        return null;
      }
    },
    set: (key, value) => {
      try {
        localStorage.setItem(key, value);
      } catch {
        // Without storage a choice lasts as long as the page.
      }
    },
  };

  // A figure's run stands in the page once, in the link below it. A figure of the laboratory has one element for each value.
  for (const figure of all("figure.live switchyard-figure")) {
    const below = figure.closest(".variant") ?? figure.nextElementSibling;
    const link = one(":scope > .open a", below);
    // A lesson decides itself which figures play.
    figure.setAttribute("autoplay", "false");
    // The page for printing has no links, so its figures stay pictures.
    if (link) figure.setAttribute("scenario", link.hash.slice(1));
    else figure.replaceWith(...figure.children);
  }

  // A knob for a quantity is a slider; without a script its buttons remain.
  for (const knob of all("[data-slider] .knob")) {
    const buttons = all("input", knob);
    const slider = make("input", "", { type: "range", max: buttons.length - 1, value: 0, "aria-label": one("legend", knob).textContent });
    const value = make("b");
    const show = () => {
      slider.value = buttons.findIndex((button) => button.checked);
      slider.ariaValueText = value.textContent = buttons[slider.value].labels[0].textContent;
    };
    slider.addEventListener("input", () => buttons[slider.value].click());
    knob.addEventListener("change", show);
    for (const label of all("label", knob)) label.hidden = true;
    knob.append(slider, value);
    show();
  }

  // Steps are walked with one button, too.
  for (const knob of all("[data-steps] .knob")) {
    const buttons = all("input", knob);
    const next = make("button", root.lang.startsWith("zh") ? "下一步" : "Next step", { type: "button" });
    next.addEventListener("click", () => buttons[(buttons.findIndex((button) => button.checked) + 1) % buttons.length].click());
    knob.append(next);
  }

  // A figure that plays needs no second click. The first starts when it reaches the upper half of the window, so not while
  // the text before it is read.
  const ignore = () => {};
  const mayStart = !matchMedia("(prefers-reduced-motion: reduce)").matches && !navigator.connection?.saveData;
  for (const figure of all("[data-plays] switchyard-figure")) {
    figure.addEventListener("ready", () => figure.play().catch(ignore));
  }
  if (mayStart) for (const box of all("[data-plays]")) box.dataset.mayStart = "";
  const opening = one("figure.live");
  if (mayStart && opening) {
    const sight = new IntersectionObserver(async (entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      sight.disconnect();
      one("[data-step]", opening)?.dispatchEvent(new Event("autoplay"));
      await customElements.whenDefined("switchyard-figure");
      one(":scope[data-plays] switchyard-figure", opening)?.start().catch(ignore);
    }, { rootMargin: "0px 0px -50%" });
    sight.observe(opening);
  }

  // On a narrow page the contents begin closed. A long list begins at the present chapter.
  if (matchMedia("(max-width: 899px)").matches) one(".contents details").open = false;
  one(".contents").scrollTop = (one(".contents [aria-current]")?.offsetTop ?? 0) - innerHeight / 2;

  // `fields.html#at=nodes.0.cpu` leads to the entry of the last field on that path. Indices and unknown names are passed over.
  const fields = one("[data-fields]")?.dataset.fields;
  if (fields && location.hash.startsWith("#at=")) {
    const graph = JSON.parse(fields);
    let [address, ...keys] = ["", "Scenario"];
    for (const name of location.hash.slice(4).split(".")) {
      const owner = keys.find((key) => Object.hasOwn(graph[key] ?? {}, name));
      if (owner) [address, ...keys] = graph[owner][name];
    }
    if (address) location.replace(address);
  }

  // Guesses and codes are kept in this browser. The contents mark the lessons whose exercise is solved, and so does the list of briefs.
  const KEPT = "switchyard.learn";
  const readKept = () => {
    try {
      const value = JSON.parse(store.get(KEPT) || "{}");
      return value && typeof value === "object" ? value : {};
    } catch {
      return {};
    }
  };
  const kept = readKept();
  const tick = () => {
    const nav = one(".contents");
    for (const link of all(".learn .contents a, a[data-brief]")) {
      const key = link.dataset.brief ?? (link.getAttribute("href") || "").replace(/\.html$/, "");
      if (`${key}-code` in kept && !one(".done", link)) link.append(make("span", "✓", { class: "done", role: "img", "aria-label": nav.dataset.done }));
    }
  };
  const keep = (key, value) => {
    kept[key] = value;
    // A lesson in another tab may have added its own since this page was opened.
    store.set(KEPT, JSON.stringify({ ...kept, ...readKept(), [key]: value }));
  };

  // The address of a section that has moved leads on to its new lesson.
  const addressed = () => document.getElementById(new URLSearchParams(`id=${location.hash.slice(1)}`).get("id"));
  const forward = () => {
    const moved = addressed()?.closest(".moved");
    if (moved) location.replace(one("a", moved).href);
  };
  forward();
  addEventListener("hashchange", forward);

  // What follows a question would answer it, and is folded until it is answered or skipped, or an address leads past it.
  const passed = new Set();
  const fold = () => {
    const target = addressed();
    const isOpen = (question) => {
      if (target && question.compareDocumentPosition(target) === Node.DOCUMENT_POSITION_FOLLOWING) passed.add(question);
      return !passed.has(question) && !["", "-passed"].some((ending) => question.dataset.place + ending in kept);
    };
    // The page for printing has all lessons, and folds nothing.
    const [first] = all("main > h1").length > 1 ? [] : all(".question").filter(isOpen);
    for (const question of all(".question")) {
      question.classList.toggle("folds", question === first);
      one(".skip-question", question).hidden = question !== first;
    }
    return target;
  };
  const pass = (question) => {
    keep(`${question.dataset.place}-passed`, true);
    fold();
  };
  fold();
  addEventListener("hashchange", () => fold()?.scrollIntoView());

  // On a slow network or computer, the answer does not wait for its figure.
  const ANSWER_WAIT_MAX_MS = 8000;
  /** @param {number} milliseconds */
  const delay = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));
  for (const question of all(".question")) {
    const { place } = question.dataset;
    one(".skip-question", question).addEventListener("click", () => {
      pass(question);
      Object.assign(question.nextElementSibling, { tabIndex: -1 }).focus();
    });
    const details = one("details[data-right]", question);
    const mark = (guess) => {
      const label = one(`input[value="${guess}"]`, question)?.closest("label");
      if (!label) return;
      one("input", label).checked = true;
      label.classList.add("guess");
      question.dataset.guessed = details.dataset.right === String(guess) ? "right" : "wrong";
      one(`input[value="${details.dataset.right}"]`, question).closest("label").classList.add("right");
    };
    // The figure runs on to the answer first, as far as figures run here.
    const watch = async () => {
      const link = one(":scope > .open a", question);
      const stills = all(":scope > .still", question);
      if (!link || !question.dataset.views || !customElements.get("switchyard-figure")) return;
      const figure = make("switchyard-figure", "", { scenario: link.hash.slice(1), views: question.dataset.views, parts: question.dataset.parts ?? "", controls: "transport", language: root.lang });
      stills[0].before(figure);
      figure.append(...stills);
      // The running figure is higher than its still, so it needs the room below.
      figure.scrollIntoView();
      try {
        for (let state = await figure.play(); state.playing; state = await figure.state()) {
          await delay(300);
        }
      } catch {
        // Why it does not run stands below the figure.
      }
    };
    if (place in kept) mark(kept[place]);
    details.addEventListener("toggle", async () => {
      if (details.open && !one("switchyard-figure", question)) {
        details.dataset.waits = "";
        await Promise.race([watch(), delay(ANSWER_WAIT_MAX_MS)]);
        delete details.dataset.waits;
      }
      const chosen = one("input:checked", question);
      if (details.open) pass(question);
      if (!details.open || !chosen || place in kept) return;
      keep(place, Number(chosen.value));
      mark(kept[place]);
    });
  }
  tick();

  // Exercises: the figure that is solved says its code, and the page keeps it.
  for (const exercise of all(".exercise")) {
    const place = `${exercise.dataset.exercise}-code`;
    const tell = (code) => {
      const line = one(".code", exercise);
      one("code", line).textContent = code;
      // A code exercise gives no code, and its figure says that it is solved.
      line.hidden = code === "";
    };
    if (typeof kept[place] === "string") tell(kept[place]);
    (one("switchyard-figure", exercise) ?? exercise).addEventListener("solved", (event) => {
      keep(place, String(event.detail.code));
      tell(kept[place]);
      tick();
    });
  }
})();
