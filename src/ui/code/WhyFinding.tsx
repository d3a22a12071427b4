import { Popover } from '@base-ui/react/popover';
import { useEffect, useState } from 'react';
import type { FailureStep, Violation } from '../../lessons/code/check-result.ts';
import { orderIdOf } from '../../projection/application-code.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { CodePopup } from './CodePopup.tsx';
import { FailureSteps } from './FailureSteps.tsx';
import { useExercise } from './use-exercise.ts';

/** The headline's Why? button. It pauses the run, and says how the finding came about. */
export function WhyFinding({ finding }: { readonly finding: Violation }) {
  const { code, why } = usePanelStrings();
  const { playground } = usePage();
  return (
    <Popover.Root onOpenChange={(isOpen) => (isOpen ? playground.session.pause() : undefined)}>
      <Popover.Trigger className="btn">
        <Icon name="search" size={13} />
        {why.ask}
      </Popover.Trigger>
      <CodePopup title={code.results.whatHappened(code.orderNumber(orderIdOf(finding.order)))}>
        <div aria-live="polite">
          <Explanation key={JSON.stringify(finding)} finding={finding} />
        </div>
      </CodePopup>
    </Popover.Root>
  );
}

function Explanation({ finding }: { readonly finding: Violation }) {
  const strings = usePanelStrings().code.results;
  const session = useExercise();
  const [answer, setAnswer] = useState<{ steps: readonly FailureStep[] } | { error: string } | null>(null);
  useEffect(() => {
    session.explain(finding).then(
      (steps) => setAnswer({ steps }),
      (error: unknown) => setAnswer({ error: String(error) }),
    );
  }, [session, finding]);
  if (answer === null) return <p className="code-aside">{strings.explaining}</p>;
  if ('error' in answer) return <p className="code-missing">{strings.explainFailed(answer.error)}</p>;
  return <FailureSteps steps={answer.steps} violation={finding} />;
}
