import { useEffect, useState } from 'react';
import { isAwaitingFirstView } from '../../app/store/selectors.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { IconButton } from '../components/IconButton.tsx';

const KEY = 'highwater.greeted';

/**
 * Returns whether this is the first visit. Without localStorage it returns false, so that the greeting does not repeat.
 */
function isFirstVisit(): boolean {
  try {
    return localStorage.getItem(KEY) === null;
  } catch {
    return false;
  }
}

function remember(): void {
  try {
    localStorage.setItem(KEY, '1');
  } catch {
    // localStorage became unavailable after the check.
  }
}

/** A three-step introduction shown once, in the narrator's line. */
export interface Greeting {
  /** The zero-based step. */
  readonly step: number;
  /** Null ends the greeting. */
  readonly onStep: (step: number | null) => void;
}

/**
 * Returns the current greeting, or null. The first command ends it, so that its effect can be narrated. It is postponed
 * if the user arrives by a link or opens a lesson.
 */
export function useGreeting(): Greeting | null {
  const [step, setStep] = useState(() => (isFirstVisit() ? 0 : null));
  const hasActed = usePlayground(({ time }) => time.canUndo || time.canRedo);
  const isHeldBack = usePlayground(
    (state) =>
      state.uiState.lesson !== null ||
      state.isOpeningLink ||
      state.linkVerification !== null ||
      isAwaitingFirstView(state),
  );
  const [isDue] = useState(step !== null);
  if (hasActed && !isHeldBack && step !== null) setStep(null);
  useEffect(() => {
    if (isDue && step === null) remember();
  }, [isDue, step]);
  const shown = isHeldBack ? null : step;
  // The style sheet highlights the subject of each step.
  useEffect(() => {
    document.documentElement.dataset['greeting'] = String(shown ?? '');
  }, [shown]);
  return shown === null ? null : { step: shown, onStep: setStep };
}

export function GreetingButtons({ step, onStep }: Greeting) {
  const { steps, next, done, skip } = useStrings().greeting;
  const isLast = step === steps.length - 1;
  return (
    <>
      <button type="button" className="btn pri" onClick={() => onStep(isLast ? null : step + 1)}>
        {isLast ? done : next}
      </button>
      {isLast ? null : (
        <IconButton
          icon="cross"
          className="ghost greeting-skip"
          size="small"
          label={skip}
          onPress={() => onStep(null)}
        />
      )}
    </>
  );
}
