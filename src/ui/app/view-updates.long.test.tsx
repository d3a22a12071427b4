// @vitest-environment dom
import { act, type ReactNode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { startPlayground } from '../../app/playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import type { View } from '../../projection/view.ts';
import { loadPanelStrings, loadStrings } from '../i18n/dictionary.ts';
import { TruncatedName } from '../components/TruncatedName.tsx';
import { StageAnnouncer } from '../stage/frame/StageAnnouncer.tsx';
import { InvariantsFold } from '../panels/Invariants.tsx';
import { showChecks } from '../../app/store/panels.ts';
import { InvariantsPill } from './Header.tsx';
import { createFrameLoop } from '../context/frame-loop.ts';
import { StringsProvider, PageContext, usePlayground } from '../context/playground-context.tsx';
import { focusKey } from '../../app/store/selectors.ts';

/** These tests update the view under components with a fake clock. */

let root: Root | null = null;

beforeEach(async () => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  await loadStrings('en');
  await loadPanelStrings();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});

afterEach(() => {
  act(() => root?.unmount());
  document.body.innerHTML = '';
  vi.useRealTimers();
});

async function show(part: ReactNode) {
  const playground = startPlayground(
    fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined }),
    { language: 'en', theme: 'dark' },
  );
  playground.store.setState({ arrivedUs: 0 });
  showChecks(playground.store);
  const frames = createFrameLoop({ nowUs: () => 0, playing: () => false, request: () => 0, cancel: () => undefined });
  root = createRoot(document.body.appendChild(document.createElement('div')));
  act(() =>
    root?.render(
      <PageContext value={{ playground, frames, memoryOnlySinceUs: null }}>
        <StringsProvider>{part}</StringsProvider>
      </PageContext>,
    ),
  );
  await act(() => loadStrings('en'));
  const change = (how: (view: View) => Partial<View>): void =>
    act(() => playground.store.setState(({ view }) => ({ view: { ...view, ...how(view) } })));
  return { playground, change };
}

function wait(ms: number): void {
  act(() => void vi.advanceTimersByTime(ms));
}

test("throttles the stage's screen reader text and ends on the current state", async () => {
  const { playground, change } = await show(<StageAnnouncer />);
  act(() => playground.session.play());
  const lines = [...document.querySelectorAll('[role=status] p')].map((line) => ({
    line,
    text: line.textContent,
    timesMs: [] as number[],
  }));
  for (let step = 1; step <= 450; step++) {
    change(({ partitions, brokers, nowUs }) => ({
      nowUs: nowUs + 100_000,
      partitions: partitions.map((row) => ({ ...row, leaderEpoch: 4 + step })),
      brokers: brokers.map((row) => ({
        ...row,
        replicas: row.replicas.map((one) => ({ ...one, leaderEpoch: 4 + step, logEndOffset: 20 + step })),
      })),
    }));
    wait(100);
    for (const one of lines) {
      if (one.line.textContent !== one.text) one.timesMs.push(performance.now());
      one.text = one.line.textContent;
    }
  }
  const [whoMs, waterMs] = lines.map(({ timesMs }) =>
    Math.min(...timesMs.slice(1).map((atMs, i) => atMs - (timesMs[i] ?? 0))),
  );
  // Each change is observed up to one step late.
  expect(Math.abs((whoMs ?? 0) - 2000)).toBeLessThanOrEqual(100);
  expect(Math.abs((waterMs ?? 0) - 20_000)).toBeLessThanOrEqual(100);
  wait(2000);
  expect(lines[0]?.line.textContent).toContain('epoch 454');
  act(() => playground.session.pause());
  change(({ brokers }) => ({
    brokers: brokers.map((row) => ({ ...row, replicas: row.replicas.map((one) => ({ ...one, logEndOffset: 999 })) })),
  }));
  wait(2000);
  expect(lines[1]?.line.textContent).toContain('999');
});

test("does not call a real client's data loss expected, and focuses on its partition", async () => {
  const Focus = () => <output>{usePlayground(focusKey)}</output>;
  const { change } = await show(
    <>
      <InvariantsPill />
      <Focus />
    </>,
  );
  change(({ partitions }) => ({
    partitions: [...partitions, { ...partitions[0], key: 'sales-0', topic: 'sales' } as never],
    externals: [{ host: 'shop' } as never],
    lostRecordCount: 2,
    losses: [{ key: 'sales-0', fromOffset: 0, recordCount: 2, atUs: 0 }],
  }));
  expect(document.querySelector('.pill')?.textContent).toBe('Data loss');
  expect(document.querySelector('output')?.textContent).toBe('sales-0');
});

test('shows an expected data loss in the header and explains it in the checks', async () => {
  const { change } = await show(
    <>
      <InvariantsPill />
      <InvariantsFold />
    </>,
  );
  expect(document.querySelector('.pill')).toBeNull();
  expect(document.querySelector('.invariants')?.textContent).not.toContain('reload');
  change(() => ({ lostRecordCount: 18 }));
  expect(document.querySelector('.pill')?.textContent).toBe('Data loss (expected)');
  expect(document.querySelector('.invariants')?.textContent).toMatch(
    /acks=1.*unclean leader election.*power fails.*corrupt replica/,
  );
  expect(document.querySelector('.invariants')?.textContent).not.toContain('older');
  change(({ invariants }) => ({ invariants: invariants.map((row, i) => ({ ...row, holds: i > 0 })) }));
  expect(document.querySelector('.pill')?.textContent).toBe('1 check fails');
  expect(document.querySelector('.invariants')?.textContent).not.toContain('reload');
});

test('does not describe a loss from a legacy Kafka bug as expected', async () => {
  const { change } = await show(
    <>
      <InvariantsPill />
      <InvariantsFold />
    </>,
  );
  change(() => ({ lostRecordCount: 1, hasLostToOldBug: true }));
  expect(document.querySelector('.pill')?.textContent).toBe('Data loss (old bug)');
  expect(document.querySelector('.invariants .note')?.textContent).toMatch(/had guaranteed.*KIP-101.*bug/);
});

test('the screen reader text names no leader for an offline partition', async () => {
  const { change } = await show(<StageAnnouncer />);
  change(({ partitions }) => ({ partitions: partitions.map((row) => ({ ...row, leader: -1 })) }));
  wait(2000);
  expect(document.querySelector('[role=status] p')?.textContent).toMatch(/^orders-0 has no leader\./);
});

test('the screen reader text gives offsets, not record counts', async () => {
  const { change } = await show(<StageAnnouncer />);
  const water = (): string | null | undefined => document.querySelector('[role=status] p + p')?.textContent;
  wait(20_000);
  expect(water()).toBe('Records below offset 16 are committed; the log end offset is 20.');
  const ends = { logStartOffset: 100, highWatermark: 148, logEndOffset: 148 };
  change(({ brokers, nowUs }) => ({
    nowUs: nowUs + 1_000_000,
    brokers: brokers.map((row) => ({ ...row, replicas: row.replicas.map((one) => ({ ...one, ...ends })) })),
  }));
  wait(20_000);
  wait(20_000);
  expect(water()).toBe('All records are committed; the log end offset is 148.');
});

test('truncates a name again when a similar name appears', async () => {
  const name = 'payments-europe-settlement-writer';
  const { change } = await show(
    <svg>
      <text>
        <TruncatedName name={name} maxWidth={130} size={12} bold={false} />
      </text>
    </svg>,
  );
  const beside = (other: string): string | null | undefined => {
    change(({ producers, consumers }) => ({
      consumers: consumers.slice(0, 1),
      producers: producers.slice(0, 1).flatMap((row) => [name, other].map((one) => ({ ...row, name: one }))),
    }));
    return document.querySelector('text')?.firstChild?.textContent;
  };
  const alone = beside('audit');
  expect(beside('payments-europe-statistics-writer')).not.toBe(alone);
  expect(beside('audit')).toBe(alone);
});
