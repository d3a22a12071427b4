import type { PageActionId } from '../actions/page-actions.ts';
import { useAction } from '../actions/use-action.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { useAwaitedText } from './PaceMenu.tsx';

/** Says that the page shows the past, and offers the ways out of it. */
export function PastBar() {
  const { manageRun } = usePage().playground.session.can;
  const { time, served } = useStrings();
  const phase = usePlayground((state) => state.phase);
  const awaited = useAwaitedText();
  // A draft and an exercise restart their run after each edit, which makes no branch.
  const hasBranches = usePlayground(({ uiState }) => uiState.exercise === null && uiState.draftStartUs === null);
  if (phase !== 'history' && phase !== 'replaying' && !(phase === 'branching' && hasBranches)) return null;
  const { past, pastHint } = manageRun ? time : served;
  const status = { history: past, replaying: time.again, branching: time.branching }[phase];
  return (
    <div className="past-bar">
      <p title={hasBranches ? pastHint : undefined}>
        <Icon name={awaited !== null ? 'hurry' : phase === 'branching' ? 'branch' : 'clock'} size={14} />
        <span role="status" className={awaited === null ? undefined : 'sr-only'}>
          {status}
        </span>
        {awaited === null ? null : <span>{awaited}</span>}
      </p>
      <div>
        <PastButton id="replay" />
        <PastButton id="branchHere" />
        <PastButton id="toPresent" />
      </div>
    </div>
  );
}

function PastButton({ id }: { readonly id: PageActionId }) {
  const { text, isAvailable, press } = useAction(id);
  return isAvailable ? (
    <button type="button" className="btn" onClick={press}>
      {text}
    </button>
  ) : null;
}
