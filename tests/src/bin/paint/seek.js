// Presses on the scrubber at a share of its width, as a pointer does. Answers how long it took until the new moment was
// painted, and how much of that was script.
const [share, done] = arguments;
const rail = document.querySelector("[data-testid=scrubber]");
const box = rail.getBoundingClientRect();
const at = { clientX: box.left + box.width * share, clientY: box.top + box.height / 2 };
const fire = (type) => rail.dispatchEvent(new PointerEvent(type, { ...at, bubbles: true, composed: true, button: 0, buttons: 1, pointerId: 1 }));
const hasArrived = () => Math.abs(rail.ariaValueNow / rail.ariaValueMax - share) * box.width <= 2;
const nextTask = () => new Promise((resolve) => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = resolve;
  port2.postMessage(0);
});
void (async () => {
  const began = performance.now();
  fire("pointerdown");
  // The program handles the event before any other task.
  await nextTask();
  const handling = performance.now() - began;
  window.meter.frames = [];
  // A long seek takes several frames. A task that a frame leaves behind comes after its painting.
  do await new Promise((resolve) => requestAnimationFrame(resolve)).then(nextTask);
  while (!hasArrived());
  const whole = performance.now() - began;
  fire("pointerup");
  done({ script: window.meter.frames.reduce((sum, [, ms]) => sum + ms, handling), whole });
})();
