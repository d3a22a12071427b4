import { isUnnamed } from '../../lessons/work/identity.ts';
import type { Work } from '../../lessons/work/work.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { pageWork, useLearners } from './page-work.ts';
import { useLearnerLabel } from './WhoseWork.tsx';

/** Tells a named learner that there is also unnamed work that matters here, and offers to claim it. */
export function UnnamedWorkOffer({ matters }: { readonly matters: (work: Work) => boolean }) {
  const strings = usePanelStrings().learners;
  const labelOf = useLearnerLabel();
  const { all, open, includesUnnamed } = useLearners((learners) => learners);
  const unnamed = all.find(({ identity }) => isUnnamed(identity));
  if (isUnnamed(open.identity) || includesUnnamed || unnamed === undefined || !matters(unnamed.work)) return null;
  const claim = (): void => {
    if (confirm(strings.reallyClaim(labelOf(open.identity)))) pageWork().claimUnnamedWork();
  };
  return (
    <p className="whose-work">
      <span>{strings.alsoUnnamed}</span>
      <button type="button" onClick={claim}>
        {strings.itIsMine}
      </button>
    </p>
  );
}
