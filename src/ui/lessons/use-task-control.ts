import { useEffect } from 'react';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { focusControl } from '../interactions/focus-control.ts';

/** Scrolls the Inspector to the control that the task needs, whenever the learner inspects a client. */
export function useTaskControl({ solution, hidesSolution }: Lesson): void {
  const { store } = usePage().playground;
  const { clients, dialog } = usePanelStrings();
  useEffect(() => {
    if (hidesSolution === true) return undefined;
    const names = solution.flatMap(({ command }) => {
      if (command.type !== 'alterProducer' && command.type !== 'alterConsumer') return [];
      if (command.configs !== undefined) return Object.keys(command.configs);
      if (command.type === 'alterConsumer') return [dialog.processing];
      return [command.workload?.lines === undefined ? clients.rate : clients.lines];
    });
    return store.subscribe(({ uiState }, before) => {
      const isRequested = uiState.request !== null && uiState.request !== before.uiState.request;
      const showsControls = uiState.inspector === 'overview' && uiState.clients.record === null;
      if (names.length > 0 && isRequested && showsControls) focusControl(names);
    });
  }, [store, solution, hidesSolution, clients, dialog]);
}
