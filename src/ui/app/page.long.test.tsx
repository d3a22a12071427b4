// @vitest-environment dom
import { act } from 'react';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { startPlayground, type Playground } from '../../app/playground.ts';
import type { ScenarioChoice, Session } from '../../runtime/api/session.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import type { FixtureScene } from '../../testing/fixtures/fixture-view.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { showPanel, showTab } from '../../app/store/panels.ts';
import { inspect } from '../../app/store/selection.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { termsOf } from '../glossary/machine-terms.ts';
import { en } from '../i18n/en.ts';
import { mountPage } from './mount.tsx';
import { preloadChunks } from './lazy-chunks.ts';

interface Shown {
  readonly playground: Playground;
  readonly commands: Command[];
  /** The panel subscriptions in order. */
  readonly watched: (string | null)[];
  readonly opened: ScenarioChoice[];
}

let unmount: (() => void) | null = null;

await preloadChunks();

beforeEach(() => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => 1120 });
  Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => 712 });
});

afterEach(() => {
  act(() => unmount?.());
  unmount = null;
  document.body.innerHTML = '';
});

async function show(scene: FixtureScene, language: 'en' | 'ko' = 'en', own: Partial<Session> = {}): Promise<Shown> {
  const commands: Command[] = [];
  const inner = fixtureSession(scene, { nowMs: () => 0, everyFrame: () => () => undefined });
  const watched: (string | null)[] = [];
  const opened: ScenarioChoice[] = [];
  const session: Session = {
    ...inner,
    can: { ...inner.can, changeTiming: true },
    openScenario: (choice) => opened.push(choice),
    send: (command) => (commands.push(command), inner.send(command)),
    watchZnodes: (host) => (watched.push(host), inner.watchZnodes(host)),
    watchControllers: (watch) => (watched.push(watch === null ? null : 'controller'), inner.watchControllers(watch)),
    ...own,
  };
  const container = document.createElement('div');
  document.body.append(container);
  const playground = startPlayground(session, { language, theme: 'dark' });
  setUiState(playground.store, { level: 'cluster', isLevelChosen: true });
  // The user has watched the fixture's events happen.
  playground.store.setState({ arrivedUs: 0 });
  await act(async () => {
    unmount = mountPage(container, playground);
    await Promise.resolve();
  });
  return { playground, commands, watched, opened };
}

describe('a run with legacy behaviour', () => {
  test('shows a badge in the header and lists the switches', async () => {
    const { playground } = await show('failover');
    expect(document.querySelector('.pill.old')).toBeNull();
    const { view } = playground.store.getState();
    await act(async () => {
      playground.store.setState({
        view: { ...view, run: { ...view.run, features: { truncation: 'highWatermark', isrWriter: 'leader' } } },
      });
      await Promise.resolve();
    });
    await press(labelled(/Differences from Kafka 3.9: 2 rules differ/));
    const rules = Array.from(document.querySelectorAll('.old-rules li')).map((row) => row.textContent);
    expect(rules).toEqual([
      expect.stringMatching(/truncates its log.*KIP-101/),
      expect.stringMatching(/write the ISR directly to ZooKeeper.*KIP-497/),
    ]);
  });

  test('keeps legacy behaviour disabled when the timing changes', async () => {
    const { opened } = await show('failover');
    await press(labelled(/^Pace: /));
    await press([...document.querySelectorAll('[role=menuitemradio][aria-checked=false]')].at(-1) ?? document.body);
    expect(opened).toEqual([expect.objectContaining({ disableLegacyBehaviour: true })]);
  });
});

test.each([
  ['en', 10, 'You chose 10×, but this computer only reaches 6×'],
  ['ko', 10, '10×를 요청했지만 이 컴퓨터에서는 6×로 실행됩니다'],
  ['en', 'Auto', 'This computer cannot keep up, so the run plays slower'],
] as const)('says when the run plays slower than requested (%s, %s)', async (language, speed, hint) => {
  const { playground } = await show('failover', language);
  if (speed !== 'Auto') act(() => playground.session.setSpeed(speed));
  const tell = (reachedSpeed: number | null): Promise<void> =>
    act(async () =>
      playground.store.setState(({ status }) => ({
        status: status === null ? null : { ...status, speed: 10, reachedSpeed },
      })),
    );
  await tell(6);
  expect(document.querySelector('.slow-note')?.textContent).toBe(hint);
  await tell(null);
  expect(document.querySelector('.slow-note')).toBeNull();
});

test('a run that has paused at its memory limit says so, and offers a link', async () => {
  const { playground } = await show('failover');
  await act(async () => playground.store.setState({ phase: 'paused', pausedAtBytes: 2 ** 29 }));
  const banner = [...document.querySelectorAll('.banner')].find(({ textContent }) => textContent.includes('512 MiB'));
  const share = [...(banner?.querySelectorAll('button') ?? [])].find(
    ({ textContent }) => textContent === en.sharing.title,
  );
  await press(share ?? document.body);
  expect(playground.store.getState().uiState.dialog).toBe('share');
});

function labelled(label: RegExp): HTMLElement {
  const found = Array.from(document.querySelectorAll<HTMLElement>('[aria-label]')).find((element) =>
    label.test(element.getAttribute('aria-label') ?? ''),
  );
  if (found === undefined) throw new Error(`expected something labelled ${String(label)}`);
  return found;
}

async function press(element: Element, key?: string): Promise<void> {
  await act(async () => {
    element.dispatchEvent(
      key === undefined
        ? new MouseEvent('click', { bubbles: true })
        : new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
    );
    await Promise.resolve();
  });
}

/** Types a value into a field and submits its form. */
async function submit(field: HTMLElement, value: string): Promise<void> {
  await act(async () => {
    const kind = field instanceof HTMLTextAreaElement ? HTMLTextAreaElement : HTMLInputElement;
    Object.getOwnPropertyDescriptor(kind.prototype, 'value')?.set?.call(field, value);
    field.dispatchEvent(new Event('input', { bubbles: true }));
    await Promise.resolve();
  });
  await act(async () => {
    field.closest('form')?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
    await new Promise((resolve) => {
      setTimeout(resolve, 20);
    });
  });
}

function menuItem(text: string): HTMLElement {
  const found = Array.from(document.querySelectorAll<HTMLElement>('[role="menuitem"]')).find((item) =>
    item.textContent?.startsWith(text),
  );
  if (found === undefined) throw new Error(`expected the menu item ${text}`);
  return found;
}

function openMenuOf(brokerId: number): Promise<void> {
  return press(document.querySelector(`button[aria-haspopup][aria-label^="Broker ${brokerId}"]`) ?? document.body);
}

function inspectorButton(text: string): Element {
  return [...document.querySelectorAll('.side button')].find((one) => one.textContent === text) ?? document.body;
}

describe('the page', () => {
  test('names every broker, client and partition', async () => {
    await show('failover');
    for (const label of [/^Broker 1\b/, /^Broker 2\b/, /producer-1/, /consumer-1/, /^orders-1, /])
      expect(labelled(label), String(label)).toBeTruthy();
    expect(document.querySelector('[data-replica="orders-1 3"]')?.textContent).toMatch(/^orders-1, broker 3, leader/);
  });

  test("opens a broker's menu, issues a kill, and closes the menu with Escape", async () => {
    const { commands } = await show('failover');
    await openMenuOf(2);
    await press(menuItem('Kill'));
    expect(commands).toEqual([{ type: 'killProcess', machine: 'b2' }]);
    await openMenuOf(3);
    await press(menuItem('Kill'), 'Escape');
    expect(document.querySelector('[role="menu"]')).toBeNull();
  });

  test('keeps focus on the Inspector’s buttons and the failed checks when they are replaced', async () => {
    const { playground } = await show('failover');
    act(() => inspect(playground.store, { kind: 'machine', host: 'b2' }));
    const button = (text: string) =>
      Array.from(document.querySelectorAll<HTMLElement>('.actions button')).find((one) => one.textContent === text);
    button(en.menu.kill)?.focus();
    await act(() => playground.session.send({ type: 'pauseProcess', machine: 'b2' }));
    expect(button(en.menu.resume)).toBeDefined();
    expect(document.activeElement).toBe(button(en.menu.kill));
    await act(() => playground.session.send({ type: 'killProcess', machine: 'b2' }));
    expect(document.activeElement).toBe(button(en.files.open));

    const failing = (count: number): void =>
      act(() =>
        playground.store.setState(({ view }) => ({
          view: { ...view, invariants: view.invariants.map((row, i) => ({ ...row, holds: i >= count })) },
        })),
      );
    failing(1);
    labelled(/^1 check fails/).focus();
    failing(2);
    expect(document.activeElement).toBe(labelled(/^2 checks fail/));
  });

  test("updates the stage's screen reader text", async () => {
    const { playground } = await show('failover');
    const entry = (): string => labelled(/^Partition summary$/).textContent;
    expect(entry()).toContain('Down: 1.');
    await act(() => playground.session.send({ type: 'killProcess', machine: 'b3' }));
    await act(() => new Promise((resolve) => setTimeout(resolve)));
    expect(entry()).toContain('Down: 1, 3.');
  });

  test("explains a broker's terms in its menu for keyboard users", async () => {
    const { playground } = await show('failover');
    await openMenuOf(2);
    await press(menuItem('Terms'));
    const terms = termsOf(playground.store.getState().view, 'b2');
    expect(document.querySelectorAll('.menu-meanings > *')).toHaveLength(terms.length);
  });

  test('narrates a kill immediately after the page opens, even during playback', async () => {
    const { playground } = await show('failover', 'ko');
    await act(async () => playground.session.play());
    await act(async () => playground.session.send({ type: 'killProcess', machine: 'b3' }));
    expect(document.querySelector('.narrator-line')?.textContent).toMatch(/브로커 3.*강제 종료/);
  });

  test('cuts and restores a network link from the Inspector', async () => {
    const { playground, commands } = await show('failover');
    await act(async () => inspect(playground.store, { kind: 'link', a: 'b2', b: 'b3' }));
    for (const item of ['Cut the link', 'Restore the link']) {
      await press(labelled(/^Actions for the selection$/));
      await press(menuItem(item));
    }
    expect(commands.map((command) => command.type)).toEqual(['cutLink', 'healLink']);
  });

  test('shows a clicked partition in the open Inspector', async () => {
    const { playground } = await show('failover');
    await press(document.querySelector('.inspector-button') ?? document.body);
    await press(labelled(/^orders-2, /));
    expect(playground.store.getState().uiState.chosenPartition).toBe('orders-2');
    expect(document.querySelector('.side h2')?.textContent).toBe('Partition orders-2');
  });

  test('opens Files for the selected machine below the stage', async () => {
    const { playground } = await show('failover');
    await act(async () => inspect(playground.store, { kind: 'machine', host: 'b3' }));
    await press(inspectorButton('Files'));
    expect(document.querySelector<HTMLSelectElement>('.lower .files-head select')?.value).toBe('b3');
  });

  test('reassigns the selected partition from the Inspector', async () => {
    const { playground, commands } = await show('failover');
    await act(async () => inspect(playground.store, { kind: 'partition', key: 'orders-0' }));
    await press(inspectorButton(en.operator.reassign));
    const brokers = Array.from(document.querySelectorAll('dialog [role="checkbox"]'));
    expect(brokers.map((pick) => pick.getAttribute('aria-checked'))).toEqual(['true', 'true', 'true']);
    await press(brokers[0] ?? document.body);
    expect(document.querySelector('dialog .plan')?.textContent).toContain(
      'Broker 1 is removed once the others are in sync',
    );
    await act(async () => {
      document.querySelector('dialog form')?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
      await Promise.resolve();
    });
    expect(commands).toEqual([
      { type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: [2, 3] },
    ]);
  });

  test('elects a leader from the Inspector', async () => {
    const { playground, commands } = await show('failover');
    await act(async () => inspect(playground.store, { kind: 'partition', key: 'orders-0' }));
    await press(inspectorButton(en.operator.elect));
    await press(document.querySelector('dialog [role=radio]:last-child') ?? document.body);
    await act(
      async () =>
        void document
          .querySelector('dialog form')
          ?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true })),
    );
    expect(commands).toEqual([{ type: 'electLeaders', electionType: 'UNCLEAN', topic: 'orders', partition: 0 }]);
  });

  test('subscribes to znodes and the controller only while their panels are open, and marks a stale server', async () => {
    const { playground, watched } = await show('failover');
    expect(watched).toEqual([]);
    await act(async () => showPanel(playground.store, 'znodes', { kind: 'machine', host: 'zk2' }));
    expect(watched.at(-1)).toBe('zk2');
    expect(document.querySelector('.znode-about')?.textContent).toContain('The leader already has version 7');
    expect(document.querySelector('[role=treeitem].stale')?.textContent).toMatch(/^state\s*stale/);
    await act(async () => showPanel(playground.store, 'controller'));
    expect(watched.slice(-2)).toEqual([null, 'controller']);
    expect(document.querySelector('.controller-now')?.textContent).toContain('getChildren /brokers/ids');
    expect(labelled(/^NonExistentPartition: 0, NewPartition: 0, OnlinePartition: 6/)).toBeTruthy();
    await act(async () => showPanel(playground.store, 'lens'));
    expect(watched.at(-1)).toBeNull();
  });

  test("shows Kafka's error in the dialog when a topic is rejected", async () => {
    const { playground } = await show('failover');
    await act(async () => setUiState(playground.store, { dialog: 'createTopic' }));
    await act(async () => {
      const name = document.querySelector<HTMLInputElement>('dialog input');
      if (name === null) throw new Error('expected a name field');
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(name, 'clicks');
      name.dispatchEvent(new Event('input', { bubbles: true }));
    });
    await act(async () => {
      document.querySelector('dialog form')?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
      await Promise.resolve();
    });
    await act(async () => Promise.resolve());
    expect(document.querySelector('dialog [role="alert"]')?.textContent).toContain('INVALID_REPLICATION_FACTOR');
  });

  test('inspects a producer only while its Overview is open, and issues commands from its slider and send form', async () => {
    const { playground, commands } = await show('failover');
    expect(playground.store.getState().clients).toBeNull();
    await press(labelled(new RegExp(en.stage.menuOf('producer-1'))));
    await press(menuItem('Inspect'));
    expect(playground.store.getState().clients?.producer?.host).toBe('producer-1');
    await press(
      Array.from(document.querySelectorAll('.choice button')).find((one) => one.textContent === 'bursts') ??
        document.body,
    );
    expect(commands.at(-1)).toEqual({
      type: 'alterProducer',
      client: 'producer-1',
      workload: { arrivals: { type: 'bursty', burstRecords: 10 } },
    });
    await submit(document.querySelector<HTMLElement>('.own-lines textarea') ?? document.body, 'one\n\nthree\n');
    expect(commands.at(-1)).toEqual({
      type: 'alterProducer',
      client: 'producer-1',
      workload: { lines: ['one', '', 'three'] },
    });
    await submit(document.querySelector<HTMLElement>('.side .send-box input') ?? document.body, 'hello');
    expect(commands.at(-1)).toMatchObject({ type: 'produce', client: 'producer-1', key: null, value: 'hello' });
    expect(document.querySelector('.journey')?.textContent).toMatch(
      /send\(\) called on producer-1.*appended by the leader, Broker 2/,
    );
    await act(async () => showTab(playground.store, 'events'));
    expect(playground.store.getState().clients).toBeNull();
  });

  test("shows a config's value, source, default and description, and inline errors on edit", async () => {
    const { playground, commands } = await show('failover');
    await act(async () => {
      showPanel(playground.store, 'configs');
      await Promise.resolve();
    });
    const rowOf = (name: string): string =>
      Array.from(document.querySelectorAll('.config')).find((row) => row.querySelector('h4')?.textContent === name)
        ?.textContent ?? '';
    expect(rowOf('replica.lag.time.max.ms')).toMatch(
      /6000.*the ISR.*from the timing profile.*Kafka: 30000.*Read only at startup/,
    );
    expect(rowOf('log.retention.ms')).toMatch(/600000.*set for all brokers/);
    expect(rowOf('num.network.threads')).toBe('');
    await press(labelled(/^Change log\.retention\.ms$/));
    await submit(labelled(/^New value of log\.retention\.ms$/), 'soon');
    expect(commands.at(-1)).toEqual({ type: 'alterConfig', broker: 'default', set: { 'log.retention.ms': 'soon' } });
    expect(document.querySelector('.config [role=alert]')?.textContent).toBe(
      'InvalidRequestExceptionInvalid value soon for configuration log.retention.ms: Not a number of type LONG',
    );
    await submit(labelled(/^New value of log\.retention\.ms$/), '5000');
    expect(document.querySelector('.config-form')).toBeNull();
  });

  test('switches all text to the selected language', async () => {
    await show('failover', 'ko');
    expect(labelled(/^브로커 2/)).toBeTruthy();
    expect(document.querySelector('.narrator-line')?.textContent).toContain('브로커 2가 orders-0의 새 리더입니다');
    expect(document.documentElement.lang).toBe('ko');
  });

  test('shows the loading, failed and memory-only states', async () => {
    await show('loading');
    expect(document.querySelector('.overlay')?.textContent).toContain('Starting the cluster');
    act(() => unmount?.());
    await show('failed');
    expect(document.querySelector('.overlay [role="alert"], .overlay[role="alert"]')?.textContent).toContain(
      'the trace hash of b2 differs',
    );
    expect(document.querySelector('.overlay a')?.getAttribute('href')).toBe('#/1/fixture?t=24.3s');
    act(() => unmount?.());
    await show('memory');
    expect(document.querySelector('.banner')?.textContent).toContain('memory only');
  });

  test('never renders text from a run as HTML', async () => {
    const { playground } = await show('failover');
    await act(async () =>
      playground.store.setState((state) => ({
        view: { ...state.view, run: { ...state.view.run, title: { en: '<img src=x onerror=alert(1)>', ko: '' } } },
      })),
    );
    expect(document.querySelector('img')).toBeNull();
    expect(document.querySelector('.crumb')?.textContent).toContain('<img src=x');
  });
});

test('counts the branches on the timeline, and lists them on a click', async () => {
  const { store } = (await show('failover', 'en', { can: { seek: true, changeTiming: true, manageRun: true } }))
    .playground;
  const { time, view } = store.getState();
  const branch = (id: number) => ({
    id,
    parent: 0,
    forkUs: view.nowUs - id * 100_000,
    headUs: view.nowUs,
    name: `branch ${id}`,
    firstCommand: null,
  });
  act(() => store.setState({ time: { ...time, branches: [...time.branches, ...[1, 2, 3, 4, 5].map(branch)] } }));
  expect(document.querySelector('.branches')?.textContent).toBe('6');
  await press(document.querySelector('.branches') ?? document.body);
  expect(document.querySelectorAll('.branch-list li')).toHaveLength(6);
});

test('reports in Share that the time is too late for a link', async () => {
  const decoded = decodeLink('#/1/first-look');
  if (!decoded.ok) throw new Error(decoded.reason);
  const { store } = (
    await show('failover', 'ko', { requestRun: () => Promise.resolve({ ...decoded.run, momentUs: 7_200_000_001 }) })
  ).playground;
  await act(async () => {
    setUiState(store, { dialog: 'share' });
    await Promise.resolve();
  });
  expect(document.querySelector('dialog [role="alert"]')?.textContent).toContain('처음 두 시간까지만');
  expect(document.querySelector('.shared-text')).toBeNull();
});

test("handles a shortcut right after Escape, before the dialog's close event", async () => {
  const { store } = (await show('failover')).playground;
  await act(async () => setUiState(store, { dialog: 'recentRuns' }));
  const cancel = (selector: string): void =>
    act(() => void document.querySelector(selector)?.dispatchEvent(new Event('cancel', { bubbles: true })));
  // A file chooser inside the dialog fires this event.
  cancel('dialog form');
  expect(store.getState().uiState.dialog).toBe('recentRuns');
  const dialog = document.querySelector('dialog');
  // The test DOM would fire the close event synchronously.
  if (dialog !== null) dialog.close = () => dialog.removeAttribute('open');
  cancel('dialog');
  await press(document.body, 'f');
  expect(store.getState().uiState).toMatchObject({ dialog: null, view: 'flow' });
  expect(dialog?.open).toBe(false);
});
