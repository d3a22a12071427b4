import { useState } from 'react';
import type { Branch, BranchId } from '../../runtime/api/time.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { clockText } from '../layout/timeline-layout.ts';
import { branchName } from '../timeline/branch-text.ts';
import { Modal } from '../components/Modal.tsx';
import { MAX_NAME_CHARS, NameField } from './NameField.tsx';

/** Lists the run's branches as a tree with actions to switch, compare, rename and delete. */
export function BranchesDialog() {
  const { playground } = usePage();
  const strings = useStrings();
  const branches = usePlayground((state) => state.time.branches);
  const close = (): void => setUiState(playground.store, { dialog: null });
  const ordered = flattenTree(branches, null, 0);
  return (
    <Modal help="learn/runs" title={strings.time.branches}>
      <p className="note">{strings.time.branchesHint}</p>
      <ul className="branch-list">
        {ordered.map(({ branch, depth }) => (
          <BranchRow key={branch.id} branch={branch} depth={depth} close={close} />
        ))}
      </ul>
    </Modal>
  );
}

interface BranchNode {
  readonly branch: Branch;
  readonly depth: number;
}

function flattenTree(branches: readonly Branch[], parent: BranchId | null, depth: number): BranchNode[] {
  return branches
    .filter((one) => one.parent === parent)
    .flatMap((branch) => [{ branch, depth }, ...flattenTree(branches, branch.id, depth + 1)]);
}

function BranchRow({ branch, depth, close }: BranchNode & { readonly close: () => void }) {
  const servers = usePlayground((state) => state.view.run.servers);
  const { playground } = usePage();
  const strings = useStrings();
  const { openBranch, comparedWith, branches } = usePlayground((state) => state.time);
  const [draft, setDraft] = useState<string | null>(null);
  const { session } = playground;
  const isOpen = branch.id === openBranch;
  const isComparing = branch.id === comparedWith;
  const canDelete = !isOpen && !isAncestor(branches, branch.id, openBranch) && branch.parent !== null;
  const name = branchName(servers, strings, branch);
  const rename = (): void => {
    if (draft !== null) session.renameBranch(branch.id, draft.trim().slice(0, MAX_NAME_CHARS));
    setDraft(null);
  };
  return (
    <li style={{ marginInlineStart: Math.min(depth, 4) * 18 }} aria-current={isOpen}>
      <span className="branch-name">
        {draft === null ? (
          <b>{name}</b>
        ) : (
          <NameField label={strings.time.name} draft={draft} setDraft={setDraft} done={rename} />
        )}
        <small>
          {[
            branch.parent === null ? null : strings.time.from(clockText(branch.forkUs, 'tenths')),
            isOpen ? strings.time.isOpen : strings.time.upTo(clockText(branch.headUs, 'tenths')),
          ]
            .filter((part) => part !== null)
            .join(' · ')}
        </small>
      </span>
      {isOpen ? null : (
        <>
          <button
            type="button"
            className="btn"
            onClick={() => {
              close();
              session.openBranch(branch.id);
            }}
          >
            {strings.time.goOn}
          </button>
          <button
            type="button"
            className="btn"
            aria-pressed={isComparing}
            onClick={() => {
              close();
              session.compareWith(isComparing ? null : branch.id);
            }}
          >
            {isComparing ? strings.time.stopComparing : strings.time.compare}
          </button>
        </>
      )}
      <button
        type="button"
        className="btn icon ghost"
        onClick={() => setDraft(branch.name)}
        aria-label={`${strings.time.rename}: ${name}`}
        title={strings.time.rename}
      >
        <Icon name="pencil" size={13} />
      </button>
      {canDelete ? (
        <button
          type="button"
          className="btn icon ghost"
          onClick={() => session.deleteBranch(branch.id)}
          aria-label={`${strings.time.remove}: ${name}`}
          title={`${strings.time.remove}. ${strings.time.removeHint}`}
        >
          <Icon name="cross" size={13} />
        </button>
      ) : null}
    </li>
  );
}

function isAncestor(branches: readonly Branch[], id: BranchId, of: BranchId): boolean {
  const parent = branches.find((one) => one.id === of)?.parent ?? null;
  return parent !== null && (parent === id || isAncestor(branches, id, parent));
}
