import type { WhyQuestion } from '../../../projection/why/why-view.ts';
import { usePage, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';

/** A Why? button. `about` names its subject for screen readers. */
export function WhyButton({
  question,
  about,
  text,
}: {
  readonly question: WhyQuestion;
  readonly about: string;
  readonly text?: string;
}) {
  const { playground } = usePage();
  const strings = useStrings();
  const asked = text ?? strings.why.ask;
  const label = `${asked} ${about}`;
  return (
    <button
      type="button"
      className="why-ask"
      aria-label={label}
      title={label}
      onClick={() => playground.requestExplanation(question)}
    >
      <Icon name="search" size={11} />
      {asked}
    </button>
  );
}
