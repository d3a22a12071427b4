import { createFrameScheduler, type FrameSource } from '../../app/session/frame-scheduler.ts';

/** A per-frame callback that receives the displayed virtual time. */
export type FrameWork = (nowUs: number) => void;

/**
 * The page's single animation loop. It runs continuously during playback and otherwise once after each change. Hidden
 * tabs get no frames.
 */
export interface FrameLoop {
  /** Adds a callback and returns a function that removes it. */
  add(work: FrameWork): () => void;
  /** Requests a redraw in the next frame. */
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
