// @vitest-environment dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { type Command, COMMANDS } from '../../engine/world/command.ts';
import { fixtureFiles } from '../../testing/fixtures/fixture-files.ts';
import { exerciseRun } from '../../testing/exercise-run.ts';
import { fixtureControllers } from '../../testing/fixtures/fixture-znodes.ts';
import { showClient, showFiles, showPanel, showView } from '../../app/store/panels.ts';
import { setUiState, type UiState, type PlaygroundState } from '../../app/store/playground-store.ts';
import type { View } from '../../projection/view.ts';
import { createFrameLoop } from '../context/frame-loop.ts';
import { preloadChunks } from '../app/lazy-chunks.ts';
import { StringsProvider, PageContext } from '../context/playground-context.tsx';
import { PREPARED_FLOW } from '../../testing/fixtures/fixture-flow.ts';
import { clientsEn } from '../i18n/clients-en.ts';
import { configsEn } from '../i18n/configs-en.ts';
import { controllerEn } from '../i18n/controller-en.ts';
import { loadStrings } from '../i18n/dictionary.ts';
import { en } from '../i18n/en.ts';
import { znodesEn } from '../i18n/znodes-en.ts';
import { ClientsPanel } from '../panels/clients/ClientsPanel.tsx';
import { paletteActions } from './actions.ts';
import { findActions } from './find-actions.ts';
import { openFixture, pressAKey, typeInto, renderPage } from './palette.test-support.ts';

/** These tests check that the palette can perform, or navigate to, everything that the page can do to the cluster. */

/** The commands that only the terminal, a scenario or the gateway issues. Any other command must have an action. */
const NOT_ON_THE_PAGE: readonly Command['type'][] = [
  'addApplication',
  'addRaftVoter',
  'alterShareGroupOffsets',
  'deleteShareGroupOffsets',
  'removeRaftVoter',
  'seek',
  'unregisterBroker',
  'updateFeatures',
];

/** The page shows what the queries of Kafka's tools would return. */
const QUERY = /^(?:describe|list)/;

const GROUPS = [{ groupId: 'billing', protocol: 'classic', offsets: [] }] as unknown as View['groups'];
const PRODUCER: Partial<UiState> = { inspector: 'overview', selected: { kind: 'machine', host: 'producer-1' } };

/** For each command that needs a value, the search text and the UI state that it leads to. */
const COMMANDS_WITH_INPUT: { readonly [Type in Command['type']]?: readonly [wanted: string, look: Partial<UiState>] } =
  {
    addProducer: ['add a producer…', { dialog: 'addProducer' }],
    addConsumer: ['add a consumer…', { dialog: 'addConsumer' }],
    createTopic: ['add a topic', { dialog: 'createTopic' }],
    createPartitions: ['add several partitions', { dialog: 'addPartitions' }],
    deleteTopic: ['delete the topic', { dialog: 'deleteTopic' }],
    deleteRecords: ['delete records', { dialog: 'deleteRecords' }],
    alterPartitionReassignments: [en.operator.reassign, { dialog: 'reassign' }],
    electLeaders: [en.operator.elect, { dialog: 'electLeader' }],
    resetOffsets: ['reset offsets', { dialog: 'resetOffsets' }],
    alterClientQuotas: ['quota', { dialog: 'quota' }],
    corruptPage: ['corrupt a page', { dialog: 'corruptPage' }],
    fetchRecords: ['fetch an offset', { level: 'disk' }],
    alterConfig: ['change a config orders', { inspector: 'configs', selected: { kind: 'topic', topic: 'orders' } }],
    alterProducer: ['producer-1 linger', { level: 'producer', chosenProducer: 'producer-1' }],
    produce: [`producer-1 ${en.stage.messages.sendBox}`, PRODUCER],
    sendOffsetsToTransaction: ['send offsets', PRODUCER],
    alterConsumer: ['billing failures', { inspector: 'overview', selected: { kind: 'group', group: 'billing' } }],
  };

test('every command of the engine has an action, or is known to have none', () => {
  const sent: Command[] = [];
  // The fixture answers no command, so the queue would wait for ever.
  const playground = { ...openFixture(sent), enqueue: (issue: () => void) => issue() };
  const zones = [{ rack: 'a', hosts: ['b1'], isOff: false, isIsolated: false, latencyUs: 0 }];
  const { applications } = exerciseRun('code-exit-early').view();
  const view = { ...playground.store.getState().view, zones, applications, groups: GROUPS };
  playground.store.setState({ view });
  const leavesPage = [en.files.download, en.header.help];
  for (const action of paletteActions(playground, en).filter(({ text }) => !leavesPage.includes(text))) {
    playground.store.setState({ view });
    action.press();
  }
  playground.store.setState({ view: { ...view, network: { brokers: [], clients: [] } } });
  paletteActions(playground, en)
    .find(({ text }) => text === en.stage.partitions.reconnect)
    ?.press();
  pressAKey();
  const types = Object.entries(COMMANDS).flatMap(([type, { target }]) =>
    target === 'external' || QUERY.test(type) ? [] : [type],
  );
  const unreached = types.filter((type) => !(type in COMMANDS_WITH_INPUT) && !sent.some((one) => one.type === type));
  expect(unreached.toSorted()).toEqual(NOT_ON_THE_PAGE.toSorted());
});

test.each(Object.entries(COMMANDS_WITH_INPUT))('the palette opens the form for %s', (_, [wanted, uiState]) => {
  const playground = openFixture();
  playground.store.setState(({ view }) => ({
    view: { ...view, groups: GROUPS },
  }));
  findActions(paletteActions(playground, en), [], wanted)[0]?.press();
  pressAKey();
  expect(playground.store.getState().uiState).toMatchObject(uiState);
});

test.each([
  ['READY', [clientsEn.begin]],
  ['IN_TRANSACTION', [clientsEn.commit, clientsEn.abort, `${clientsEn.sendOffsets}…`]],
  ['ABORTABLE_ERROR', [clientsEn.abort]],
  ['COMMITTING_TRANSACTION', []],
  ['FATAL_ERROR', []],
  [null, []],
] as const)('the palette offers the valid calls for a transaction in state %s', (transactionState, texts) => {
  const playground = openFixture();
  playground.store.setState(({ view }) => ({
    view: { ...view, producers: view.producers.map((row) => ({ ...row, transactionState })) },
  }));
  const offered = paletteActions(playground, en).filter(
    ({ about, hint }) => about === 'producer-1' && hint === clientsEn.transaction,
  );
  expect(offered.map(({ text }) => text)).toEqual(texts);
});

test.each(['producer-1', 'consumer-1'])(
  'the palette focuses each control in the Clients panel for %s',
  async (host) => {
    Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
    await loadStrings('en');
    const playground = openFixture();
    showClient(playground.store, host);
    const frames = createFrameLoop({ nowUs: () => 0, playing: () => false, request: () => 0, cancel: () => undefined });
    const root = createRoot(document.body.appendChild(document.createElement('div')));
    await act(async () =>
      root.render(
        <PageContext value={{ playground, frames, memoryOnlySinceUs: null }}>
          <StringsProvider>
            <ClientsPanel
              client={host === 'producer-1' ? { kind: 'producer', host } : { kind: 'group', group: 'billing' }}
            />
          </StringsProvider>
        </PageContext>,
      ),
    );
    const unreached = new Set(document.querySelectorAll('input[type=range], .choice, form'));
    expect(unreached.size).toBeGreaterThanOrEqual(8);
    const subjects = [host.startsWith('producer') ? host : 'Group billing', 'Clients'];
    for (const action of paletteActions(playground, en).filter(
      ({ about, text }) => subjects.includes(about) && text.endsWith('…'),
    )) {
      // The palette unmounts when its action runs.
      const palette = document.body.appendChild(document.createElement('div'));
      await act(async () => {
        action.press();
        palette.remove();
        await new Promise((resolve) => setTimeout(resolve));
      });
      for (const control of unreached) if (control.contains(document.activeElement)) unreached.delete(control);
      pressAKey();
    }
    expect([...unreached].map((control) => control.parentElement?.textContent)).toEqual([]);
    act(() => root.unmount());
  },
);

await Promise.all([preloadChunks(), import('./PaletteDialog.tsx')]);

describe('view actions', () => {
  test('opens the Inspector, and offers to close it only while it is open', async () => {
    const { store, offered, byPalette } = await renderPage();
    expect(await offered('close the inspector')).toEqual([]);
    await byPalette('inspector');
    expect(store.getState().uiState.inspector).toBe('overview');
    await byPalette('close the inspector');
    expect(store.getState().uiState.inspector).toBeNull();
  });

  test('opens the editor for a lesson as JSON', async () => {
    const { store, byPalette } = await renderPage();
    await byPalette('write a lesson as json');
    expect(store.getState().uiState.dialog).toBe('writeLesson');
  });

  test('focuses the legend of the flow', async () => {
    const { store, settle, byPalette } = await renderPage();
    await settle(() => showView(store, 'flow'));
    await byPalette('legend');
    expect(document.activeElement?.matches('.flow-legend')).toBe(true);
  });

  test('zooms the flow while it is shown', async () => {
    const { store, settle, offered, byPalette } = await renderPage();
    expect(await offered('fit zoom')).toEqual([]);
    await settle(() => showView(store, 'flow'));
    for (const [wanted, zoom] of [
      ['zoom in', 2],
      ['zoom in', 4],
      ['zoom out', 2],
      ['fit', 1],
    ] as const) {
      await byPalette(wanted);
      expect(store.getState().uiState.flow.zoom).toBe(zoom);
    }
  });

  test('shows earlier events while there are any', async () => {
    const { store, settle, offered, byPalette } = await renderPage();
    const events = Array.from(
      { length: 62 },
      (_, id) => ({ id, atUs: id, host: 'b1', event: { type: 'ProcessKilled' } }) as const,
    );
    await settle(() => (store.setState(({ view }) => ({ view: { ...view, events } })), showPanel(store, 'events')));
    await byPalette('show earlier', en.narrator.earlier(2));
    expect(document.querySelectorAll('.events li')).toHaveLength(62);
    expect(await offered('events show earlier')).toEqual([]);
  });

  test('scrolls the flow back, returns to now and expands collapsed time', async () => {
    const { store, settle, offered, byPalette } = await renderPage();
    const ranges = [
      { fromUs: 0, toUs: 4e6, folded: [] },
      { fromUs: 4e6, toUs: 9e6, folded: null },
    ];
    await settle(() => showView(store, 'flow'));
    await settle(() => store.setState({ flow: { ...PREPARED_FLOW, ranges } }));
    expect(await offered(`flow ${en.flow.toNow}`)).toEqual([]);
    await byPalette('flow earlier');
    expect(document.querySelector('.flow-held')).not.toBeNull();
    await byPalette(`flow ${en.flow.toNow}`);
    expect(document.querySelector('.flow-held')).toBeNull();
    await byPalette('flow unfold all');
    expect(store.getState().uiState.flow.unfolded).toEqual([2e6]);
  });

  test.each([
    ['znodes', 'znodes', '.znode-tree'],
    ['metrics', 'metrics', '.metric-group'],
    ['log directory', 'files', '.file-tree'],
    ['meaning', 'files', '.meaning'],
  ] as const)('collapses and expands all rows of the %s', async (wanted, panel, rows) => {
    const { store, settle, offered, byPalette } = await renderPage();
    const states = () =>
      new Set(
        [...document.querySelectorAll(`${rows} [aria-expanded]`)].map((row) => row.getAttribute('aria-expanded')),
      );
    expect(await offered(`${wanted} unfold all`)).toEqual([]);
    await settle(() => (panel === 'files' ? showFiles(store, 'b2') : showPanel(store, panel)));
    for (const [way, isOpen] of [
      ['fold', false],
      ['unfold', true],
      ['collapse', false],
      ['expand', true],
    ] as const) {
      await byPalette(`${wanted} ${way} all`);
      expect(states()).toEqual(new Set([String(isOpen)]));
    }
  });

  test.each([
    ['events', 'events filter', 2],
    ['flow', 'flow filter', 1],
    ['metrics', 'metrics filter', 1],
  ] as const)('focuses each filter of the %s', async (panel, wanted, count) => {
    const { store, settle, offered, byPalette } = await renderPage();
    const reached: (Element | null)[] = [];
    for (const label of (await offered(wanted)).map((text) => /[A-Z][^A-Z]*…/.exec(text)?.[0])) {
      await settle(() => setUiState(store, { inspector: null }));
      await byPalette(`${wanted} ${label}`);
      reached.push(document.activeElement?.closest('[data-control]') ?? null);
    }
    const filters = [
      ...document.querySelectorAll(
        `${panel === 'flow' ? '.flow-bar' : '.tab-panel'} :is(select, [type=search], summary, [role=radiogroup])`,
      ),
    ];
    const names = (all: (Element | null)[]) =>
      new Set(all.map((one) => one?.closest('[data-control]')?.getAttribute('data-control')));
    const named = filters.filter((one) => one.closest('[data-control]') !== null);
    expect(named).toHaveLength(count);
    expect(names(reached)).toEqual(names(named));
  });

  test.each([
    ['invariants', '.fold [aria-expanded=true]'],
    ['configs not simulated', '.configs [aria-expanded]'],
  ])('“%s” focuses its control', async (wanted, control) => {
    await (await renderPage()).byPalette(wanted);
    expect(document.activeElement?.matches(control)).toBe(true);
  });

  test.each<[string, object]>([
    ['zoom in on time', { flow: { zoom: 2 } }],
    ['znodes zk3', { inspector: 'overview', selected: { kind: 'machine', host: 'zk3' } }],
    ['close files', { files: null }],
  ])('“%s” takes effect immediately', (wanted, uiState) => {
    const playground = openFixture();
    showFiles(playground.store, 'b2');
    findActions(paletteActions(playground, en), [], wanted)[0]?.press();
    expect(playground.store.getState().uiState).toMatchObject(uiState);
  });
});

declare const happyDOM: { setViewport(size: { readonly width: number; readonly height: number }): void };

/** The viewport is both narrow and short, because happy-dom requires every query in a list to match. */
async function phonePage(): ReturnType<typeof renderPage> {
  happyDOM.setViewport({ width: 375, height: 553 });
  onTestFinished(() => happyDOM.setViewport({ width: 1440, height: 900 }));
  const page = await renderPage();
  expect(document.querySelector('.app.phone')).not.toBeNull();
  return page;
}

function comparing(state: PlaygroundState): Partial<PlaygroundState> {
  return {
    compared: { view: state.view, differences: [], hosts: new Set() },
    time: { ...state.time, comparedWith: 1 },
  };
}

function focusedControl(): string | null | undefined {
  return document.activeElement?.closest('[data-control]')?.getAttribute('data-control');
}

describe('conditional actions', () => {
  const segment = { host: 'b2', path: 'orders-0/00000000000000000000.log', from: 0, dropped: null };

  test('on a phone, switches to the compared branch and back', async () => {
    const { store, settle, offered, byPalette } = await phonePage();
    expect(await offered(en.time.seeOther)).toEqual([]);
    await settle(() => store.setState(comparing));
    await byPalette(en.time.seeOther);
    expect(document.querySelector('.other-future.seen')).not.toBeNull();
    expect(await offered(en.time.seeOther)).toEqual([]);
    await byPalette(en.time.seeThis);
    expect(document.querySelector('.other-future:not(.seen)')).not.toBeNull();
  });

  test('offers no switch when both branches are visible', async () => {
    const { store, settle, offered } = await renderPage();
    await settle(() => store.setState(comparing));
    expect(document.querySelector('.other-future')).not.toBeNull();
    expect(await offered(en.time.seeOther)).toEqual([]);
  });

  test('closes an explanation only while one is open', async () => {
    const { playground, store, settle, offered, byPalette } = await renderPage();
    await settle(() => playground.requestExplanation({ kind: 'controller' }));
    await byPalette(en.why.close);
    expect(store.getState().why).toBeNull();
    expect(await offered(en.why.close)).toEqual([]);
  });

  test('focuses the controller selector only while there are two controllers', async () => {
    const { store, settle, offered, byPalette } = await renderPage();
    const wanted = `${controllerEn.pick}…`;
    expect((await offered(wanted)).join()).not.toContain(wanted);
    await settle(() =>
      store.setState(({ view }) => ({
        view: { ...view, brokers: view.brokers.map((row) => ({ ...row, isController: row.host !== 'b1' })) },
      })),
    );
    await byPalette(wanted, wanted);
    const controllers = fixtureControllers(null).flatMap((one) => [
      one,
      { ...one, host: 'b3', brokerId: 3, isElected: false },
    ]);
    await settle(() => store.setState({ controllers }));
    expect([focusedControl(), document.activeElement?.textContent]).toEqual([controllerEn.pick, en.stage.broker(2)]);
  });

  test('toggles raw znode data only if it differs from the formatted form', async () => {
    const { store, settle, offered, byPalette } = await renderPage();
    const data = (): string | undefined => document.querySelector('.znode-data')?.textContent;
    expect(await offered(znodesEn.rawOrFormatted)).toEqual([]);
    await settle(() => showPanel(store, 'znodes'));
    await byPalette(znodesEn.rawOrFormatted);
    expect(data()).toContain('"leader":2,');
    await byPalette(znodesEn.rawOrFormatted);
    expect(data()).toContain('"leader": 2,\n');
    for (const path of ['/brokers', '/not-there']) {
      await settle(() => setUiState(store, { znodePath: path }));
      expect(await offered(znodesEn.rawOrFormatted)).toEqual([]);
    }
  });

  test('reaches the button for the unsupported configs even during a search, which hides it', async () => {
    const { store, settle, byPalette } = await renderPage();
    await settle(() => showPanel(store, 'configs'));
    await settle(() => typeInto('.configs [type=search]', 'log'));
    await byPalette(configsEn.idleOnes);
    expect(focusedControl()).toBe(configsEn.idleOnes);
  });

  test.each([
    [null, null, {}],
    [null, 200, { Later: 200, Newest: Number.MAX_SAFE_INTEGER }],
    [0, 200, { Earlier: 0, Later: 200, Newest: Number.MAX_SAFE_INTEGER }],
    [0, null, { Earlier: 0 }],
  ])('offers only the parts of a file that exist: previous %s, next %s', (previous, next, expected) => {
    const playground = openFixture();
    const { store } = playground;
    const files = fixtureFiles(segment);
    setUiState(store, { files: { ...segment, from: 100 } });
    store.setState({
      files: { ...files, chosen: files.chosen === null ? null : { ...files.chosen, previous, next } },
    });
    const ways = paletteActions(playground, en).filter(({ text }) =>
      [en.files.earlier, en.files.later, en.files.newest].includes(text),
    );
    expect(
      Object.fromEntries(ways.map((way) => (way.press(), [way.text, store.getState().uiState.files?.from]))),
    ).toEqual(expected);
  });

  test('on a phone, focuses the hex and decoded switch only for a non-empty file', async () => {
    const { store, settle, offered, byPalette } = await phonePage();
    await settle(() => setUiState(store, { files: segment }));
    await byPalette(en.files.sides);
    expect(focusedControl()).toBe(en.files.sides);
    for (const path of ['cleaner-offset-checkpoint', 'gone.log']) {
      await settle(() => setUiState(store, { files: { ...segment, path } }));
      expect(await offered(en.files.sides)).toEqual([]);
    }
  });

  test('does not offer that switch when both views are side by side', async () => {
    const { store, settle, offered } = await renderPage();
    await settle(() => setUiState(store, { files: segment }));
    expect(document.querySelector('.file-sheets')).not.toBeNull();
    expect(await offered(en.files.sides)).toEqual([]);
  });

  test.each([
    ['desk', renderPage],
    ['phone', phonePage],
  ])('on a %s, focuses the button that opens a file', async (_, page) => {
    const { store, settle, byPalette } = await page();
    await settle(() => showFiles(store, 'b2'));
    await byPalette(en.files.openFile);
    expect(focusedControl()).toBe(en.files.openFile);
  });
});
