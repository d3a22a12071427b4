// @vitest-environment dom
// @vitest-environment-options { "settings": { "enableIframePageLoading": true, "navigation": { "disableChildFrameNavigation": true } } }
import { act } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import type { Searcher } from '../../app/break-it/search-pool.ts';
import { preloadChunks } from '../app/lazy-chunks.ts';
import { type ClusterSettings, newClusterScenario, DEFAULT_SETTINGS } from '../../scenario/built-in/new-cluster.ts';
import type { Scenario } from '../../engine/world/scenario.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import type { Session } from '../../runtime/api/session.ts';
import { runOfScenario } from '../../app/break-it/break-it.ts';
import { mountPage } from '../app/mount.tsx';
import { type Playground, startPlayground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { violationIn } from '../../simulation/counterexample.ts';
import { applicationScenario } from '../../testing/application-run.ts';

const workers = vi.hoisted(() => ({ running: 0, lastSeed: 0 }));

// The Workers' service runs in this thread, with a task boundary in place of each message. A schedule after
// `lastSeed` never finishes, which holds the search at a known point.
vi.mock('../../app/break-it/search-pool.ts', async () => {
  const { searchService } = await import('../../app/break-it/search-service.ts');
  const spawn = (): Searcher => {
    const service = searchService();
    let isRunning = true;
    workers.running++;
    return {
      call: (method, argument) =>
        new Promise((resolve) => {
          if (method === 'trySchedule' && Number(argument) > workers.lastSeed) return;
          setTimeout(() => (isRunning ? resolve(service[method](argument as never) as never) : undefined));
        }),
      terminate: () => {
        if (isRunning) workers.running--;
        isRunning = false;
      },
    };
  };
  return { spawnSearchers: () => [spawn(), spawn()] };
});

await preloadChunks();
Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });

let unmount = (): void => undefined;

afterEach(() => {
  act(() => unmount());
  document.body.innerHTML = '';
});

const MARKUP = '<img src=x>';
const cluster = (change: Partial<ClusterSettings>): Scenario =>
  newClusterScenario(
    { ...DEFAULT_SETTINGS, partitions: 1, zookeeperServers: 1, ...change },
    { title: MARKUP, note: '' },
  );
const text = (): string => document.querySelector('.break-it')?.textContent ?? '';

async function until(expected: RegExp): Promise<void> {
  while (!expected.test(text())) {
    if (text().includes('Search finished')) throw new Error(`expected ${expected.source} in: ${text()}`);
    await settle(() => undefined);
  }
}

async function settle(work: () => void): Promise<void> {
  await act(async () => {
    work();
    await new Promise((resolve) => {
      setTimeout(resolve);
    });
  });
}

async function press(name: string): Promise<void> {
  const controls = document.querySelectorAll<HTMLElement>('button, label');
  const control = Array.from(controls).findLast((one) => (one.getAttribute('aria-label') ?? one.textContent) === name);
  if (control === undefined) throw new Error(`expected a control named ${name}`);
  await settle(() => control.click());
}

/** Opens the view on a page whose run is the given scenario, or on a served cluster. */
async function openOn(
  scenario: Scenario | 'served',
): Promise<{ readonly opened: SharedRun[]; readonly playground: Playground }> {
  const inner = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  workers.lastSeed = 2;
  const opened: SharedRun[] = [];
  const session: Session =
    scenario === 'served'
      ? { ...inner, can: { ...inner.can, manageRun: false } }
      : {
          ...inner,
          requestRun: () => Promise.resolve(opened.at(-1) ?? runOfScenario(scenario)),
          openRun: (run) => void opened.push(run),
        };
  const container = document.body.appendChild(document.createElement('div'));
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  await settle(() => {
    unmount = mountPage(container, playground);
  });
  await press('Try to break it');
  return { opened, playground };
}

test('finds the acks=1 loss, plays it, and searches again with the suggested fix', async () => {
  const { opened } = await openOn(cluster({ acks: '1' }));
  expect(text()).toContain(`${MARKUP} · 3 brokers`);
  expect(document.querySelector('img')).toBeNull();
  workers.lastSeed = Infinity;
  await press('Start search');
  await until(/Search finished/);
  expect(workers.running).toBe(0);
  expect(text()).toMatch(
    /Allowed by these settings.*an acknowledged record.*min ISR 2, acks=1.*acks=1→changes toacks=all.*is lost/,
  );

  await press('Play');
  expect(opened.map(({ scenario }) => violationIn(scenario)?.guarantee)).toEqual(['no-loss']);
  await press('Try to break it');
  workers.lastSeed = 10;
  await press('Retry with this fix');
  await until(/10 of 2,000/);
  expect(text()).not.toContain('start the search');
  await press('Cancel');
  expect(workers.running).toBe(0);
  expect(text()).toMatch(/The guarantee held in 10 schedules.*min ISR \d, acks=all.*This is not a proof/);
  await press('Open this cluster');
  expect(opened.at(-1)?.scenario.cluster).toMatchObject({
    consumers: [{}],
    producers: [{ config: { configs: { acks: 'all' } } }],
  });
});

test('in a lesson, Play embeds the counterexample and keeps the lesson', async () => {
  const { opened, playground } = await openOn(cluster({ acks: '1' }));
  workers.lastSeed = Infinity;
  await press('Start search');
  await until(/Counterexample found/);
  await settle(() => setUiState(playground.store, { lesson: 'payments-topic' }));
  await press('Play');
  expect(opened).toEqual([]);
  expect(document.querySelector('iframe')?.getAttribute('src')).toMatch(/\?embed=minimal.*#\/1\//);
  await press('Back to the result');
  expect(text()).toContain('Counterexample found');
});

test('the heading asks about the chosen guarantee', async () => {
  await openOn(cluster({}));
  await press('Records stay in order');
  expect(text()).toContain('Can these settings reorder records?');
});

test('closing the view stops the search', async () => {
  await openOn(cluster({}));
  await press('Start search');
  expect(workers.running).toBe(2);
  await settle(() => window.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' })));
  expect([workers.running, text()]).toEqual([0, '']);
});

test('explains why a search cannot start', async () => {
  const scenario = cluster({});
  await openOn({ ...scenario, cluster: { ...scenario.cluster, topics: [], producers: [], consumers: [] } });
  await press('Start search');
  await until(/This cluster has no topic to write to\./);
  expect(document.querySelector('.break-progress [role="status"]')?.textContent).toBe('The search could not run');
  for (const fault of ['Kill and restart brokers', 'Cut network links', 'Pause brokers']) await press(fault);
  expect(text()).toContain('Choose at least one fault.');
  expect(document.querySelector<HTMLButtonElement>('.break-progress button')?.disabled).toBe(true);
});

test('searches a copy of a served cluster and says so', async () => {
  await openOn('served');
  expect(text()).toContain('simulated copy of the served cluster');
  await press('Start search');
  await until(/2 of 2,000|Counterexample found/);
  expect(text()).not.toContain('could not run');
  expect(text()).toMatch(/Topics searched: (audit, orders, payments)\..*\(acks=all\) for: \1\./);
});

test('offers client faults for a processing guarantee, and shows how a consumer repeats a record', async () => {
  await openOn(applicationScenario());
  expect(text()).not.toContain('consumers and processors');
  await press('Records are processed exactly once');
  for (const fault of ['Kill and restart brokers', 'Cut network links', 'Pause brokers']) await press(fault);
  workers.lastSeed = Infinity;
  await press('Start search');
  await until(/Search finished/);
  expect(text()).toMatch(
    /process a record twice.*No consumer config gives.*processes offset (\d+)\..*processes offset \1 again.*\1×2.*Groups searched: billing/,
  );
});
