// The script of a packed page: resumes the student's attempt, and reports it in the mode that the course system has chosen.
import { loadBackup, saveBackup } from "./backup.js";
import { forgetAnonymousWork, restore, rubric, watch } from "./lesson.js";
import { addMissingWork, fitsInRecord, graded, newAttempt, read, written } from "./record.js";
import { commitSessionTime, declareCodeQuestion, finish, getValue, initialize } from "./runtime.js";
import { Sender } from "./sender.js";
import { showProgress, showReview } from "./status.js";

const hasCourseSystem = initialize();
const mode = getValue("core.lesson_mode");
const student = getValue("core.student_id").trim();
const record = getValue("suspend_data");
const work = record ? read(record) : newAttempt();

if (!hasCourseSystem) startUngraded("standalone");
else if (mode === "browse") startUngraded("preview");
else if (mode === "review") startReview();
else startGraded();

if (hasCourseSystem && !student) forgetAnonymousWork();
restore(work, student);
// This listener comes last, after the one that sends the final report.
if (hasCourseSystem) addEventListener("pagehide", finish, { once: true });

/** @param {"standalone" | "preview"} state */
function startUngraded(state) {
  const show = () => showProgress(graded(work, rubric), state);
  watch(work, show);
  show();
}

function startReview() {
  if (mergeBackup()) saveBackup(student, work, { isPending: false, isRegistered: true });
  showReview(Number.parseFloat(getValue("core.score.raw")), graded(work, rubric).score);
}

function startGraded() {
  let isRegistered = Boolean(record);
  const sender = new Sender({
    // A course system can launch the page again without reloading its API, which then still holds the lost values.
    mayHaveLostCommit: Boolean(loadBackup(student, work.attempt)?.isPending),
    onChange(delivery) {
      isRegistered ||= delivery === "sent";
      const hasBackup = saveBackup(student, work, { isPending: delivery !== "sent", isRegistered });
      showProgress(graded(work, rubric), delivery, { hasBackup, isSolutionOmitted: !fitsInRecord(work) });
    },
  });
  const report = () => {
    // An earlier launch or another tab may have come further.
    mergeBackup();
    sender.send({ ...graded(work, rubric), record: written(work), code: work.code });
  };
  const leave = () => {
    sender.flush();
    commitSessionTime();
  };
  if (rubric.hasExercise) declareCodeQuestion();
  addEventListener("pagehide", leave, { once: true });
  watch(work, report);
  report();
}

/** Adds the browser's copy of this attempt to `work`, and returns whether there is one. */
function mergeBackup() {
  const backup = loadBackup(student, work.attempt);
  if (backup) addMissingWork(work, read(backup.record));
  return Boolean(backup);
}
