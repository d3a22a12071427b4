import { useEffect, useState, type RefObject } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { focusKey } from '../../../app/store/selectors.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { NO_SUBJECT, storySubjectOf, type StorySubject } from './story-subject.ts';

/**
 * Returns the subject of the latest action, and scrolls its lane and member into view. Once the user opens another lane
 * or group, there is no subject until the next action.
 */
export function useStorySubject(area: RefObject<HTMLElement | null>): StorySubject {
  const latest = usePlayground(useShallow(storySubjectOf));
  const choice = usePlayground(({ uiState }) => `${uiState.chosenPartition} ${uiState.chosenGroup}`);
  const [atAction, setAtAction] = useState({ commandId: latest.commandId, choice });
  if (atAction.commandId !== latest.commandId) setAtAction({ commandId: latest.commandId, choice });
  const subject = atAction.choice === choice ? latest : NO_SUBJECT;
  const { commandId, partition, member } = subject;
  const isInLesson = usePlayground(({ uiState }) => uiState.revealed !== null);
  useEffect(() => {
    // A phone cannot show both beside a lesson, and a lane names its consumer.
    const showsMember = !isInLesson || area.current?.classList.contains('narrow') !== true;
    for (const name of [partition, showsMember ? member : null]) reveal(area.current, name);
  }, [area, commandId, partition, member, isInLesson]);
  // A lesson's marks scroll to other cards, so the stage returns to the lesson's partition once they are gone.
  const watched = usePlayground((state) => (isInLesson && state.uiState.marks.length === 0 ? focusKey(state) : null));
  useEffect(() => reveal(area.current, watched), [area, watched]);
  return subject;
}

/** Scrolls a lane or member into view. Unlike `scrollIntoView`, it leaves a page that embeds the stage alone. */
function reveal(area: HTMLElement | null, name: string | null): void {
  const cards = [...(area?.querySelectorAll<HTMLElement>('[data-link-end]') ?? [])];
  const card = cards.find(({ dataset }) => dataset['linkEnd']?.split(' ')[1] === name);
  if (card === undefined) return;
  for (const list of [card.closest('[data-scrolls]'), card.closest('.partitions-stage')]) {
    if (list === null) continue;
    const [inner, outer] = [card.getBoundingClientRect(), list.getBoundingClientRect()];
    const covered = list.querySelector('.current-message')?.clientHeight ?? 0;
    const needed = inner.bottom - outer.bottom + covered;
    // A list of its own scrolls by whole cards, so that its upper edge cuts no text.
    const tops = list.matches('[data-scrolls]')
      ? [...list.querySelectorAll('.simple-card, [data-link-end]')].map(
          (one) => one.getBoundingClientRect().top - outer.top,
        )
      : [needed];
    list.scrollTop += Math.min(inner.top - outer.top, ...(needed > 0 ? tops.filter((top) => top >= needed) : [0]));
  }
}
