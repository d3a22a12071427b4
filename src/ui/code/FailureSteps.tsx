import type { FailureStep, Violation } from '../../lessons/code/check-result.ts';
import { useCheckTexts } from './use-exercise.ts';

interface FailureStepsProps {
  readonly steps: readonly FailureStep[];
  readonly violation: Violation;
}

/** Lists what happened to an order, and ends with the violation. */
export function FailureSteps({ steps, violation }: FailureStepsProps) {
  const texts = useCheckTexts();
  return (
    <ol className="code-steps">
      {steps.map((step, i) => (
        <li key={i}>{texts.step(step, violation.order)}</li>
      ))}
      <li>
        <b>{texts.violation(violation)}</b>
      </li>
    </ol>
  );
}
