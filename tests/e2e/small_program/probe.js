// Drives a page or its figure for small_program.rs, and describes what it shows.
globalThis.probe = {
  /** The figure, if the page has been replaced by one. @type {any} */
  figure: undefined,
  /** The names and details of the figure's events. @type {string[]} */
  heard: [],
  /** The state of the random numbers. */
  seed: 1,

  /** Replaces the page's content by a figure, and starts it. @param {Record<string, string>} attributes */
  async openFigure(attributes) {
    await customElements.whenDefined("switchyard-figure");
    this.figure = document.createElement("switchyard-figure");
    for (const [name, value] of Object.entries(attributes)) this.figure.setAttribute(name, value);
    for (const name of ["ready", "event", "error"]) {
      this.figure.addEventListener(name, ({ detail }) => this.heard.push(name === "ready" ? name : JSON.stringify(detail)));
    }
    document.body.replaceChildren(this.figure);
    await this.figure.start();
  },

  /** Returns the document in which the program runs. @returns {Document} */
  page() {
    return document.querySelector("switchyard-figure")?.shadowRoot?.querySelector("iframe")?.contentDocument ?? document;
  },

  /** Returns the programs that the page and its figure have fetched, once for each download. */
  downloads() {
    const entries = [...new Set([window, this.page().defaultView])].flatMap((view) => view.performance.getEntriesByType("resource"));
    return entries.flatMap(({ name }) => /switchyard-(\w+)-\w+_bg\.wasm/.exec(name)?.[1] ?? []);
  },

  /** Carries out a random action on the figure, and returns its description with the reason of a refusal. */
  async actAtRandom() {
    const below = (/** @type {number} */ limit) => (this.seed = (this.seed * 48_271) % 2_147_483_647) % limit;
    const pick = (/** @type {any[]} */ items) => items[below(items.length)];
    const { now } = (await this.figure.state()).view;
    const nowMs = Math.round(Number.parseFloat(now) * { s: 1_000, ms: 1, us: 0.001, m: 60_000 }[now.replace(/[\d.]/g, "")]);
    const node = `n${1 + below(5)}`;
    const anyNode = pick([node, node, `w${1 + below(3)}`]);
    const [verb, argument] = pick([
      ["seek", `${nowMs + below(3_000)}ms`],
      ["seek", `${nowMs + below(300)}ms`],
      ["seek", `${Math.max(nowMs - below(2_000), 0)}ms`],
      ["act", `${pick(["crash", "restart", "pause", "resume", "isolate"])}: ${anyNode}`],
      ["act", `${pick(["crash", "restart", "timeout"])}: ${node}`],
      ["act", "heal: all"],
      ["click", pick(["[data-touch^=wire]", ".card-actions button"])],
      ["click", pick(["[data-touch^=replica]", "[data-touch^=worker]", "[data-member=messages]"])],
    ]);
    if (verb !== "click") return this.figure[verb](argument).then(() => `${verb} ${argument}`, (error) => `${verb} ${argument}: ${error}`);
    const parts = this.page().querySelectorAll(argument);
    const part = parts[below(1_000) % parts.length];
    part?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
    return `click ${part?.dataset.touch}`;
  },

  /** Returns what is shown, once that has stopped changing. */
  async observe() {
    // Texts are drawn less often than the picture.
    const STEADY_FRAMES = 12;
    const deadline = performance.now() + 20_000;
    let shown = this.describe();
    for (let steadyFrames = 0; steadyFrames < STEADY_FRAMES; steadyFrames++) {
      if (performance.now() > deadline) throw new Error("the page does not come to rest");
      await new Promise(requestAnimationFrame);
      const next = this.describe();
      if (JSON.stringify(next) !== JSON.stringify(shown)) steadyFrames = 0;
      shown = next;
    }
    const state = await this.figure?.state();
    return { ...shown, fingerprint: state?.fingerprint ?? "", events: this.heard.splice(0).join("\n") };
  },

  describe() {
    const find = (/** @type {string} */ id) => this.page().querySelector(`[data-testid=${id}]`);
    // The order of attributes depends on the frames that were drawn before.
    const markup = (/** @type {Element} */ element) => {
      const attributes = [...element.attributes].map(({ name, value }) => `${name}="${value}"`).toSorted();
      const content = [...element.childNodes].map((child) => (child.attributes ? markup(child) : child.textContent));
      return `\n<${element.localName} ${attributes.join(" ")}>${content.join("")}`;
    };
    const texts = ["lead", "narration", "card", "story-say", "story-hint", "game-words", "game-moves", "code"];
    return {
      time: find("time")?.dataset.time ?? "",
      picture: markup(this.page().querySelector("#drawing")),
      ...Object.fromEntries(texts.map((id) => [id, find(id)?.textContent ?? ""])),
    };
  },
};
