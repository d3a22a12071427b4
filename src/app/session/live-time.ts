import type { InstantUs } from '../../engine/kernel/units.ts';
import type { BranchesStatus, SeekTarget, ToRunWorker } from '../../runtime/api/messages.ts';
import type { Session, SessionListener, Speed } from '../../runtime/api/session.ts';
import { ANY_EVENT, type TimeTravel } from '../../runtime/api/time.ts';
import { TimeTravelController } from './time-travel-controller.ts';
import { playFor, type Pace } from '../../projection/story/play-plan.ts';

interface LiveTimeOptions {
  readonly post: (message: ToRunWorker) => void;
  readonly showTime: (at: SeekTarget) => void;
  /** Restarts the frame loop, because time may advance. */
  readonly wake: () => void;
  /** The displayed time. */
  readonly presentUs: () => InstantUs;
  readonly findNextStep: () => Promise<InstantUs | null>;
  readonly listener: () => SessionListener | null;
}

export interface LiveTime {
  readonly timeTravel: TimeTravelController;
  /** Called on every frame with the playback speed that the user chose. */
  readonly frame: (wallMs: number, speed: Speed) => void;
  /** Returns the time at which a new command forks a branch, or null at the head. */
  readonly forkTimeForCommand: () => InstantUs | null;
  /** Receives the branch status from the run Worker. */
  readonly branches: (status: BranchesStatus) => void;
  readonly calls: TimeTravel & Pick<Session, 'play' | 'pause' | 'setSpeed' | 'setPace' | 'playToNextStep'>;
}

/** The cap on a frame's duration. */
const MAX_FRAME_MS = 200;

/** Creates the time controls. At the head they drive the run Worker, and in the past only the history Worker. */
export function liveTime({ post, showTime, wake, presentUs, findNextStep, listener }: LiveTimeOptions): LiveTime {
  let lastFrameMs: number | null = null;
  let pace: Pace | null = null;
  /** The search for the next step, until another action takes its place. */
  let search: Promise<InstantUs | null> | null = null;
  const timeTravel = new TimeTravelController({
    showTime,
    viewed: (atUs) => post({ type: 'viewed', atUs }),
    hold: () => post({ type: 'hold' }),
    release: (resumePlayback) => post({ type: 'release', resumePlayback }),
    runTo: (atUs) => post({ type: 'runTo', atUs }),
    playTo: (atUs) => post({ type: 'playTo', atUs }),
    play: () => post({ type: 'play' }),
    notify: (status) => {
      wake();
      listener()?.time(status);
    },
  });
  const isLive = (): boolean => timeTravel.status.mode === 'live';
  const pastUs = (): InstantUs => timeTravel.forkUs(presentUs());
  const forkUs = (): InstantUs | null => (isLive() ? null : pastUs());
  const travel = (message: ToRunWorker): void => {
    if (timeTravel.status.mode === 'branching') return;
    search = null;
    timeTravel.travel();
    post(message);
  };
  const stepToNextEvent: TimeTravel['stepToNextEvent'] = (of) =>
    isLive() ? post({ type: 'stepToNextEvent', of }) : timeTravel.step({ kind: 'nextEvent', of });
  const pause = (): void => {
    search = null;
    return isLive() ? post({ type: 'pause' }) : timeTravel.stay();
  };
  const playTo = (atUs: InstantUs | null): void => {
    if (atUs === null) stepToNextEvent(ANY_EVENT);
    else if (isLive()) post({ type: 'playTo', atUs });
    else timeTravel.replayHistory(pastUs(), atUs);
  };
  return {
    timeTravel,
    frame: (wallMs, speed) => {
      const wallUs = Math.min(MAX_FRAME_MS, wallMs - (lastFrameMs ?? wallMs)) * 1000;
      timeTravel.passed(playFor(pace, speed, timeTravel.replayUs, wallUs) - timeTravel.replayUs);
      lastFrameMs = wallMs;
    },
    forkTimeForCommand: () => {
      search = null;
      if (isLive() || timeTravel.status.mode === 'branching') return null;
      const atUs = pastUs();
      timeTravel.travel();
      return atUs;
    },
    branches: (status) => {
      const { comparedWith } = timeTravel.status;
      timeTravel.branches(status);
      // Otherwise the history Worker would keep computing a branch that is not shown.
      if (comparedWith !== null && timeTravel.status.comparedWith === null) post({ type: 'compare', id: null });
    },
    calls: {
      play: (fromPast) => {
        search = null;
        if (isLive()) post({ type: 'play' });
        else if (fromPast === 'branch') travel({ type: 'branch', atUs: pastUs() });
        else timeTravel.play(pastUs());
      },
      pause,
      setSpeed: (speed) => post({ type: 'speed', speed }),
      setPace: (next) => {
        pace = next;
        post({ type: 'pace', pace });
      },
      playToNextStep: () => {
        pause();
        const own = (search = findNextStep());
        void own.then((atUs) => (search === own ? playTo(atUs) : undefined));
      },
      seekTo: (atUs) => {
        search = null;
        timeTravel.seekTo(atUs);
      },
      reach: (atUs) => timeTravel.reach(atUs),
      stepToPreviousEvent: (of) => timeTravel.step({ kind: 'previousEvent', of }),
      seekToPreviousStep: () => {
        search = null;
        timeTravel.step({ kind: 'previousStep' });
      },
      stepToNextEvent,
      stepToNextLine: () => (isLive() ? post({ type: 'stepToNextLine' }) : undefined),
      returnToLive: () => {
        search = null;
        timeTravel.returnToLive(true);
      },
      replayHistory: (untilUs) => {
        search = null;
        timeTravel.replayHistory(pastUs(), untilUs);
      },
      forkUs,
      openBranch: (id) => travel({ type: 'openBranch', id }),
      renameBranch: (id, name) => post({ type: 'renameBranch', id, name }),
      deleteBranch: (id) => post({ type: 'deleteBranch', id }),
      undo: () => (timeTravel.status.canUndo ? travel({ type: 'undo' }) : undefined),
      redo: () => (timeTravel.status.canRedo ? travel({ type: 'redo' }) : undefined),
      replaceScript: (scenario, atUs) => travel({ type: 'replaceScript', scenario, atUs: atUs ?? forkUs() }),
      compareWith: (id) => {
        timeTravel.compares(id);
        post({ type: 'compare', id });
        // Computing the other branch may have moved the view back to the head.
        if (timeTravel.past !== null) timeTravel.seekTo(timeTravel.past.atUs);
      },
    },
  };
}
