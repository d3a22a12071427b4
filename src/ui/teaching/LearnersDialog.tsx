import { useState } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { identityKey, isSameLearner, isUnnamed, UNNAMED, type Identity } from '../../lessons/work/identity.ts';
import { Modal } from '../components/Modal.tsx';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { pageWork, useLearners } from '../lessons/page-work.ts';
import { learnersRequest, useLearnerLabel } from '../lessons/WhoseWork.tsx';
import { completed, IdentityFields, useOtherLearner } from './IdentityFields.tsx';
import '../theme/teaching.css';

/** Opens another learner's work, or names the open work. */
export function LearnersDialog() {
  const identity = useLearners(({ open }) => open.identity);
  // Another tab may open another learner, who must not get the name that was being typed here.
  return learnersRequest.getState().purpose === 'switch' ? (
    <SwitchLearner />
  ) : (
    <NameWork key={identityKey(identity)} identity={identity} />
  );
}

function SwitchLearner() {
  const strings = usePanelStrings().learners;
  const labelOf = useLearnerLabel();
  const close = useClose();
  const others = useLearners(({ all, open, includesUnnamed }) =>
    all.filter(({ identity }) => includesUnnamed || !isSameLearner(identity, open.identity)),
  );
  const [typed, setTyped] = useState(UNNAMED);
  const existing = useOtherLearner(typed);
  const open = (identity: Identity): void => {
    close();
    pageWork().open(identity);
  };
  return (
    <Modal
      help="learn/course"
      title={strings.switchTitle}
      submit={strings.openMine}
      disabled={isUnnamed(typed)}
      returnsTo={learnersRequest.getState().returnsTo}
      onSubmit={() => open(completed(typed, existing))}
    >
      <p className="note">{strings.switchHint}</p>
      <IdentityFields
        labels={{ name: strings.name, studentNumber: strings.number }}
        typed={typed}
        onChange={setTyped}
      />
      {existing === undefined ? null : <p role="status">{strings.opensExisting(labelOf(existing.identity))}</p>}
      {others.length === 0 ? null : <h3 className="teaching-heading">{strings.inThisBrowser}</h3>}
      <ul className="teaching-list">
        {others
          .toSorted((a, b) => labelOf(a.identity).localeCompare(labelOf(b.identity)))
          .map(({ identity }) => (
            <li key={identityKey(identity)}>
              <button type="button" className="btn ghost" onClick={() => open(identity)}>
                {labelOf(identity)}
              </button>
            </li>
          ))}
      </ul>
    </Modal>
  );
}

function NameWork({ identity }: { readonly identity: Identity }) {
  const strings = usePanelStrings().learners;
  const labelOf = useLearnerLabel();
  const close = useClose();
  const includesUnnamed = useLearners((learners) => learners.includesUnnamed);
  const [typed, setTyped] = useState(identity);
  const existing = useOtherLearner(typed);
  const save = (): void => {
    close();
    pageWork().nameOpenWork(completed(typed, existing));
  };
  return (
    <Modal
      help="learn/course"
      title={isUnnamed(identity) ? strings.addName : strings.correctName}
      submit={strings.saveName}
      disabled={isUnnamed(typed)}
      returnsTo={learnersRequest.getState().returnsTo}
      onSubmit={save}
    >
      {isUnnamed(identity) ? null : <p className="note">{strings.correctNameHint(labelOf(identity))}</p>}
      {isUnnamed(identity) || includesUnnamed ? <p className="note">{strings.addNameHint}</p> : null}
      <IdentityFields
        labels={{ name: strings.name, studentNumber: strings.number }}
        typed={typed}
        onChange={setTyped}
      />
      {existing === undefined ? null : <p role="status">{strings.joinsExisting(labelOf(existing.identity))}</p>}
    </Modal>
  );
}

function useClose(): () => void {
  const { store } = usePage().playground;
  return () => setUiState(store, { dialog: learnersRequest.getState().returnsTo });
}
