import { createFrameScheduler, type FrameSource } from '../../app/session/frame-scheduler.ts';

/** Draws once a frame with the instant that the picture shows. */
export type FrameWork = (nowUs: number) => void;

/**
 * The one animation loop of the page. It runs while the run plays, once after each change, and not at all otherwise; a hidden
 * tab gets no frames from the browser.
 */
export interface FrameLoop {
  /** Adds work; the answer takes it away again. */
  add(work: FrameWork): () => void;
  /** Something changed: draw in the next frame. */
  wake(): void;
  stop(): void;
}

export interface FrameLoopOptions extends FrameSource {
  nowUs(): number;
  playing(): boolean;
}

export function createFrameLoop(options: FrameLoopOptions): FrameLoop {
  const works = new Set<FrameWork>();
  const scheduler = createFrameScheduler(options, () => {
    const nowUs = options.nowUs();
    for (const work of works) work(nowUs);
    return works.size > 0 && options.playing();
  });
  const wake = (): void => {
    if (works.size > 0) scheduler.wake();
  };
  return {
    add: (work) => {
      works.add(work);
      wake();
      return () => works.delete(work);
    },
    wake,
    stop: () => {
      scheduler.stop();
      works.clear();
    },
  };
}
