import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { Playground } from '../../app/playground.ts';
import { createFrameLoop } from '../context/frame-loop.ts';
import { PageContext, StringsProvider } from '../context/playground-context.tsx';
import { FixedMediaContext } from '../interactions/use-media.ts';

/** The GIF is for other people, so it moves even if this user prefers reduced motion. */
const MEDIA = { '(prefers-reduced-motion: reduce)': false };

interface OffscreenView {
  readonly element: HTMLElement;
  /** Resolves once the view has all the data that it asked for, is laid out and has finished its animations. */
  settle(): Promise<void>;
  close(): void;
}

/** Renders a second playground outside the viewport. */
export function mountOffscreen(
  playground: Playground,
  content: ReactNode,
  onError: (error: unknown) => void,
): OffscreenView {
  const { session, store } = playground;
  const element = Object.assign(document.createElement('div'), { className: 'gif-scene in-picture', inert: true });
  element.dataset['theme'] = store.getState().preferences.theme;
  document.body.append(element);
  const requested: ((wallMs: number) => void)[] = [];
  const frames = createFrameLoop({
    nowUs: () => session.presentUs(),
    playing: () => false,
    request: (callback) => requested.push(callback),
    cancel: () => void requested.splice(0),
  });
  const unsubscribe = store.subscribe(() => frames.wake());
  const root = createRoot(element, { onCaughtError: onError });
  const tools = { playground, frames, memoryOnlySinceUs: null };
  flushSync(() =>
    root.render(
      <PageContext value={tools}>
        <FixedMediaContext value={MEDIA}>
          <StringsProvider>{content}</StringsProvider>
        </FixedMediaContext>
      </PageContext>,
    ),
  );
  // The history Worker responds in order, so this empty read returns after every earlier request.
  const receiveUpdates = (): Promise<unknown> => session.readClientTrace(Infinity);
  const settle = async (): Promise<void> => {
    await receiveUpdates();
    do {
      const wallMs = await new Promise<number>(requestAnimationFrame);
      for (const callback of requested.splice(0)) callback(wallMs);
      // Resize observers run after the frame's callbacks, and React renders what they measured in a later task.
      await nextTask();
      await nextTask();
      await receiveUpdates();
    } while (requested.length > 0);
  };
  const close = (): void => {
    unsubscribe();
    root.unmount();
    frames.stop();
    element.remove();
  };
  return { element, settle, close };
}

function nextTask(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}
