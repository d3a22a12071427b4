import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { runCli } from '../../cli/cli.ts';
import type * as Timing from '../../engine/world/timing-profile.ts';
import { opened, RELOAD, stubBrowserStorage } from '../../runtime/run-worker/open-run.test-support.ts';
import released from './c74dcc64/links.json' with { type: 'json' };
import scenarios from './c74dcc64/scenarios.json' with { type: 'json' };
import { restoreReleasedDatabases } from './released-storage.test-support.ts';
import { parseScenarioText } from '../../scenario/format/parse-scenario.ts';
import { playScenario } from '../../runtime/in-process/play-scenario.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { decodeLessonLink } from '../../lessons/lesson-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { lessonRun } from '../../lessons/play-lesson.test-support.ts';
import { scenarioOfRun } from '../../scenario/links/exported-scenario.ts';

/** What release c74dcc64 left must also open in a later engine, whose version and timing constants differ. */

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

const read = (name: string): string => readFileSync(new URL(`./c74dcc64/${name}`, import.meta.url), 'utf8');

test('the stored run opens with all its commands and branches, and with a notice', async () => {
  const { expect: expected } = JSON.parse(read('storage.json')) as {
    expect: { commands: string[]; branch: string; futures: number };
  };
  await restoreReleasedDatabases();
  const run = await opened(RELOAD, () => false);
  expect(await run.workersReady()).toMatchObject({ status: { storage: 'indexeddb', storageReason: 'other-engine' } });
  expect(run.notifications[0]).toMatchObject({ skipped: [] });
  const commands = JSON.stringify((await run.shared())?.commands);
  for (const word of expected.commands) expect(commands).toContain(word);

  const message = await run.heard(({ type }) => type === 'branches');
  if (message.type !== 'branches') throw new Error('expected the branches');
  const { branches, openBranch } = message.status;
  expect(branches).toHaveLength(expected.futures);
  expect(branches.map(({ name }) => name)).toContain(expected.branch);
  run.page.post({ type: 'openBranch', id: branches.find(({ id }) => id !== openBranch)?.id ?? -1 });
  expect(await run.heard(({ type }) => type === 'travelled')).toMatchObject({ arrived: true });
  expect(run.notifications.filter(({ type }) => type === 'failed')).toEqual([]);
});

test.each(released.links)('the link $name replays to another hash', ({ link, shows }) => {
  const { violations, traceHash } = replay(runOf(link));
  expect(violations).toEqual([]);
  expect(traceHash).not.toBe(shows.traceHash);
});

test.each(Object.keys(scenarios))('%s plays to its end', (name) => {
  const parsed = parseScenarioText(read(name));
  if (!parsed.ok) throw new Error(parsed.reason);
  expect(playScenario(parsed.value).violations).toEqual([]);
});

test('a recording opens with a notice, and its different hash is no failure', async () => {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const path = fileURLToPath(new URL('./recordings/engine-41.jsonl', import.meta.url));
  expect(await runCli(['run', path], { out: print, err: print })).toBe(0);
  expect(lines.join('\n')).toContain('made by engine version 41, and this is version 1000');
});

test('a siteReload whose flush numbers do not fit plays as a plain power cut', () => {
  const hashWith = (flushSequences: Record<string, number>): string =>
    playScenario({
      ...firstLook,
      claims: [],
      commands: [{ atMs: 30_000, command: { type: 'siteReload', flushSequences } }],
    }).traceHash;
  expect(hashWith({ b1: 100_000, b2: 100_000, zk1: 100_000 })).toBe(hashWith({}));
});

function runOf(link: string): SharedRun {
  const decoded = link.startsWith('#/1/lesson/') ? decodeLessonLink(link) : decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.reason);
  return 'run' in decoded ? decoded.run : lessonRun(decoded.lesson, decoded.seed);
}

function replay(run: SharedRun) {
  return playScenario({ ...scenarioOfRun(run), claims: [], untilMs: run.momentUs / 1000 });
}
