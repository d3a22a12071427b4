import 'fake-indexeddb/auto';
import { expect, test, vi } from 'vitest';
import type * as Timing from '../../engine/world/timing-profile.ts';
import { opened, RELOAD, stubBrowserStorage } from '../../runtime/run-worker/open-run.test-support.ts';
import term from './f7a3ddf0/term.json';
import { changedCells, parseCsv } from './score-tables.ts';
import { argumentsOf, cli, LINKS, pathOf, read, RELEASES, runOf, SCENARIOS } from './releases.ts';
import { restoreReleasedDatabases } from './released-storage.test-support.ts';
import { readScenarioText } from '../../runtime/cues/read-scenario.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { scenarioOfRun } from '../../scenario/links/exported-scenario.ts';
import { traceHash as hashOfWorld } from '../../engine/world/world.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';

/** What a release left must also open in a later engine, whose version and timing constants differ. */

vi.mock('../../runtime/run-worker/spawn-workers.ts');
vi.mock('../../runtime/run-worker/history-port.ts');
vi.mock('../../scenario/engine-version.ts', () => ({ ENGINE_VERSION: 1000 }));
vi.mock('../../engine/world/timing-profile.ts', async (importOriginal) => {
  const original = await importOriginal<typeof Timing>();
  const timingProfile: typeof Timing.timingProfile = (name) => {
    const profile = original.timingProfile(name);
    return { ...profile, machine: { ...profile.machine, processStartUs: profile.machine.processStartUs + 3_000_000 } };
  };
  return { ...original, timingProfile };
});
stubBrowserStorage();

test.each(RELEASES)(
  'the stored run of %s opens with all its commands and branches, and with a notice',
  async (release) => {
    const { expect: expected } = JSON.parse(read(`${release}/storage.json`)) as {
      expect: { commands: string[]; branch: string; futures: number; runs?: string[] };
    };
    await restoreReleasedDatabases(release);
    const run = await opened(RELOAD, () => false);
    expect(await run.workersReady()).toMatchObject({ status: { storage: 'indexeddb', storageReason: 'other-engine' } });
    expect(run.notifications[0]).toMatchObject({ skipped: [] });
    const commands = JSON.stringify((await run.shared())?.commands);
    for (const word of expected.commands) expect(commands).toContain(word);

    const names = (await run.recentRuns()).flatMap(({ name, run: { intro, scenario } }) => [
      name,
      intro?.title,
      scenario.title.en,
    ]);
    expect(names).toEqual(expect.arrayContaining(expected.runs ?? []));

    const message = await run.heard(({ type }) => type === 'branches');
    if (message.type !== 'branches') throw new Error('expected the branches');
    const { branches, openBranch } = message.status;
    expect(branches).toHaveLength(expected.futures);
    expect(branches.map(({ name }) => name)).toContain(expected.branch);
    run.page.post({ type: 'openBranch', id: branches.find(({ id }) => id !== openBranch)?.id ?? -1 });
    expect(await run.heard(({ type }) => type === 'travelled')).toMatchObject({ arrived: true });
    expect(run.notifications.filter(({ type }) => type === 'failed')).toEqual([]);
  },
);

test.each(LINKS)('the link $name of $release replays to another hash', ({ link, shows }) => {
  const { violations, traceHash } = replay(runOf(link));
  expect(violations).toEqual([]);
  expect(traceHash).not.toBe(shows.traceHash);
});

test.each(SCENARIOS.map(({ path }) => path).filter((path) => path.endsWith('.json')))('%s plays to its end', (name) => {
  const parsed = readScenarioText(read(name));
  if (!parsed.ok) throw new Error(parsed.reason);
  expect(playScenario(parsed.value).violations).toEqual([]);
});

test.each([
  ['recordings/engine-41.jsonl', 41],
  ['9c408ad2/recording.jsonl', 43],
  ['cb820da6/recording.jsonl', 55],
])('%s opens with a notice, and its different hash is no failure', async (name, version) => {
  const { status, output } = await cli('run', pathOf(name));
  expect(output).toContain(`made by engine version ${version}, and this is version 1000`);
  expect(status).toBe(0);
});

test.each(term.tables)('highwater $line changes no mark to another number', async ({ line, rows }) => {
  const { output } = await cli(...argumentsOf('f7a3ddf0', line));
  expect(changedCells(parseCsv(output), rows, { isSameEngine: false })).toEqual([]);
});

test('a siteReload whose flush numbers do not fit plays as a plain power cut', () => {
  const playWith = (flushSequences: Record<string, number>) => {
    const poweredOff: string[] = [];
    const player = newPlayer(
      { ...firstLook, commands: [{ atMs: 30_000, command: { type: 'siteReload', flushSequences } }] },
      { onTrace: ({ event, host }) => event.type === 'PoweredOff' && poweredOff.push(host) },
    );
    playUntil(player, 60_000);
    return { poweredOff, hash: hashOfWorld(player.world) };
  };
  const unfitting = playWith({ b1: 100_000, b2: 100_000, zk1: 100_000 });
  expect(unfitting.poweredOff).toEqual(expect.arrayContaining(['b1', 'b2', 'b3', 'zk1']));
  expect(unfitting).toEqual(playWith({}));
});

function replay(run: SharedRun) {
  return playScenario({ ...scenarioOfRun(run), claims: [], untilMs: run.momentUs / 1000 });
}
