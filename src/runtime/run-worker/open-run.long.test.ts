import 'fake-indexeddb/auto';
import { expect, test, vi } from 'vitest';
import { hashOf, newPlayer, playUntil } from '../in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { smallMachines, smallProducer } from '../../scenario/format/small-machines.ts';
import { reopenDevice } from '../storage/disk-writer.ts';
import { stubBrowserStorage, opened, linkWith, RELOAD, MOMENT_US, killOf, given } from './open-run.test-support.ts';

vi.mock('./spawn-workers.ts');
vi.mock('./history-port.ts');
vi.mock('../storage/disk-writer.ts', { spy: true });
stubBrowserStorage();

test('resumes at the opening time if reloaded before any disk is written', async () => {
  await opened(linkWith());
  const again = await opened(RELOAD, () => false);
  expect(await again.workersReady()).toMatchObject({ status: { storage: 'indexeddb', storageReason: null } });
  expect(await again.shared()).toMatchObject({ momentUs: MOMENT_US });
});

test('keeps the state of a machine whose disk was not written before a reload', async () => {
  const first = await opened(linkWith(), (host) => host !== 'b1');
  await vi.waitUntil(() => first.booted.includes('b1'), 20_000);
  const again = await opened(RELOAD, () => false);
  expect(await again.workersReady()).toMatchObject({ status: { storage: 'indexeddb', storageReason: null } });
  const untilUs = MOMENT_US + 5_000_000;
  again.page.post({ type: 'runTo', atUs: untilUs });
  while (((await again.shared())?.momentUs ?? untilUs) < untilUs) await again.frames(1);
  const player = newPlayer(firstLook, { seed: 1 });
  playUntil(player, untilUs / 1000);
  expect(await again.shared()).toMatchObject({ momentUs: untilUs, traceHash: hashOf(player) });
});

test('resumes at the paused time if the run was paused before its machines booted', async () => {
  const first = await opened(linkWith());
  await first.frames(11);
  first.page.post({ type: 'pause' });
  first.letBoot();
  await first.workersReady();
  expect(await (await opened(RELOAD, () => false)).shared()).toMatchObject({ momentUs: MOMENT_US });
});

test('issues queued commands in memory if storage fails during boot', async () => {
  const run = await opened(linkWith());
  await run.frames(3);
  const own = killOf('b2', MOMENT_US);
  run.page.post({ type: 'command', request: 1, command: own.command, pastUs: null });
  await run.frames(1);
  run.letBoot('full');
  expect(await run.workersReady()).toMatchObject({ status: { storage: 'memory', storageReason: 'full' } });
  expect(await run.shared()).toMatchObject({ commands: [own] });
});

test('includes a queued scripted command in a link made during boot', async () => {
  const scripted = killOf('b1', MOMENT_US + 1);
  const run = await opened(linkWith(scripted));
  await run.frames(3);
  expect(await run.shared({ atUs: 5_000_000, hash: '' })).toMatchObject({ commands: [scripted] });
});

test('undoes the queued command, not the previous one', async () => {
  const earlier = killOf('b1', 5_000_000);
  const run = await opened(linkWith(earlier));
  await run.frames(3);
  run.page.post({ type: 'command', request: 1, command: { type: 'killProcess', machine: 'b2' }, pastUs: null });
  run.page.post({ type: 'undo' });
  await run.frames(1);
  run.letBoot();
  await run.heard(({ type }) => type === 'travelled');
  expect(await run.shared()).toMatchObject({ momentUs: MOMENT_US, commands: [earlier] });
});

test('does not report reduced speed while machines boot', async () => {
  const run = await opened(linkWith(killOf('b1', MOMENT_US + 150_000)));
  await run.frames(20);
  expect(
    run.notifications.filter((message) => message.type === 'status' && message.status.reachedSpeed !== null),
  ).toEqual([]);
});

test('resumes a paused run with the same time, commands and trace hash, and stays paused', async () => {
  const first = await opened(linkWith(killOf('b1', 30_000_000)), () => false);
  await first.workersReady();
  await first.frames(5);
  first.page.post({ type: 'pause' });
  const before = await first.shared();
  await first.recentRuns();
  const again = await opened(RELOAD, () => false);
  expect(again.notifications[0]).toMatchObject({ type: 'opened', status: { playing: false }, viewedUs: null });
  expect(before?.momentUs).toBeGreaterThan(MOMENT_US);
  expect(await again.shared()).toEqual(before);
});

test('resumes a playing run playing, unless it is reopened from the recent runs', async () => {
  await opened(linkWith());
  expect((await opened(RELOAD)).notifications[0]).toMatchObject({ status: { playing: true } });
  expect((await opened({ kind: 'resume', otherwise: given, startsPaused: true })).notifications[0]).toMatchObject({
    status: { playing: false },
  });
});

test('reports the past time that was displayed before a reload', async () => {
  const first = await opened(linkWith());
  first.page.post({ type: 'hold' });
  first.page.post({ type: 'viewed', atUs: 25_000_000 });
  await first.recentRuns();
  expect((await opened(RELOAD)).notifications[0]).toMatchObject({ status: { playing: false }, viewedUs: 25_000_000 });
});

test('boots every machine from its stored disk after a power cut of the whole cluster', async () => {
  const run = await opened(linkWith(), () => false);
  await run.workersReady();
  const hosts = run.booted.toSorted();
  run.page.post({ type: 'command', request: 1, command: { type: 'siteReload', flushSequences: {} }, pastUs: null });
  await run.heard(({ type }) => type === 'commandDone');
  while (run.bootedFromDisk.length < hosts.length && !run.notifications.some(({ type }) => type === 'failed'))
    await run.frames(1);
  expect(run.bootedFromDisk.toSorted()).toEqual(hosts);
});

test('the machines of a run with hardware need no Workers, and boot from their stored disks after a power cut', async () => {
  const cluster = smallMachines({ assignment: [[1, 2, 3]], producer: smallProducer(20) });
  const scenario = {
    ...firstLook,
    cluster,
    commands: [
      { atMs: 12_000, command: { type: 'powerOff', machine: 'b1' } },
      { atMs: 13_000, command: { type: 'start', machine: 'b1' } },
    ],
  } as const;
  vi.mocked(reopenDevice).mockClear();
  const run = await opened({ kind: 'given', ...given, scenario, script: 'played', momentUs: 10_000_000 }, () => false);
  await run.workersReady();
  const untilUs = 18_000_000;
  run.page.post({ type: 'runTo', atUs: untilUs });
  while (((await run.shared())?.momentUs ?? untilUs) < untilUs) await run.frames(1);
  const player = newPlayer(scenario, { seed: 1 });
  playUntil(player, untilUs / 1000);
  expect(await run.shared()).toMatchObject({ momentUs: untilUs, traceHash: hashOf(player) });
  expect(run.booted).toEqual([]);
  expect(vi.mocked(reopenDevice).mock.calls).toEqual([[expect.stringContaining('b1')]]);
  expect(await run.workersReady()).toMatchObject({ status: { storage: 'indexeddb' } });
});

test('pauses exactly at a caption that asks for it, and continues on Play', async () => {
  const captions = [{ atMs: MOMENT_US / 1000 + 150, text: { en: 'Look.', ko: '보세요.' }, pauses: true }];
  const run = await opened({ kind: 'given', ...given, scenario: { ...firstLook, captions } }, () => false);
  await run.workersReady();
  while (!run.notifications.some((message) => message.type === 'status' && !message.status.playing))
    await run.frames(1);
  expect(await run.shared()).toMatchObject({ momentUs: MOMENT_US + 150_000 });
  run.page.post({ type: 'play' });
  await run.frames(3);
  expect((await run.shared())?.momentUs).toBeGreaterThan(MOMENT_US + 150_000);
});
