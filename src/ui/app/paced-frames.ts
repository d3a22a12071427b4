/** What pacing needs of the browser. */
export interface FrameSource {
  /** The first frame of the screen that begins after that time; the answer calls it off. */
  after(wallMs: number, callback: (wallMs: number) => void): () => void;
  /** Called in a frame: tells how long it was from now until the browser had drawn it. */
  measure(tell: (tookMs: number) => void): void;
}

/** As `requestAnimationFrame` and `cancelAnimationFrame`. */
export interface PacedFrames {
  readonly request: (callback: (wallMs: number) => void) => number;
  readonly cancel: (handle: number) => void;
}

/** When frames take longer than this on average, sixty a second leave no time for the machines, nor for a press. */
const STRAINED_MS = 10;
const EASY_MS = 8;
/** To measure a frame is a good part of an easy one, so only this share of them is. */
const MEASURED_SHARE = 1 / 3;
/** Picks those frames. The golden ratio is in step with nothing that the page does in turns, such as a crowd's view in every third frame of thirty. */
const GOLDEN = 0.618_034;
/** The average is of about so many measured frames, and no single one counts for more than a frame of the screen. */
const AVERAGED = 12;
const LONGEST_MS = 17;
/** Of sixty frames a second this leaves out every other one. */
const STRAINED_GAP_MS = 28;

/** All frames of the screen where the computer has the strength, else an even thirty a second. */
export function pacedFrames(source: FrameSource): PacedFrames {
  const waiting = new Map<number, (wallMs: number) => void>();
  let [lastHandle, frameCount, averageMs, lastMs, isStrained] = [0, 0, 0, -Infinity, false];
  let callOff: (() => void) | null = null;
  const note = (tookMs: number): void => {
    averageMs += (Math.min(tookMs, LONGEST_MS) - averageMs) / AVERAGED;
    isStrained = averageMs > (isStrained ? EASY_MS : STRAINED_MS);
  };
  const frame = (wallMs: number): void => {
    callOff = null;
    lastMs = wallMs;
    if ((frameCount++ * GOLDEN) % 1 < MEASURED_SHARE) source.measure(note);
    for (const [handle, callback] of Array.from(waiting)) {
      try {
        if (waiting.delete(handle)) callback(wallMs);
      } catch (error) {
        // As the browser does: the others get their frame all the same.
        reportError(error);
      }
    }
  };
  return {
    request: (callback) => {
      waiting.set(++lastHandle, callback);
      callOff ??= source.after(isStrained ? lastMs + STRAINED_GAP_MS : 0, frame);
      return lastHandle;
    },
    cancel: (handle) => {
      waiting.delete(handle);
      if (waiting.size > 0) return;
      callOff?.();
      callOff = null;
    },
  };
}

/** The frames of this page: time moves and pictures are drawn in the same ones. */
export const pageFrames = pacedFrames({
  after: (wallMs, callback) => {
    const waitMs = wallMs - performance.now();
    let frame = waitMs > 0 ? 0 : requestAnimationFrame(callback);
    const timer = waitMs > 0 ? setTimeout(() => (frame = requestAnimationFrame(callback)), waitMs) : undefined;
    return () => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
    };
  },
  measure: (tell) => {
    const startMs = performance.now();
    setTimeout(() => tell(performance.now() - startMs), 0);
  },
});
