import { isUnnamed } from '../../lessons/work/identity.ts';
import type { Work } from '../../lessons/work/work.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { pageWork, useLearners } from './page-work.ts';
import { useLearnerLabel } from './WhoseWork.tsx';

/** Offers a named learner the unnamed learner's work, if `isRelevant` accepts that work. */
export function UnnamedWorkOffer({ isRelevant }: { readonly isRelevant: (work: Work) => boolean }) {
  const strings = usePanelStrings().learners;
  const labelOf = useLearnerLabel();
  const { all, open, includesUnnamed } = useLearners((learners) => learners);
  const unnamed = all.find(({ identity }) => isUnnamed(identity));
  if (isUnnamed(open.identity) || includesUnnamed || unnamed === undefined || !isRelevant(unnamed.work)) return null;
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
