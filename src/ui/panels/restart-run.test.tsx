// @vitest-environment dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test, vi } from 'vitest';
import { startPlayground } from '../../app/playground.ts';
import type { Session } from '../../runtime/api/session.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { createFrameLoop } from '../context/frame-loop.ts';
import { preloadChunks } from '../app/lazy-chunks.ts';
import { StringsProvider, PageContext } from '../context/playground-context.tsx';
import { ProtocolSection } from './clients/ProtocolSection.tsx';
import { LegacyBehaviours } from './LegacyBehaviours.tsx';

await preloadChunks();

test.each([
  {
    how: 'by today’s rules',
    part: <LegacyBehaviours />,
    features: { isrWriter: 'leader' },
    chosen: { disableLegacyBehaviour: true },
  },
  {
    how: 'by today’s rules, where only the protocol of groups differs,',
    part: <LegacyBehaviours />,
    features: { consumerGroupProtocol: true },
    chosen: { disableLegacyBehaviour: true },
  },
  {
    how: 'with a coordinator that assigns',
    part: <ProtocolSection protocol="classic" />,
    features: { isrWriter: 'leader' },
    chosen: { disableLegacyBehaviour: false, groupProtocol: 'consumer' },
  },
  {
    how: 'with members that assign',
    part: <ProtocolSection protocol="consumer" />,
    features: { consumerGroupProtocol: true },
    chosen: { disableLegacyBehaviour: true },
  },
] as const)('restarting $how keeps the seed and ensemble size', async ({ part, features, chosen }) => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  const openScenario = vi.fn<Session['openScenario']>();
  const session = fixtureSession('many', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground({ ...session, openScenario }, { language: 'en', theme: 'dark' });
  playground.store.setState(({ view }) => ({ view: { ...view, run: { ...view.run, features } } }));
  const frames = createFrameLoop({ nowUs: () => 0, playing: () => false, request: () => 0, cancel: () => undefined });
  const container = document.createElement('div');
  const root = createRoot(container);
  await act(async () =>
    root.render(
      <PageContext value={{ playground, frames, memoryOnlySinceUs: null }}>
        <StringsProvider>{part}</StringsProvider>
      </PageContext>,
    ),
  );
  act(() => container.querySelector('button')?.click());
  act(() => root.unmount());
  expect(openScenario.mock.calls).toEqual([
    [{ name: 'fixture', mode: 'zookeeper', timing: 'classroom', seed: 7, zookeeperServers: 5, ...chosen }],
  ]);
});
