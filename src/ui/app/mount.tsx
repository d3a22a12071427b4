import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import type { Playground } from '../../app/playground.ts';
import { playsOn } from '../../app/store/selectors.ts';
import { createFrameLoop } from '../context/frame-loop.ts';
import { EmbedPage, type EmbedControls } from './EmbedPage.tsx';
import { browserFrames } from '../../app/session/frame-scheduler.ts';
import { Page } from './Page.tsx';
import { leaveMemoryNote, takeMemoryNote } from './memory-note.ts';
import { InWords, nothingPainted, PageContext } from '../context/playground-context.tsx';
import { keepPreferences } from './preferences.ts';
import { tellOfSurroundings } from './surroundings.ts';
import { keepDocking } from '../panels/frame/kept-docking.ts';

/** Mounts the full or embedded page and returns a function that unmounts it. */
export function mountPage(
  container: HTMLElement,
  playground: Playground,
  embedded: EmbedControls | null = null,
): () => void {
  const frames = createFrameLoop({
    nowUs: () => playground.session.presentUs(),
    playing: () => playsOn(playground.store.getState()),
    ...browserFrames(),
  });
  const forgetFrames = playground.store.subscribe(() => frames.wake());
  const forgetPreferences = playground.store.subscribe((state, before) => {
    if (state.preferences !== before.preferences && embedded === null) keepPreferences(state.preferences);
  });
  const forgetDocking = embedded === null ? keepDocking(playground.store) : () => undefined;
  const forgetSurroundings = embedded === null ? tellOfSurroundings(playground) : () => undefined;
  const memoryOnlySinceUs = takeMemoryNote();
  const forgetStorage = playground.store.subscribe((state, before) => {
    if (before.status?.storage === 'indexeddb' && state.status?.storage === 'memory') leaveMemoryNote(state.view.nowUs);
  });
  const packets = nothingPainted();
  let forgetPrint: (() => void) | null = null;
  const forgetStart = playground.store.subscribe(({ phase }) => {
    if (phase === 'loading') return;
    forgetStart();
    // If the module cannot be loaded, the page prints as it is.
    import('../picture/print-sheet.ts').then(
      ({ printAsSheet }) => (forgetPrint = printAsSheet({ playground, packets })),
      () => undefined,
    );
  });
  const root = createRoot(container);
  root.render(
    <StrictMode>
      <PageContext value={{ playground, frames, memoryOnlySinceUs, packets }}>
        <InWords>{embedded === null ? <Page /> : <EmbedPage controls={embedded} />}</InWords>
      </PageContext>
    </StrictMode>,
  );
  return () => {
    forgetFrames();
    forgetPreferences();
    forgetDocking();
    forgetSurroundings();
    forgetStorage();
    forgetStart();
    forgetPrint?.();
    frames.stop();
    root.unmount();
  };
}
