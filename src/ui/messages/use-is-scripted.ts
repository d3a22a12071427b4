import { useCallback } from 'react';
import { usePlayground } from '../context/playground-context.tsx';

/**
 * Returns a test for the message of a lesson's script. It is highlighted like the user's own, but is not called theirs,
 * and gives way once they send one.
 */
export function useIsScripted(): (record: { readonly key?: string | null; readonly value: string | null }) => boolean {
  const sent = usePlayground(({ uiState, focus }) =>
    (focus?.message ?? null) === null ? uiState.scriptedMessage : null,
  );
  return useCallback(
    ({ key, value }) =>
      sent !== null && isSameText(value, sent.value) && (key === undefined || isSameText(key, sent.key)),
    [sent],
  );
}

/** The view truncates a long text. */
function isSameText(shown: string | null, sent: string | null): boolean {
  return shown?.endsWith('…') === true ? sent?.startsWith(shown.slice(0, -1)) === true : shown === sent;
}
