// Drafts in the browser's storage. The rules and the stored layout are those of web/drafts for a text that stands alone, and both
// are tested against web/drafts/cases.json. A form cannot wait for a wasm program before it stores a key.

const PREFIX = "switchyard.";
/** The maximum number of earlier versions. The oldest is dropped first. */
const EARLIER_MAX = 8;
/** The character that ends each earlier version. */
const TERMINATOR = "\0";
const STUDENT_ID_CHARS_MAX = 100;

/** @type {Map<string, string | undefined>} The values that the browser has refused, which last as long as the page. */
const refused = new Map();

/** Returns the storage key of `name`, which ends with the student's id if the address has or asks for one. */
export function studentKey(/** @type {string} */ name) {
  const parameter = new URLSearchParams(location.search).get("student");
  const given = (parameter === "" ? stored(`${PREFIX}student`) : parameter) ?? "";
  const id = Array.from(given.trim().replace(/\p{Cc}/gu, "")).slice(0, STUDENT_ID_CHARS_MAX).join("");
  return id === "" ? PREFIX + name : `${PREFIX}${name}@${id}`;
}

/** Returns whether some draft exists only in this page. */
export const hasUnsavedDraft = () => [...refused.values()].some((value) => value !== undefined);

/** A draft as it was read from the storage. */
export class Draft {
  /** @param {string} name */
  constructor(name) {
    this.key = studentKey(name);
    this.earlierKey = studentKey(`${name}.earlier`);
    this.text = read(this.key);
    /** The earlier versions, the newest first. */
    this.earlier = (read(this.earlierKey) ?? "").split(TERMINATOR).slice(0, -1).reverse();

    // The next write would overwrite this value, which may be that of another tab.
    const unseen = this.isUnsaved ? stored(this.key) : undefined;
    if (unseen !== undefined) this.keepAsOldest(unseen);
  }

  /** Whether the browser has refused the last edit. */
  get isUnsaved() {
    return refused.has(this.key);
  }

  /** Returns the text that takes the place of `shown`: the present one, unless `shown` was displaced rather than typed over. */
  successorOf(/** @type {string} */ shown) {
    return this.earlier.includes(shown) ? shown : (this.text ?? shown);
  }

  /** Stores the result of typing. */
  type(/** @type {string} */ text) {
    this.text = text;
    this.earlier = this.earlier.filter((version) => version !== text).slice(0, EARLIER_MAX);

    // The earlier versions come first, so that the stored text is overwritten only once they have it.
    const joined = this.earlier.map((version) => version.replaceAll(TERMINATOR, "") + TERMINATOR).reverse().join("");
    write([[this.earlierKey, joined || undefined], [this.key, text]]);
  }

  /** Stores a text, and keeps the present one as an earlier version. */
  replace(/** @type {string} */ text) {
    if (this.text !== undefined) this.earlier = [this.text, ...this.earlier.filter((version) => version !== this.text)];
    this.type(text);
  }

  /** Goes back to the latest earlier version. Repeating this visits all of them. */
  restoreEarlier() {
    const restored = this.earlier.find((version) => version !== this.text);
    if (restored === undefined) return;
    if (this.text !== undefined) this.keepAsOldest(this.text);
    this.type(restored);
  }

  /** @private */
  keepAsOldest(/** @type {string} */ text) {
    if (!this.earlier.includes(text)) this.earlier.push(text);
  }
}

/** Returns the browser's value under `key`. */
function stored(/** @type {string} */ key) {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

const read = (/** @type {string} */ key) => (refused.has(key) ? refused.get(key) : stored(key));

/**
 * Writes the `entries` that the browser does not have. Once it has refused one, the rest count as refused too.
 * @param {[key: string, value: string | undefined][]} entries
 */
function write(entries) {
  let hasFailed = false;
  for (const [key, value] of entries) {
    if (!refused.has(key) && stored(key) === value) continue;
    refused.delete(key);
    hasFailed ||= !tryStore(key, value);
    if (hasFailed) refused.set(key, value);
  }
}

/**
 * Stores or removes a value, and returns whether nothing is lost.
 * @param {string} key
 * @param {string | undefined} value
 */
function tryStore(key, value) {
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
    return true;
  } catch {
    return value === undefined;
  }
}
