// A playing page takes a whole core to paint 60 frames a second without a graphics card. This gives it about 20, in which its
// time passes as fast: a frame may stand for 100 ms.
{
  const request = (globalThis.unthrottled = requestAnimationFrame);
  const cancel = cancelAnimationFrame;
  const wanted = new Set();
  globalThis.requestAnimationFrame = (draw) => {
    const id = request((now) => {
      if (!document.querySelector(".page[data-playing=true]")) return wanted.delete(id) && draw(now);
      setTimeout(() => request((later) => wanted.delete(id) && draw(later)), 25);
    });
    wanted.add(id);
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => {
    wanted.delete(id);
    cancel(id);
  };
}
