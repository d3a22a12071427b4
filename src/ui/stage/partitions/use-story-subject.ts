import { useEffect, useState, type RefObject } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { usePlayground } from '../../context/playground-context.tsx';
import { NO_SUBJECT, storySubjectOf, type StorySubject } from './story-subject.ts';

/**
 * Returns the subject of the latest action, and scrolls its lane and member into view. Once the user opens another lane
 * or group, there is no subject until the next action.
 */
export function useStorySubject(area: RefObject<HTMLElement | null>): StorySubject {
  const told = usePlayground(useShallow(storySubjectOf));
  const choice = usePlayground(({ uiState }) => `${uiState.chosenPartition} ${uiState.chosenGroup}`);
  const [atAction, setAtAction] = useState({ commandId: told.commandId, choice });
  if (atAction.commandId !== told.commandId) setAtAction({ commandId: told.commandId, choice });
  const subject = atAction.choice === choice ? told : NO_SUBJECT;
  const { commandId, partition, member } = subject;
  useEffect(() => {
    const cards = [...(area.current?.querySelectorAll<HTMLElement>('[data-link-end]') ?? [])];
    for (const name of [partition, member]) {
      const card = cards.find(({ dataset }) => dataset['linkEnd']?.split(' ')[1] === name);
      if (card !== undefined) revealInStage(card);
    }
  }, [area, commandId, partition, member]);
  return subject;
}

/** Scrolls only the stage's own lists, because `scrollIntoView` would also scroll a page that embeds the stage. */
function revealInStage(card: HTMLElement): void {
  for (const list of [card.closest('[data-scrolls]'), card.closest('.partitions-stage')]) {
    if (list === null) continue;
    const [inner, outer] = [card.getBoundingClientRect(), list.getBoundingClientRect()];
    list.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
  }
}
