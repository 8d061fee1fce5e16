// The browser's copy of a student's work, from which a later launch reports what the course system has missed.
import { read, written } from "./record.js";

const STORAGE_KEY = "switchyard.scorm";
const VERSION = 1;
/** The limit for all students and packages together. The oldest entry is dropped, but pending entries go last. */
const MAX_ENTRIES = 100;

/**
 * @typedef {object} Entry
 * @property {string} student The course system's id of the student.
 * @property {string} path The path of the packed page, which tells activities apart.
 * @property {string} record The work, as in `cmi.suspend_data`.
 * @property {boolean} isPending Whether the latest change has yet to be sent.
 * @property {boolean} isRegistered Whether any record of this attempt has gone to the course system.
 */

/**
 * Returns the copy that belongs to the student's current attempt.
 *
 * SCORM 1.2 does not number attempts. An empty record means either a new attempt or one of which nothing has arrived, and
 * `isRegistered` tells the two apart.
 * @param {string} student
 * @param {string | undefined} attempt
 */
export function loadBackup(student, attempt) {
  return loadEntries().find((entry) => isOfActivity(entry, student, attempt) && (read(entry.record).attempt === attempt || !entry.isRegistered));
}

/**
 * Replaces the student's copy for this activity, and returns whether the browser has stored it.
 * @param {string} student
 * @param {import("./record.js").Work} work
 * @param {Pick<Entry, "isPending" | "isRegistered">} flags
 */
export function saveBackup(student, work, flags) {
  // Work without an id could be credited to the next student at this computer.
  if (!student) return false;
  const others = loadEntries().filter((entry) => !isOfActivity(entry, student, work.attempt));
  others.sort((left, right) => Number(right.isPending) - Number(left.isPending));
  const entries = [{ student, path: location.pathname, record: written(work), ...flags }, ...others].slice(0, MAX_ENTRIES);
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify({ version: VERSION, entries }));
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns whether the entry is this student's, in this activity. The attempt's id finds it even if the package has moved.
 * @param {Entry} entry
 * @param {string} student
 * @param {string | undefined} attempt
 */
function isOfActivity(entry, student, attempt) {
  if (entry.student !== student) return false;
  return entry.path === location.pathname || (attempt !== undefined && read(entry.record).attempt === attempt);
}

/**
 * Returns the stored entries, or none if storage is blocked or damaged.
 * @returns {Entry[]}
 */
function loadEntries() {
  try {
    const { version, entries } = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? "{}");
    return version === VERSION ? entries.filter((/** @type {Entry | null} */ entry) => typeof entry?.record === "string") : [];
  } catch {
    return [];
  }
}
