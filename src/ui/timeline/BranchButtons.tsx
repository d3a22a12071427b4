import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { isTransportOff } from './playback-actions.ts';

/** The buttons for undo, redo and the branch list. */
export function BranchButtons() {
  const { playground } = usePage();
  const strings = useStrings();
  const { canUndo, canRedo, branches } = usePlayground((state) => state.time);
  const isOff = usePlayground(isTransportOff);
  const { session, store } = playground;
  if (!session.can.seek || !session.can.manageRun) return null;
  return (
    <>
      <IconButton
        icon="undo"
        label={strings.time.undo}
        isOff={isOff || !canUndo}
        onPress={() => session.undo()}
        className="ghost undo"
        keys="Control+Z"
      />
      <IconButton
        icon="redo"
        label={strings.time.redo}
        isOff={isOff || !canRedo}
        onPress={() => session.redo()}
        className="ghost undo"
        keys="Control+Shift+Z"
      />
      <button
        type="button"
        className="btn ghost branches"
        disabled={isOff}
        onClick={() => setUiState(store, { dialog: 'branches' })}
        aria-label={strings.time.branchCount(branches.length)}
        title={strings.time.branchCount(branches.length)}
      >
        <Icon name="branch" size={15} />
        <span className="btn-word">{strings.time.branches}</span>
        {branches.length > 1 ? branches.length : null}
      </button>
    </>
  );
}
