// @vitest-environment dom
import { act, createRef, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { beforeEach, expect, test, vi } from 'vitest';
import { startPlayground } from '../../../app/playground.ts';
import { fixtureSession } from '../../../testing/fixtures/fixture-session.ts';
import { createFrameLoop } from '../../context/frame-loop.ts';
import { StringsProvider, emptyStagePainter, PageContext } from '../../context/playground-context.tsx';
import { loadStrings } from '../../i18n/dictionary.ts';
import { layoutStage } from '../../layout/stage-layout.ts';
import { ComparedBranch } from '../../timeline/ComparedBranch.tsx';
import { createNodesSelector } from '../detailed/stage-nodes.ts';
import { PacketLayer, type PacketHitTest } from './PacketLayer.tsx';
import { DetailedStage } from '../frame/lazy-chunks.ts';
import { Stage } from '../frame/Stage.tsx';

const SIZE = { width: 1120, height: 712 };

beforeEach(async () => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => SIZE.width });
  Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => SIZE.height });
  // A canvas context that accepts every call.
  const context = new Proxy({}, { get: () => () => ({ width: 0 }), set: () => true });
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never);
  await Promise.all([loadStrings('en'), DetailedStage.load()]);
});

/** Creates a page with messages in flight. */
function page(scene: Parameters<typeof fixtureSession>[0] = 'failover') {
  const playground = startPlayground(fixtureSession(scene, { nowMs: () => 0, everyFrame: () => () => undefined }), {
    language: 'en',
    theme: 'dark',
    level: 'detailed',
  });
  const queue: (() => void)[] = [];
  const frames = createFrameLoop({
    nowUs: () => playground.session.presentUs(),
    playing: () => false,
    request: (frame) => queue.push(() => frame(0)),
    cancel: () => undefined,
  });
  const packets = emptyStagePainter();
  const place = document.createElement('div');
  const root = createRoot(place);
  /** Renders a component and runs one frame. */
  const show = (part: ReactNode): void => {
    act(() =>
      root.render(
        <PageContext value={{ playground, frames, memoryOnlySinceUs: null, packets }}>
          <StringsProvider>{part}</StringsProvider>
        </PageContext>,
      ),
    );
    queue.splice(0).forEach((frame) => frame());
  };
  return { playground, packets, place, root, show };
}

test('hit-tests a packet where it is painted, and finds none after the layer unmounts', () => {
  const { playground, root, show } = page();
  const layout = layoutStage({ ...SIZE, focus: null, ...createNodesSelector()(playground.store.getState()) });
  const hitTest = Object.assign(createRef<PacketHitTest>(), { current: () => null });
  const isHit = (): boolean => {
    for (let x = 0; x < SIZE.width; x += 4)
      for (let y = 0; y < SIZE.height; y += 4) if (hitTest.current({ x, y }) !== null) return true;
    return false;
  };
  show(<PacketLayer layout={layout} hitTest={hitTest} zoom={{ current: { k: 1, x: 0, y: 0 } }} />);
  expect(isHit()).toBe(true);
  act(() => root.unmount());
  expect(isHit()).toBe(false);
});

test('exports the image of the open branch while another branch is compared', () => {
  const { playground, packets, place, root, show } = page();
  const { paint } = packets;
  const { view, time } = playground.store.getState();
  playground.store.setState({
    compared: { view, differences: [], hosts: new Set() },
    time: { ...time, comparedWith: 1 },
  });
  show(<ComparedBranch />);
  expect(place.querySelector('.sprites path')).not.toBeNull();
  expect(packets.paint).toBe(paint);
  act(() => root.unmount());
});

test.each([
  [25, 'svg'],
  [26, 'canvas'],
])('draws the bars of twelve brokers with %d replicas in %s', (replicas, surface) => {
  const { place, root, show } = page(`cluster:brokers=12,replicas=${replicas}`);
  show(<Stage />);
  const drawn = place.querySelectorAll('.sprites[aria-hidden] > *');
  expect(Array.from(drawn, ({ localName }) => localName)).toEqual(
    surface === 'svg' ? Array.from({ length: 12 }, () => 'svg') : ['canvas'],
  );
  expect(place.querySelector('.sprites[aria-hidden] path') !== null).toBe(surface === 'svg');
  act(() => root.unmount());
});
