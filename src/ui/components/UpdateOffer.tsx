import { useEffect } from 'react';
import { useStore } from 'zustand';
import { checkForUpdate, isUpdateReady, reloadWithUpdate } from '../../offline/updates.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { saveTextForUpdate } from './text-across-update.ts';

/**
 * Looks for a newer version and offers it once it is installed. It belongs beside an unreadable link or file.
 * `text` is opened again after the reload.
 */
export function UpdateOffer({ text = '' }: { readonly text?: string }) {
  const { states } = useStrings();
  const isReady = useStore(isUpdateReady);
  const isRunUnsaved = usePlayground(({ status }) => status?.storage === 'memory' && status.storageReason !== null);
  useEffect(checkForUpdate, []);
  if (!isReady) return null;
  const update = (): void => {
    saveTextForUpdate(text);
    reloadWithUpdate().catch(reportError);
  };
  return (
    <span className="update-offer" role="status">
      <span>
        {states.updateMayRead} {isRunUnsaved ? states.updateDiscardsRun : null}
      </span>
      <button type="button" className="btn pri" onClick={update}>
        {states.updateAndReload}
      </button>
    </span>
  );
}
