// A virtual clock for animation frames: each stands for `STEP` milliseconds however long it took, and time stops when the
// `top.granted` milliseconds are used up. Frames go on coming then, so the page stays alive. `performance.now` gains each step
// too, so what the page holds for a while, such as a caption, is never held for longer than that on this clock.
{
  const request = globalThis.unthrottled ?? requestAnimationFrame;
  let [last, now] = [undefined, 1000];
  top.granted ??= 0;
  const elapsed = performance.now.bind(performance);
  performance.now = () => elapsed() + now - 1000;
  globalThis.requestAnimationFrame = (draw) =>
    request((real) => {
      if (real !== last && top.granted > 0) [now, top.granted] = [now + STEP, top.granted - STEP];
      last = real;
      draw(now);
    });
}
