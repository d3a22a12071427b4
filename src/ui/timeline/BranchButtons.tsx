import { useAction } from '../actions/use-action.ts';
import { Icon } from '../components/Icon.tsx';
import { usePlayground } from '../context/playground-context.tsx';
import { ActionIconButton } from './Transport.tsx';

/** The buttons for undo, redo and the branch list, each once it applies. */
export function BranchButtons() {
  const canUndo = usePlayground(({ time }) => time.canUndo);
  const canRedo = usePlayground(({ time }) => time.canRedo);
  const branchCount = usePlayground(({ time }) => time.branches.length);
  const { icon, text, isAvailable, isOff, press } = useAction('branches');
  if (!isAvailable) return null;
  // Undo and Redo enable each other, so neither disappears under the pointer or the focus.
  return (
    <div className="branch-buttons">
      {canUndo || canRedo ? <ActionIconButton id="undo" className="ghost" /> : null}
      {canRedo || branchCount > 1 ? <ActionIconButton id="redo" className="ghost" /> : null}
      {branchCount > 1 ? (
        <button
          type="button"
          className="btn ghost branches"
          disabled={isOff}
          onClick={press}
          aria-label={text}
          title={text}
        >
          <Icon name={icon} size={15} />
          {branchCount}
        </button>
      ) : null}
    </div>
  );
}
