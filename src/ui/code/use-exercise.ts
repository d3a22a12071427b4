import { createContext, useContext, useRef } from 'react';
import { useStore } from 'zustand';
import type { ExerciseSession, ExerciseState } from '../../app/code/exercise-session.ts';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { clockStartUs } from '../../app/store/selectors.ts';
import { required } from '../../engine/kernel/assert.ts';
import { orderIdOf } from '../../projection/application-code.ts';
import { CHECK_TEXTS } from '../../lessons/code/check-texts.ts';
import type { CheckTexts } from '../../lessons/code/check-texts-en.ts';
import type { InstanceView } from '../../projection/applications-view.ts';
import { share } from '../../projection/share.ts';
import { usePlayground } from '../context/playground-context.tsx';
import { clockText } from '../layout/timeline-layout.ts';

export const ExerciseContext = createContext<ExerciseSession | null>(null);

export function useExercise(): ExerciseSession {
  return required(useContext(ExerciseContext), 'an open exercise');
}

export function useExerciseState<T>(selector: (state: ExerciseState) => T): T {
  return useStore(useExercise().store, selector);
}

/** Selects plain data that the selector builds. Its identity changes only with its content. */
export function useDerived<T>(selector: (state: PlaygroundState) => T): T {
  const last = useRef<T>(undefined);
  return usePlayground((state) => (last.current = share(last.current, selector(state))));
}

const NO_INSTANCES: readonly InstanceView[] = [];

/** Returns no instance while the view still shows the code before an edit, whose lines have other numbers. */
export function useInstances(): readonly InstanceView[] {
  const program = useExerciseState(({ code }) => code.program);
  const instances = usePlayground(({ view }) => view.applications?.instances ?? NO_INSTANCES);
  return instances.filter(({ spec }) => spec.program.join() === program.join());
}

export function useCheckTexts(): CheckTexts {
  return CHECK_TEXTS[usePlayground((state) => state.preferences.language)];
}

/** Returns a function that formats a time as the timeline does. */
export function useClock(): (atUs: number) => string {
  const startUs = usePlayground(clockStartUs);
  return (atUs) => clockText(Math.max(0, atUs - startUs), 'seconds');
}

/** Returns `#1042` for `order #1042`, and any other text as it is. */
export function shortOrder(order: string): string {
  const id = orderIdOf(order);
  return order.includes(`#${id}`) ? `#${id}` : id;
}
