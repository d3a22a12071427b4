import { useEffect, useEffectEvent, useState } from 'react';
import { canAdvance } from '../../app/lessons/lesson-guide.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { useIsJustSolved } from './use-is-just-solved.ts';
import { useGuide, useLessons } from './use-lesson.ts';
import { awaitsAnswer, currentPhase, type OpenLesson } from '../../lessons/open-lesson.ts';

const USES_PAGE_KEYS = 'input:not([type="radio"]), select, textarea, dialog, [role="menu"], [role="slider"]';
const USES_ARROW_KEYS = `${USES_PAGE_KEYS}, input:not([name="prediction"]), [role="radiogroup"], [role="tablist"]`;

/**
 * Lets the arrow and page keys of a presenter's remote drive a lesson. Focused controls and a zoomed stage take
 * priority. A remote cannot choose an answer, so in projector mode its second press passes a question. Returns true
 * after the first.
 */
export function useArrowKeys(): boolean {
  const { store } = usePage().playground;
  const guide = useGuide();
  const shown = useLessons((state) => state.open);
  const isAsking = usePlayground(({ view }) => shown !== null && awaitsAnswer(shown, view.nowUs));
  const isJustSolved = useIsJustSolved();
  const [offersSkip, setOffersSkip] = useState(false);
  if (offersSkip && !isAsking) setOffersSkip(false);
  const forward = (open: OpenLesson, { repeat }: KeyboardEvent): void => {
    if (isJustSolved) return;
    const needsAnswer = awaitsAnswer(open, store.getState().view.nowUs);
    if (canAdvance(open) && !needsAnswer) return guide.next();
    // Key repeat must not pass a question or solve the task.
    if (repeat) return;
    if (needsAnswer && store.getState().preferences.projector === true) {
      setOffersSkip(!offersSkip);
      if (offersSkip) guide.skipAnswer();
    } else if (currentPhase(open) === 'doing') guide.showMove();
  };
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const { open } = guide.store.getState();
    if (open === null || isTaken(event) || store.getState().uiState.dialog !== null) return;
    if (event.key === 'ArrowLeft' || event.key === 'PageUp') guide.previous();
    else if (event.key === 'ArrowRight' || event.key === 'PageDown') forward(open, event);
    else if (!enterAnswers(event)) return;
    event.preventDefault();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    window.addEventListener('keydown', listener);
    return () => window.removeEventListener('keydown', listener);
  }, []);
  return offersSkip;
}

function isTaken({ key, target, defaultPrevented, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  if (defaultPrevented || ctrlKey || metaKey || altKey) return true;
  return (
    target instanceof Element && target.closest(key.startsWith('Page') ? USES_PAGE_KEYS : USES_ARROW_KEYS) !== null
  );
}

/** Moves to the answers on up or down, and returns whether it did. From there, the browser handles these keys. */
function enterAnswers({ key, repeat, target }: KeyboardEvent): boolean {
  if (repeat || (key !== 'ArrowDown' && key !== 'ArrowUp') || target instanceof HTMLInputElement) return false;
  const answers = [...document.querySelectorAll<HTMLInputElement>('[name="prediction"]')];
  const answer = answers.find(({ checked }) => checked) ?? answers[0];
  answer?.click();
  answer?.focus();
  return answer !== undefined;
}
