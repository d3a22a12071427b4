import { useEffect, useState } from 'react';
import { hasNoPicture } from '../../app/store/selectors.ts';
import { usePlayground, useWords } from '../context/playground-context.tsx';
import { IconButton } from '../components/IconButton.tsx';

const KEY = 'highwater.greeted';

/** Whether somebody is here for the first time. Where storage is refused nobody is greeted, as it would be each time. */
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
    // Storage was taken away meanwhile.
  }
}

/** Three sentences for a first visit, where the narrator speaks: they cover nothing, and never come again. */
export interface Greeting {
  /** From 0. */
  readonly step: number;
  /** Null ends it. */
  readonly onStep: (step: number | null) => void;
}

/**
 * Null when there is none. It ends with the first command, as what comes of that must be told. Whoever follows a link came for its moment, and is greeted
 * another time; a lesson has its own words.
 */
export function useGreeting(): Greeting | null {
  const [step, setStep] = useState(() => (isFirstVisit() ? 0 : null));
  const hasActed = usePlayground(({ time }) => time.canUndo || time.canRedo);
  const isHeldBack = usePlayground(
    (state) => state.look.lesson !== null || state.isOpeningLink || state.linkedMoment !== null || hasNoPicture(state),
  );
  const [isDue] = useState(step !== null);
  if (hasActed && !isHeldBack && step !== null) setStep(null);
  useEffect(() => {
    if (isDue && step === null) remember();
  }, [isDue, step]);
  const shown = isHeldBack ? null : step;
  // The style sheet marks what the step speaks of.
  useEffect(() => {
    document.documentElement.dataset['greeting'] = String(shown ?? '');
  }, [shown]);
  return shown === null ? null : { step: shown, onStep: setStep };
}

export function GreetingButtons({ step, onStep }: Greeting) {
  const { steps, next, done, skip } = useWords().greeting;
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
