import { useEffect } from 'react';
import { useStore } from 'zustand';
import { checkForUpdate, isUpdateReady, reloadWithUpdate } from '../../offline/updates.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';

/** Looks for a newer version and offers it once it is installed. It belongs beside an unreadable link or file. */
export function UpdateOffer() {
  const { states } = useStrings();
  const isReady = useStore(isUpdateReady);
  const isRunUnsaved = usePlayground(({ status }) => status?.storage === 'memory' && status.storageReason !== null);
  useEffect(checkForUpdate, []);
  if (!isReady) return null;
  return (
    <div className="update-offer" role="status">
      <p>
        {states.updateMayRead} {isRunUnsaved ? states.updateDiscardsRun : null}
      </p>
      <button type="button" className="btn pri" onClick={() => void reloadWithUpdate().catch(reportError)}>
        {states.updateAndReload}
      </button>
    </div>
  );
}
