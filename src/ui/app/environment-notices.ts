import type { Playground } from '../../app/playground.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { showNotice } from '../components/notices.ts';
import { stringsOf } from '../i18n/dictionary.ts';
import { download } from '../../downloads/download.ts';

/** A shorter absence does not warrant a notice. */
const LONG_HIDDEN_MS = 3000;

/**
 * Shows notices when the run was paused by a hidden tab, continues offline or is stored at last, and when a link has
 * ignored configs. Returns a function that removes the listeners.
 */
export function watchEnvironment({ store }: Pick<Playground, 'store'>): () => void {
  let hiddenSinceMs: number | null = null;
  const notify = (what: 'wasHidden' | 'offline' | 'nowStored'): void => {
    const text = stringsOf(store.getState().preferences.language)?.states[what];
    // A served cluster runs on in its own process.
    if (text !== undefined && store.getState().status?.host !== 'served') showNotice({ kind: 'done', text });
  };
  const onVisibility = (): void => {
    if (document.hidden) {
      hiddenSinceMs = isTimeAdvancing(store.getState()) ? performance.now() : null;
      return;
    }
    if (hiddenSinceMs !== null && performance.now() - hiddenSinceMs >= LONG_HIDDEN_MS) notify('wasHidden');
    hiddenSinceMs = null;
  };
  const onOffline = (): void => notify('offline');
  // Print in the light theme.
  const onPrint = (event: Event): void => {
    document.documentElement.dataset['theme'] =
      event.type === 'beforeprint' ? 'light' : store.getState().preferences.theme;
  };
  const checkLink = (): void => {
    const { linkVerification, preferences } = store.getState();
    const content = linkVerification?.content ?? null;
    if (content === null) return;
    download(() => import('./config-notice.ts'))
      .then(({ showConfigNotice }) => showConfigNotice(content, preferences.language))
      .catch(reportError);
  };
  checkLink();
  const unsubscribe = store.subscribe((state, before) => {
    if (state.linkVerification !== before.linkVerification) checkLink();
    if (before.status?.storageReason === 'second-tab' && state.status?.storage === 'indexeddb') notify('nowStored');
  });
  document.addEventListener('visibilitychange', onVisibility);
  window.addEventListener('offline', onOffline);
  window.addEventListener('beforeprint', onPrint);
  window.addEventListener('afterprint', onPrint);
  return () => {
    unsubscribe();
    document.removeEventListener('visibilitychange', onVisibility);
    window.removeEventListener('offline', onOffline);
    window.removeEventListener('beforeprint', onPrint);
    window.removeEventListener('afterprint', onPrint);
  };
}
