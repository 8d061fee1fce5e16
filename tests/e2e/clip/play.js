// Plays a WebM to its end, or decodes a GIF, and tells what the browser found.
window.play = async (file) => {
  const pixels = (source, width, height) => {
    const pen = new OffscreenCanvas(width, height).getContext("2d");
    pen.drawImage(source, 0, 0);
    return pen.getImageData(0, 0, width, height).data;
  };
  let [width, seconds, first, last] = [0, 0];
  if (file.type === "image/gif") {
    const decoder = new ImageDecoder({ data: await file.arrayBuffer(), type: file.type });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack.frameCount; frameIndex++) {
      const { image } = await decoder.decode({ frameIndex });
      width = image.displayWidth;
      seconds += image.duration / 1e6;
      last = pixels(image, width, image.displayHeight);
      first ??= last;
      image.close();
    }
  } else {
    const video = Object.assign(document.createElement("video"), { muted: true, src: URL.createObjectURL(file) });
    const until = (name) => new Promise((go, stop) => Object.assign(video, { [`on${name}`]: go, onerror: () => stop(video.error.message) }));
    await until("loadeddata");
    video.currentTime = 0.01;
    await until("seeked");
    width = video.videoWidth;
    first = pixels(video, width, video.videoHeight);
    video.playbackRate = 2;
    await Promise.all([until("ended"), video.play()]);
    seconds = video.currentTime;
    last = pixels(video, width, video.videoHeight);
  }
  const changed = first.filter((value, place) => place % 4 === 1 && Math.abs(value - last[place]) > 64).length;
  return { name: file.name, bytes: file.size, width, seconds, changed };
};
