export interface RestingFrames {
  /** There is a frame at least once more. */
  readonly wake: () => void;
  readonly stop: () => void;
}

/** Frames for as long as `work` answers that time moves; then none until somebody wakes them. */
export function restingFrames(
  everyFrame: (work: (wallMs: number) => void) => () => void,
  work: (wallMs: number) => boolean,
): RestingFrames {
  let stopFrames: (() => void) | null = null;
  const stop = (): void => {
    stopFrames?.();
    stopFrames = null;
  };
  const frame = (wallMs: number): void => {
    if (!work(wallMs)) stop();
  };
  return { stop, wake: () => void (stopFrames ??= everyFrame(frame)) };
}
