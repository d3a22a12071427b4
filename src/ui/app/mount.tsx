import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import type { Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { createFrameLoop } from '../context/frame-loop.ts';
import type { EmbedControls } from './EmbedPage.tsx';
import { browserFrames } from '../../app/session/frame-scheduler.ts';
import { Page } from './Page.tsx';
import { saveMemoryNote, takeMemoryNote } from './memory-note.ts';
import { StringsProvider, PageContext } from '../context/playground-context.tsx';
import { savePreferences } from './preferences.ts';
import { watchEnvironment } from './environment-notices.ts';
import { persistPanelSizes } from '../panels/frame/persist-panel-sizes.ts';
import { lazyComponent } from '../components/lazy-component.tsx';

/** A lesson needs the full page's panels and dialogs, so its embed is that page without its stored settings. */
export type EmbedKind = EmbedControls | 'lesson';

export const EmbedPage = lazyComponent(async () => (await import('./EmbedPage.tsx')).EmbedPage);

/** Mounts the full or embedded page and returns a function that unmounts it. */
export function mountPage(
  container: HTMLElement,
  playground: Playground,
  embedded: EmbedKind | null = null,
): () => void {
  const frames = createFrameLoop({
    nowUs: () => playground.session.presentUs(),
    playing: () => isTimeAdvancing(playground.store.getState()),
    ...browserFrames(),
  });
  const unsubscribeFrames = playground.store.subscribe(() => frames.wake());
  const unsubscribePreferences = playground.store.subscribe((state, before) => {
    if (state.preferences !== before.preferences && embedded === null) savePreferences(state.preferences);
  });
  const unsubscribeSizes = embedded === null ? persistPanelSizes(playground.store) : () => undefined;
  const unsubscribeEnvironment = embedded === null ? watchEnvironment(playground) : () => undefined;
  const memoryOnlySinceUs = embedded === null ? takeMemoryNote() : null;
  const unsubscribeStorage = playground.store.subscribe((state, before) => {
    if (before.status?.storage === 'indexeddb' && state.status?.storage === 'memory') saveMemoryNote(state.view.nowUs);
  });
  let unsubscribePrint: (() => void) | null = null;
  const unsubscribeStart = playground.store.subscribe(({ status }) => {
    if (status === null || status.host === 'in-process') return;
    unsubscribeStart();
    // If the module cannot be loaded, the page prints as it is.
    import('../picture/print-sheet.ts').then(
      ({ printAsSheet }) => (unsubscribePrint = printAsSheet({ playground })),
      () => undefined,
    );
  });
  setUiState(playground.store, { isBareEmbed: embedded !== null && embedded !== 'lesson' });
  container.classList.toggle('embedded', embedded !== null);
  const root = createRoot(container);
  root.render(
    <StrictMode>
      <PageContext value={{ playground, frames, memoryOnlySinceUs }}>
        <StringsProvider>
          {embedded === null || embedded === 'lesson' ? <Page /> : <EmbedPage controls={embedded} />}
        </StringsProvider>
      </PageContext>
    </StrictMode>,
  );
  return () => {
    unsubscribeFrames();
    unsubscribePreferences();
    unsubscribeSizes();
    unsubscribeEnvironment();
    unsubscribeStorage();
    unsubscribeStart();
    unsubscribePrint?.();
    frames.stop();
    root.unmount();
  };
}
