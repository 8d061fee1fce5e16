// A virtual clock for animation frames: each stands for `STEP` milliseconds however long it took, and time stops when the
// `top.granted` milliseconds are used up. Frames go on coming then, so the page stays alive.
{
  const request = globalThis.unthrottled ?? requestAnimationFrame;
  let [last, now] = [undefined, 1000];
  top.granted ??= 0;
  globalThis.requestAnimationFrame = (draw) =>
    request((real) => {
      if (real !== last && top.granted > 0) [now, top.granted] = [now + STEP, top.granted - STEP];
      last = real;
      draw(now);
    });
}
