import { expect, test } from 'vitest';
import { requestPendingExplanation } from '../../app/request-explanation.ts';
import type { Session } from '../../runtime/api/session.ts';
import { INITIAL_TIME_STATUS } from '../../runtime/api/time.ts';
import { setUiState, createPlaygroundStore, DEFAULT_FLOW } from '../../app/store/playground-store.ts';
import { killTheLeader } from '../built-in/kill-the-leader.ts';
import { encodeLink, decodeLink } from './link.ts';
import { writeUiState } from './readable-ui-state.ts';
import { toSharedUiState, applySharedUiState } from '../../app/sharing/shared-ui-state.ts';
import { omitScriptedCommands, requestCurrentRun, withIntro, fromBeginning } from '../../app/sharing/current-run.ts';
import type { SharedRun } from './shared-run.ts';

test("restores the sender's UI state and language", () => {
  const sender = createPlaygroundStore({ language: 'ko', theme: 'dark' });
  setUiState(sender, {
    chosenPartition: 'orders-1',
    selected: { kind: 'machine', host: 'b2' },
    inspector: 'logs',
    isLevelChosen: true,
    flowOf: { kind: 'group', group: 'billing' },
    view: 'flow',
    files: { host: 'b2', path: 'orders-1', from: 61, dropped: null },
  });
  const recipient = createPlaygroundStore({ language: 'en', theme: 'light' });
  applySharedUiState(recipient, toSharedUiState(sender.getState()));
  const { uiState: look, preferences } = recipient.getState();
  expect(look).toEqual(sender.getState().uiState);
  // The theme is the recipient's own preference.
  expect(preferences).toEqual({ language: 'ko', theme: 'light' });
});

test.each(['quorum', 'topic:orders', 'quorum:all', 'partition'])(
  'a machine named %s stays a machine in a link',
  (host) => {
    const look = { selected: { kind: 'machine', host } } as const;
    const decoded = decodeLink(`#/1/first-look?${writeUiState(look)?.join('&')}`);
    expect(decoded).toMatchObject({ ok: true, run: { look } });
  },
);

test('omits dropped files and default settings, leaving only the language and the level', () => {
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  setUiState(store, {
    files: { host: 'b1', path: null, from: 0, dropped: { name: 'x.log', bytes: new Uint8Array(3) } },
  });
  expect(toSharedUiState(store.getState())).toEqual({ language: 'en', stage: 'replicas' });
});

test('carries a question and asks it again once the run is open', async () => {
  const sender = createPlaygroundStore({ language: 'en', theme: 'dark' });
  const question = { kind: 'replica', key: 'orders-0', brokerId: 3 } as const;
  sender.setState({ why: { question, isAnswered: true, answer: null } });
  const recipient = createPlaygroundStore({ language: 'en', theme: 'dark' });
  applySharedUiState(recipient, toSharedUiState(sender.getState()));
  const asked: unknown[] = [];
  requestPendingExplanation(recipient, { requestExplanation: (one) => (asked.push(one), Promise.resolve(null)) });
  await Promise.resolve();
  expect(asked).toEqual([question]);
  expect(recipient.getState().why).toEqual({ question, isAnswered: true, answer: null });
});

test('omits unchanged scripted commands from the link', () => {
  const script = killTheLeader.commands.map(({ atMs, command }) => ({ atUs: atMs * 1000, command }));
  const run: SharedRun = {
    scenario: killTheLeader,
    seed: 2,
    script: 'replaced',
    commands: script,
    momentUs: 30_000_000,
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: {},
  };
  expect(encodeLink(omitScriptedCommands(run))).toEqual({ ok: true, link: '#/1/kill-the-leader?seed=2&t=30s' });
  const changed = { ...run, commands: script.slice(1) };
  expect(omitScriptedCommands(changed)).toBe(changed);
});

test('omits the branch when sharing a time before its fork', async () => {
  const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
  const branch = { id: 1, parent: 0, forkUs: 30_000_000, headUs: 40_000_000, name: 'what if', firstCommand: null };
  store.setState({
    time: { ...INITIAL_TIME_STATUS, openBranch: 1, branches: [...INITIAL_TIME_STATUS.branches, branch] },
  });
  const shared = {
    scenario: killTheLeader,
    seed: 2,
    script: 'played',
    commands: [],
    engineVersion: null,
    traceHash: null,
    branch: null,
    look: {},
  } as const;
  const branchAt = async (momentUs: number): Promise<SharedRun['branch']> => {
    const session = { requestRun: () => Promise.resolve({ ...shared, momentUs }) } as unknown as Session;
    return (await requestCurrentRun({ session, store })).branch;
  };
  expect(await branchAt(10_000_000)).toBeNull();
  expect(await branchAt(35_000_000)).toMatchObject({ forkUs: 30_000_000 });
});

const SHARED: SharedRun = {
  scenario: killTheLeader,
  seed: 2,
  script: 'played',
  commands: [{ atUs: 30_000_000, command: { type: 'start', machine: 'b1' } }],
  momentUs: 40_000_000,
  engineVersion: 40,
  traceHash: '0123456789abcdef',
  branch: { name: 'what if', forkUs: 30_000_000 },
  look: { language: 'ko', why: { kind: 'event', id: 70 } },
};

test.each([
  ['readable', 'Watch & learn: 100% #1\n리더'],
  ['compressed', '리더를 지켜보세요. '.repeat(60).trim()],
])('a %s link carries its title and note', (form, note) => {
  const run = withIntro(SHARED, { title: ' Week 3 ', note });
  const encoded = encodeLink(run);
  if (!encoded.ok) throw new Error(encoded.reason);
  expect(encoded.link.includes('/~')).toBe(form === 'compressed');
  expect(decodeLink(encoded.link)).toEqual({ ok: true, run: { ...SHARED, intro: { title: 'Week 3', note } } });
  expect(withIntro(run, { title: '', note: ' ' })).toEqual(SHARED);
});

test('rejects a link whose title is too long', () => {
  expect(decodeLink(`#/1/first-look?title=${'a'.repeat(101)}`)).toEqual({
    ok: false,
    position: 21,
    reason: 'a title has at most 100 characters',
  });
});

test('a link from the beginning keeps the commands, and nothing that describes a later time', () => {
  expect(encodeLink(fromBeginning(SHARED))).toEqual({
    ok: true,
    link: '#/1/kill-the-leader?seed=2&do=30s:start(b1)&lang=ko&t=22s&v=40',
  });
});

const FILTERED = { ...DEFAULT_FLOW, hidden: ['b3'], without: [], zoom: 2 };

test.each([
  ['Partitions', { level: 'partitions', chosenGroup: 'billing' }],
  ['Controllers', { level: 'controllers' }],
  ['a filtered flow', { view: 'flow', flow: FILTERED }],
] as const)('a link from the beginning opens %s', (_, shown) => {
  const sender = createPlaygroundStore({ language: 'en', theme: 'dark' });
  setUiState(sender, shown);
  const encoded = encodeLink(fromBeginning({ ...SHARED, look: toSharedUiState(sender.getState()) }));
  const decoded = encoded.ok ? decodeLink(encoded.link) : encoded;
  if (!decoded.ok) throw new Error(decoded.reason);
  const recipient = createPlaygroundStore({ language: 'en', theme: 'dark' });
  applySharedUiState(recipient, decoded.run.look);
  expect(recipient.getState().uiState).toMatchObject(shown);
});

test.each([
  [{ stage: 'replicas', quorum: true }, 'controllers'],
  [{ stage: 'disk', quorum: true }, 'disk'],
  [{ stage: 'cluster', quorum: false }, 'cluster'],
] as const)('an earlier release’s link with the look %j opens %s', (look, level) => {
  const encoded = encodeLink({ ...SHARED, look });
  const decoded = encoded.ok ? decodeLink(encoded.link) : encoded;
  if (!decoded.ok) throw new Error(decoded.reason);
  const recipient = createPlaygroundStore({ language: 'en', theme: 'dark' });
  applySharedUiState(recipient, decoded.run.look);
  expect(recipient.getState().uiState.level).toBe(level);
});
