/** A source of animation frames, shaped like `requestAnimationFrame` and `cancelAnimationFrame`. */
export interface FrameSource {
  readonly request: (callback: (wallMs: number) => void) => number;
  readonly cancel: (handle: number) => void;
  /** The shortest time between two frames of a continuous animation. The default is 0. */
  readonly minIntervalMs?: number;
}

export interface FrameScheduler {
  /** Schedules the work for a coming frame, unless it is scheduled already. */
  readonly wake: () => void;
  /** Throttles continuous work to one run per interval. */
  readonly setMinInterval: (intervalMs: number) => void;
  readonly stop: () => void;
}

/**
 * Runs `work` in the frame after each `wake`, and in the following frames for as long as it returns true. An idle
 * scheduler requests no frames.
 */
export function createFrameScheduler(source: FrameSource, work: (wallMs: number) => boolean): FrameScheduler {
  let handle: number | null = null;
  let minIntervalMs = 0;
  let lastRunMs = -Infinity;
  const wake = (): void => {
    handle ??= source.request(onFrame);
  };
  const onFrame = (wallMs: number): void => {
    handle = null;
    if (wallMs - lastRunMs < Math.max(minIntervalMs, source.minIntervalMs ?? 0)) return wake();
    const continues = work(wallMs);
    lastRunMs = continues ? wallMs : -Infinity;
    if (continues) wake();
  };
  return {
    wake,
    setMinInterval: (intervalMs) => void (minIntervalMs = intervalMs),
    stop: () => {
      if (handle !== null) source.cancel(handle);
      handle = null;
    },
  };
}

export function browserFrames(): FrameSource {
  return {
    request: (callback) => requestAnimationFrame(callback),
    cancel: (handle) => cancelAnimationFrame(handle),
  };
}
