import { expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../../runtime/in-process/player.ts';
import { oneDiskOfTwo } from '../../../scenario/built-in/one-disk-of-two.ts';
import { fixtureView } from '../../../testing/fixtures/fixture-view.ts';
import { projectView } from '../../../projection/cluster/project.ts';
import type { BrokerView, DiskView } from '../../../projection/view.ts';
import { en } from '../../i18n/en.ts';
import { ko } from '../../i18n/ko.ts';
import { diskFaultOf } from '../../../app/store/disk-fault.ts';

/** Returns the disk status on a broker's card: the chip and the line above the bar. */
function diskStatus(broker: BrokerView | undefined, { stage }: typeof en | typeof ko = en): string | null {
  const fault = broker === undefined ? null : diskFaultOf(broker);
  return fault === null ? null : `${stage.diskFault.word(fault)}: ${stage.diskFault.meaning(fault)}`;
}

test('describes a full, broken or slow disk and its effect on the replicas', () => {
  const [, running] = fixtureView('failover', 0).brokers;
  if (running === undefined) throw new Error('a second broker expected');
  const count = running.replicas.length;
  const after = (faults: DiskView['faults'], process: BrokerView['process'] = 'running'): BrokerView => ({
    ...running,
    process,
    disk: { ...running.disk, faults },
  });
  const sound = { freeBytes: null, failedDirs: [], slowFactor: 1 };
  expect(diskStatus(running)).toBeNull();
  expect(diskStatus(after(sound))).toBeNull();
  expect(diskStatus(after({ ...sound, freeBytes: 0 }))).toBe('disk full: the next write stops the broker');
  expect(diskStatus(after({ ...sound, freeBytes: 0 }, 'stopped'))).toBe(`disk full: all ${count} replicas are down`);
  expect(diskStatus(after({ ...sound, failedDirs: [''], slowFactor: 20 }))).toBe(
    'disk broken: the next write stops the broker',
  );
  expect(diskStatus(after({ ...sound, slowFactor: 20 }))).toBe('disk 20× slower: flushes take longer');
  expect(diskStatus(after({ ...sound, freeBytes: 0 }), ko)).toBe('디스크 가득 참: 다음 쓰기에서 브로커가 멈춤');
});

test('reports only the replicas of a failed log dir as down, even after repair, until the broker restarts', () => {
  const player = newPlayer(oneDiskOfTwo);
  const diskStatusAt = (atMs: number): string | null => {
    playUntil(player, atMs);
    return diskStatus(
      projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] }).brokers[0],
    );
  };
  expect(diskStatusAt(25_900)).toBeNull();
  expect(diskStatusAt(35_000)).toBe('/data-2 broken: 2 of 4 replicas are down');
  expect(diskStatusAt(52_000)).toBe('/data-2 offline: 2 of 5 replicas are down');
  expect(diskStatusAt(80_000)).toBeNull();
});
