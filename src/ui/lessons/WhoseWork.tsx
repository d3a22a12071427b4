import { createStore } from 'zustand/vanilla';
import { setUiState } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { isUnnamed, type Identity } from '../../lessons/work/identity.ts';
import { usePage, usePanelStrings } from '../context/playground-context.tsx';
import { useLearners } from './page-work.ts';
import '../theme/learners.css';

interface LearnersRequest {
  /** `switch` opens another learner's work, and `name` names the open work. */
  readonly purpose: 'switch' | 'name';
  readonly returnsTo: DialogName | null;
}

/** Why the learners' dialog was opened, and from where. */
export const learnersRequest = createStore<LearnersRequest>(() => ({ purpose: 'switch', returnsTo: null }));

/** Says whose work is open, and offers to open another learner's. */
export function WhoseWork({ offersNaming = false }: { readonly offersNaming?: boolean }) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().learners;
  const identity = useLearners(({ open }) => open.identity);
  const includesUnnamed = useLearners((learners) => learners.includesUnnamed);
  const label = useLearnerLabel()(identity);
  const show = (purpose: LearnersRequest['purpose']): void => {
    learnersRequest.setState({ purpose, returnsTo: store.getState().uiState.dialog });
    setUiState(store, { dialog: 'learners' });
  };
  const whose = includesUnnamed ? strings.whoseWithUnnamed(label) : strings.whose(label);
  return (
    <p className="whose-work">
      <span>{isUnnamed(identity) ? strings.whoseUnnamed : whose}</span>
      <button type="button" onClick={() => show('switch')}>
        {strings.notYou}
      </button>
      {offersNaming ? (
        <button type="button" onClick={() => show('name')}>
          {isUnnamed(identity) ? strings.addName : strings.correctName}
        </button>
      ) : null}
    </p>
  );
}

/** Returns whether this browser has the work of a learner other than the open one. */
export function useHasOtherLearners(): boolean {
  return useLearners(({ all, open }) =>
    all.some(({ recordIds }) => recordIds.some((id) => !open.recordIds.includes(id))),
  );
}

/** Returns a function that names a learner, as in "Learner One (0012345)". */
export function useLearnerLabel(): (identity: Identity) => string {
  const { unnamed } = usePanelStrings().learners;
  return ({ name, studentNumber }) =>
    name !== '' && studentNumber !== '' ? `${name} (${studentNumber})` : name + studentNumber || unnamed;
}
