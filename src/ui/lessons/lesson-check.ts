import { assign, fromCallback, setup } from 'xstate';
import type { LessonProblem } from '../../lessons/check-lesson.ts';
import type { FromLessonWorker } from '../../app/lessons/lesson-worker.ts';

export interface FoundProblem extends LessonProblem {
  /** Of the run in which it showed; null: it has nothing to do with one. */
  readonly seed: number | null;
}

/** What playing a lesson has found so far. */
interface Found {
  /** The seed that is played now. */
  readonly seed: number | null;
  readonly problems: readonly FoundProblem[];
  /** Of the slowest seed; null: it was not played to the end. */
  readonly solvedS: number | null;
}

const NOTHING: Found = { seed: null, problems: [], solvedS: null };

type CheckEvent =
  | { readonly type: 'begin'; readonly text: string }
  | { readonly type: 'changed' }
  | { readonly type: 'told'; readonly message: FromLessonWorker };

/** A Worker of its own plays the lesson; it ends with the state that needs it. */
const playing = fromCallback<CheckEvent, { readonly text: string }>(({ sendBack, input }) => {
  const worker = new Worker(new URL('../../app/lessons/lesson-worker.ts', import.meta.url), {
    type: 'module',
    name: 'lesson',
  });
  worker.onmessage = ({ data }: MessageEvent<FromLessonWorker>) => sendBack({ type: 'told', message: data });
  worker.onerror = ({ message }) => {
    sendBack({ type: 'told', message: { type: 'failed', message } });
    sendBack({ type: 'told', message: { type: 'over' } });
  };
  worker.postMessage(input.text);
  return () => worker.terminate();
});

/** The check of a lesson that somebody writes: another text makes what was found void. */
export const lessonCheck = setup({
  types: { context: {} as Found & { readonly text: string }, events: {} as CheckEvent },
  actors: { playing },
  guards: { isOver: ({ event }) => event.type === 'told' && event.message.type === 'over' },
}).createMachine({
  context: { ...NOTHING, text: '' },
  initial: 'idle',
  on: {
    begin: { target: '.playing', reenter: true, actions: assign(({ event }) => ({ ...NOTHING, text: event.text })) },
    changed: { target: '.idle', actions: assign(() => NOTHING) },
  },
  states: {
    idle: {},
    playing: {
      invoke: { src: 'playing', input: ({ context }) => ({ text: context.text }) },
      on: {
        told: [
          { guard: 'isOver', target: 'over' },
          { actions: assign(({ context, event }) => foundAfter(context, event.message)) },
        ],
      },
    },
    over: {},
  },
});

function foundAfter({ seed, problems, solvedS }: Found, message: FromLessonWorker): Partial<Found> {
  switch (message.type) {
    case 'playing':
      return { seed: message.seed };
    case 'played':
      return {
        problems: [...problems, ...message.problems.map((problem) => ({ ...problem, seed: message.seed }))],
        solvedS: message.solvedS === null ? solvedS : Math.max(solvedS ?? 0, message.solvedS),
      };
    case 'failed':
      return { problems: [...problems, { place: 'run', reason: message.message, seed }] };
    case 'over':
      return {};
  }
}
