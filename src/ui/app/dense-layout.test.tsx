// @vitest-environment dom
import { act, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { startPlayground } from '../../app/playground.ts';
import type { SessionStatus } from '../../runtime/api/session.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { applyView, setUiState } from '../../app/store/playground-store.ts';
import type { MessagesWatch } from '../../projection/view.ts';
import { loadStrings } from '../i18n/dictionary.ts';
import { DetailsPanel } from '../panels/DetailsPanel.tsx';
import { PartitionPanel } from '../panels/PartitionPanel.tsx';
import { TrafficWave } from '../timeline/TrafficWave.tsx';
import { StringsProvider, PageContext, type PageTools } from '../context/playground-context.tsx';
import { useSampled } from '../context/use-sampled.ts';

/** These tests check that the dense layout's optimisations keep the page correct. */

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
await loadStrings('en');

/** Renders a component on a fixture with a frozen clock. */
async function shown(part: ReactNode) {
  const asked: MessagesWatch[] = [];
  const session = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(
    { ...session, watchMessages: (which) => asked.push(which) },
    { language: 'en', theme: 'dark' },
  );
  const container = document.createElement('div');
  const root = createRoot(container);
  onTestFinished(() => act(() => root.unmount()));
  await act(async () =>
    root.render(
      <PageContext value={{ playground } as PageTools}>
        <StringsProvider>{part}</StringsProvider>
      </PageContext>,
    ),
  );
  return { ...playground, container, asked };
}

test('Details subscribes to messages in the dense layout only while it lists them', async () => {
  const { store, asked } = await shown(<DetailsPanel />);
  act(() => setUiState(store, { isDense: true }));
  expect(asked.at(-1)).toBe('all');
  act(() => setUiState(store, { selected: { kind: 'machine', host: 'b1' } }));
  expect(asked.at(-1)).toBe('ofAdmins');
});

test('Details counts the messages that the view omits', async () => {
  const { store, container } = await shown(<DetailsPanel />);
  const { nowUs, messages } = store.getState().view;
  act(() => applyView(store, { nowUs, unseenMessageCount: 700 }));
  expect(container.querySelector('h3')?.textContent).toBe(`${messages.length + 700} messages in flight`);
});

test('redraws the traffic graph when the counts change at the same time', async () => {
  const { store, traffic, container } = await shown(
    <svg>
      <TrafficWave window={{ fromUs: 0, toUs: 1_000_000 }} x0={0} x1={100} y={20} />
    </svg>,
  );
  const swellOf = (added: readonly number[]): string | null | undefined => {
    traffic.take({ keep: 0, added });
    act(() => applyView(store, { nowUs: store.getState().view.nowUs }));
    return container.querySelector('path')?.getAttribute('d');
  };
  expect(swellOf([9, 0, 0, 0])).toMatch(/^M0,7/);
  expect(swellOf([0, 9, 0, 0])).toMatch(/^M0,20/);
});

function SampledClock() {
  return useSampled((state) => state.view.nowUs);
}

test.each([
  [{ speed: 1, reachedSpeed: null }, 1_000_000],
  [{ speed: 0.1, reachedSpeed: null }, 100_000],
  [{ speed: 10, reachedSpeed: 2 }, 2_000_000],
] satisfies [Partial<SessionStatus>, number][])(
  'a value sampled at %j is at most one real second old, and exact when paused',
  async (pace, secondUs) => {
    const { store, container } = await shown(<SampledClock />);
    const at = (nowUs: number): number => {
      act(() => applyView(store, { nowUs }));
      return Number(container.textContent);
    };
    act(() =>
      store.setState(({ status }) => ({ phase: 'playing', status: status === null ? null : { ...status, ...pace } })),
    );
    expect([0, 0.9, 1.1, 1.5].map((seconds) => at(seconds * secondUs))).toEqual([0, 0, 1.1 * secondUs, 1.1 * secondUs]);
    act(() => store.setState({ phase: 'paused' }));
    expect(Number(container.textContent)).toBe(1.5 * secondUs);
  },
);

test('in the dense layout, the Partition panel updates every second, and at once on slowdown or a partition change', async () => {
  const { store, container } = await shown(<PartitionPanel />);
  const grow = (nowUs: number): void =>
    act(() =>
      store.setState(({ view }) => {
        const brokers = view.brokers.map((row) => ({
          ...row,
          replicas: row.replicas.map((one) => ({ ...one, logEndOffset: one.logEndOffset + 1 })),
        }));
        return { view: { ...view, nowUs, brokers } };
      }),
    );
  const play = (speed: 1 | 0.25): void =>
    act(() => store.setState(({ status }) => ({ phase: 'playing', status: status && { ...status, speed } })));
  const end = (): number =>
    Number(/LEO (\d+)/.exec(container.querySelector('.lens svg')?.getAttribute('aria-label') ?? '')?.[1]);
  grow(0);
  act(() => setUiState(store, { isDense: true }));
  play(1);
  const first = end();
  grow(500_000);
  expect(end()).toBe(first);
  grow(1_000_000);
  expect(end()).toBe(first + 2);
  grow(1_100_000);
  act(() =>
    store.setState(({ view }) => ({
      view: { ...view, partitions: view.partitions.map((row) => ({ ...row, leaderEpoch: row.leaderEpoch + 1 })) },
    })),
  );
  expect(end()).toBe(first + 3);
  play(0.25);
  grow(1_110_000);
  expect(end()).toBe(first + 4);
});
