import { assign, fromCallback, setup } from 'xstate';
import type { LessonError } from '../../lessons/check-lesson.ts';
import type { FromLessonWorker } from '../../app/lessons/lesson-worker.ts';
import { newLessonWorker } from '../../app/lessons/resolve-in-worker.ts';

export interface SeedError extends LessonError {
  /** The seed on which the error occurred, or null if it does not depend on one. */
  readonly seed: number | null;
}

/** The results of the check so far. */
interface CheckResults {
  /** The seed being played. */
  readonly seed: number | null;
  readonly problems: readonly SeedError[];
  /** The solution time on the slowest seed, or null if none has finished. */
  readonly solvedS: number | null;
}

const NO_RESULTS: CheckResults = { seed: null, problems: [], solvedS: null };

type CheckEvent =
  | { readonly type: 'begin'; readonly text: string }
  | { readonly type: 'changed' }
  | { readonly type: 'workerMessage'; readonly message: FromLessonWorker };

/** Plays the lesson in a Worker, which is terminated when the state is exited. */
const playing = fromCallback<CheckEvent, { readonly text: string }>(({ sendBack, input }) => {
  const worker = newLessonWorker();
  worker.onmessage = ({ data }: MessageEvent<FromLessonWorker>) => sendBack({ type: 'workerMessage', message: data });
  worker.onerror = ({ message }) => {
    sendBack({ type: 'workerMessage', message: { type: 'failed', message } });
    sendBack({ type: 'workerMessage', message: { type: 'over' } });
  };
  worker.postMessage(input.text);
  return () => worker.terminate();
});

/** The state machine for checking a lesson in the editor. Editing the text discards the results. */
export const lessonCheck = setup({
  types: { context: {} as CheckResults & { readonly text: string }, events: {} as CheckEvent },
  actors: { playing },
  guards: { isOver: ({ event }) => event.type === 'workerMessage' && event.message.type === 'over' },
}).createMachine({
  context: { ...NO_RESULTS, text: '' },
  initial: 'idle',
  on: {
    begin: { target: '.playing', reenter: true, actions: assign(({ event }) => ({ ...NO_RESULTS, text: event.text })) },
    changed: { target: '.idle', actions: assign(() => NO_RESULTS) },
  },
  states: {
    idle: {},
    playing: {
      invoke: { src: 'playing', input: ({ context }) => ({ text: context.text }) },
      on: {
        workerMessage: [
          { guard: 'isOver', target: 'over' },
          { actions: assign(({ context, event }) => applyMessage(context, event.message)) },
        ],
      },
    },
    over: {},
  },
});

function applyMessage({ seed, problems, solvedS }: CheckResults, message: FromLessonWorker): Partial<CheckResults> {
  switch (message.type) {
    case 'playing':
      return { seed: message.seed };
    case 'played':
      return {
        problems: [...problems, ...message.problems.map((error) => ({ ...error, seed: message.seed }))],
        solvedS: message.solvedS === null ? solvedS : Math.max(solvedS ?? 0, message.solvedS),
      };
    case 'failed':
      return { problems: [...problems, { place: 'run', reason: message.message, seed }] };
    case 'resolved':
    case 'over':
      return {};
  }
}
