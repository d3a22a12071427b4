import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { isTransportOff } from './playback-actions.ts';

/** The buttons for undo, redo and the branch list, each once it applies. */
export function BranchButtons() {
  const { playground } = usePage();
  const strings = useStrings().time;
  const canUndo = usePlayground(({ time }) => time.canUndo);
  const canRedo = usePlayground(({ time }) => time.canRedo);
  const branchCount = usePlayground(({ time }) => time.branches.length);
  const isOff = usePlayground(isTransportOff);
  const { session, store } = playground;
  if (!session.can.seek || !session.can.manageRun) return null;
  // Undo and Redo enable each other, so neither disappears under the pointer or the focus.
  return (
    <div className="branch-buttons">
      {canUndo || canRedo ? (
        <IconButton
          icon="undo"
          label={strings.undo}
          isOff={isOff || !canUndo}
          onPress={() => session.undo()}
          className="ghost"
          keys="Control+Z"
        />
      ) : null}
      {canRedo || branchCount > 1 ? (
        <IconButton
          icon="redo"
          label={strings.redo}
          isOff={isOff || !canRedo}
          onPress={() => session.redo()}
          className="ghost"
          keys="Control+Shift+Z"
        />
      ) : null}
      {branchCount > 1 ? (
        <button
          type="button"
          className="btn ghost branches"
          disabled={isOff}
          onClick={() => setUiState(store, { dialog: 'branches' })}
          aria-label={strings.branchCount(branchCount)}
          title={strings.branchCount(branchCount)}
        >
          <Icon name="branch" size={15} />
          {branchCount}
        </button>
      ) : null}
    </div>
  );
}
