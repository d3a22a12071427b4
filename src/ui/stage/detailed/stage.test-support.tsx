import { act, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { onTestFinished } from 'vitest';
import { startPlayground } from '../../../app/playground.ts';
import { fixtureSession } from '../../../testing/fixtures/fixture-session.ts';
import type { View } from '../../../projection/view.ts';
import { createFrameLoop } from '../../context/frame-loop.ts';
import { StringsProvider, emptyStagePainter, PageContext } from '../../context/playground-context.tsx';
import { loadStrings } from '../../i18n/dictionary.ts';
import { layoutStage } from '../../layout/stage-layout.ts';
import type { StageInput, StageLayout } from '../../layout/stage-types.ts';
import { createNodesSelector } from './stage-nodes.ts';
import type { Language } from '../../../engine/kernel/language.ts';

await loadStrings('en');

interface MountOptions {
  /** The stage size, and any overrides of the fixture's layout input. */
  readonly input: Pick<StageInput, 'width' | 'height'> & Partial<StageInput>;
  readonly change: (view: View) => Partial<View>;
  readonly language: Language;
}

/** Mounts part of a fixture's stage until the test ends. */
export function mountPart(
  fixture: Parameters<typeof fixtureSession>[0],
  part: (layout: StageLayout) => ReactNode,
  { input, change, language }: MountOptions,
) {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  const playground = startPlayground(fixtureSession(fixture, { nowMs: () => 0, everyFrame: () => () => undefined }), {
    language,
    theme: 'dark',
  });
  playground.store.setState(({ view }) => ({ view: { ...view, ...change(view) } }));
  const frames = createFrameLoop({ nowUs: () => 0, playing: () => false, request: () => 0, cancel: () => undefined });
  const layout = layoutStage({ focus: 'orders-0', ...createNodesSelector()(playground.store.getState()), ...input });
  const holder = document.body.appendChild(document.createElement('div'));
  const root = createRoot(holder);
  act(() =>
    root.render(
      <PageContext value={{ playground, frames, memoryOnlySinceUs: null, packets: emptyStagePainter() }}>
        <StringsProvider>
          <svg>{part(layout)}</svg>
        </StringsProvider>
      </PageContext>,
    ),
  );
  const unmount = (): void => {
    act(() => root.unmount());
    holder.remove();
  };
  onTestFinished(unmount);
  return {
    store: playground.store,
    layout,
    holder,
    unmount,
    all: (selector: string): Element[] => [...holder.querySelectorAll(selector)],
  };
}
