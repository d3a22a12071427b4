import type { InstantUs } from '../../engine/kernel/units.ts';
import type { BranchesStatus, SeekTarget, ToRunWorker } from '../../runtime/api/messages.ts';
import type { Session, SessionListener, Speed } from '../../runtime/api/session.ts';
import type { TimeTravel } from '../../runtime/api/time.ts';
import { TimeTravelController } from './time-travel-controller.ts';

interface LiveTimeOptions {
  readonly post: (message: ToRunWorker) => void;
  readonly look: (at: SeekTarget) => void;
  /** Restarts the frame loop, because time may advance. */
  readonly wake: () => void;
  /** The displayed time. */
  readonly presentUs: () => InstantUs;
  readonly listener: () => SessionListener | null;
}

export interface LiveTime {
  readonly keeper: TimeTravelController;
  /** In each frame, with the speed that the reader chose. */
  readonly frame: (wallMs: number, speed: Speed) => void;
  /** Returns the time at which a new command forks a branch, or null at the head. */
  readonly forkTimeForCommand: () => InstantUs | null;
  /** Receives the branch status from the run Worker. */
  readonly branches: (status: BranchesStatus) => void;
  readonly calls: TimeTravel & Pick<Session, 'play' | 'pause'>;
}

/** The cap on a frame's duration. */
const MAX_FRAME_MS = 200;

/** Creates the time controls. At the head they drive the run Worker, and in the past only the history Worker. */
export function liveTime({ post, look, wake, presentUs, listener }: LiveTimeOptions): LiveTime {
  let lastFrameMs: number | null = null;
  const keeper = new TimeTravelController({
    look,
    hold: () => post({ type: 'hold' }),
    release: (resumePlayback) => post({ type: 'release', resumePlayback }),
    runTo: (atUs) => post({ type: 'runTo', atUs }),
    tell: (status) => {
      wake();
      listener()?.time(status);
    },
  });
  const isLive = (): boolean => keeper.status.standing === 'live';
  const travel = (message: ToRunWorker): void => {
    if (keeper.status.standing === 'branching') return;
    keeper.travel();
    post(message);
  };
  return {
    keeper,
    frame: (wallMs, speed) => {
      keeper.passed(Math.min(MAX_FRAME_MS, wallMs - (lastFrameMs ?? wallMs)) * 1000 * speed);
      lastFrameMs = wallMs;
    },
    forkTimeForCommand: () => {
      if (isLive() || keeper.status.standing === 'branching') return null;
      keeper.travel();
      return presentUs();
    },
    branches: (status) => {
      const { comparedWith } = keeper.status;
      keeper.branches(status);
      // Otherwise the history Worker would keep computing a branch that is not shown.
      if (comparedWith !== null && keeper.status.comparedWith === null) post({ type: 'compare', id: null });
    },
    calls: {
      play: () => (isLive() ? post({ type: 'play' }) : travel({ type: 'branch', atUs: presentUs() })),
      pause: () => (isLive() ? post({ type: 'pause' }) : keeper.stay()),
      seekTo: (atUs) => keeper.seekTo(atUs),
      reach: (atUs) => keeper.reach(atUs),
      stepToPreviousEvent: (of) => keeper.step('previousEvent', of),
      stepToNextEvent: (of) => (isLive() ? post({ type: 'stepToNextEvent', of }) : keeper.step('nextEvent', of)),
      returnToLive: () => keeper.returnToLive(true),
      replayHistory: () => keeper.replayHistory(presentUs()),
      openBranch: (id) => travel({ type: 'openBranch', id }),
      renameBranch: (id, name) => post({ type: 'renameBranch', id, name }),
      deleteBranch: (id) => post({ type: 'deleteBranch', id }),
      undo: () => (keeper.status.canUndo ? travel({ type: 'undo' }) : undefined),
      redo: () => (keeper.status.canRedo ? travel({ type: 'redo' }) : undefined),
      compareWith: (id) => {
        keeper.compares(id);
        post({ type: 'compare', id });
        // Computing the other branch may have moved the view back to the head.
        if (keeper.past !== null) keeper.seekTo(keeper.past.atUs);
      },
    },
  };
}
