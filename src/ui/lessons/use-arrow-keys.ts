import { useEffect } from 'react';
import { canAdvance, type LessonGuide } from '../../app/lessons/lesson-guide.ts';
import { usePage } from '../context/playground-context.tsx';
import { useGuide } from './use-lesson.ts';
import { openQuestionOf } from '../../lessons/open-lesson.ts';

const HAS_OWN_KEYS =
  'input:not([name="prediction"]), select, textarea, dialog, [role="menu"], [role="slider"], [role="radiogroup"], [role="tablist"]';

/**
 * Lets the arrow and page keys of a presenter's remote drive a lesson. Focused controls and a zoomed stage take
 * priority.
 */
export function useArrowKeys(): void {
  const { playground } = usePage();
  const guide = useGuide();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const isBusy = event.target instanceof Element && event.target.closest(HAS_OWN_KEYS) !== null;
      if (
        isBusy ||
        event.defaultPrevented ||
        event.ctrlKey ||
        event.metaKey ||
        event.altKey ||
        playground.store.getState().uiState.dialog !== null
      )
        return;
      const action = actionOf(event, guide, playground.store.getState().view.nowUs);
      if (action === null) return;
      event.preventDefault();
      action();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, [guide, playground]);
}

function actionOf({ key, repeat, target }: KeyboardEvent, guide: LessonGuide, nowUs: number): (() => void) | null {
  const { open } = guide.store.getState();
  if (open === null) return null;
  if (key === 'ArrowLeft' || key === 'PageUp') return guide.previous;
  const isOn = key === 'ArrowRight' || key === 'PageDown';
  const question = openQuestionOf(open, nowUs);
  const chosen = question === null ? open.chosen : (open.answers[question] ?? null);
  if (isOn && canAdvance(open) && (question === null || chosen !== null)) return guide.next;
  // Key repeat must not answer the prediction or solve the task.
  if (repeat) return null;
  const kind = open.steps[open.at]?.kind;
  if (kind === 'task' && isOn) return guide.showMove;
  // Once an answer has focus, the browser handles up and down.
  const isToAnswers = (key === 'ArrowDown' || key === 'ArrowUp') && !(target instanceof HTMLInputElement);
  if ((kind !== 'prediction' && question === null) || !(isOn || isToAnswers)) return null;
  return () => {
    const answer = document.querySelector<HTMLElement>(`[name="prediction"]${chosen === null ? '' : ':checked'}`);
    answer?.click();
    answer?.focus();
  };
}
