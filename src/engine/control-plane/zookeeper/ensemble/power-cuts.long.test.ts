import { expect, test } from 'vitest';
import { drawAt, streamKey } from '../../../kernel/random.ts';
import {
  sendCall,
  command,
  leaders,
  newEnsemble,
  run,
  zkEvents,
  trees,
  znodes,
  type Ensemble,
} from './ensemble.test-support.ts';

const SEEDS = 40;
const WRITES = 30;

function acknowledged(ensemble: Ensemble): readonly string[] {
  return zkEvents(ensemble, 'c1').flatMap((one) =>
    one.type === 'zkAnswer'
      ? one.results.flatMap((result) => (result.ok && result.op === 'create' ? [result.path] : []))
      : [],
  );
}

/** Starts writes and cuts power to all servers within 0.1 ms of acknowledgment number `count`. */
function cutAtAcknowledgement(ensemble: Ensemble, count: number): readonly string[] {
  for (let i = 0; i < WRITES; i++)
    sendCall(ensemble, 'c1', `w${i}`, [
      { op: 'create', path: `/n${i}`, data: '', ephemeral: false, sequential: false },
    ]);
  for (let steps = 0; acknowledged(ensemble).length < count && steps < 20_000; steps++) run(ensemble, 0.0001);
  const known = acknowledged(ensemble);
  expect(known.length).toBeGreaterThanOrEqual(count);
  for (let id = 1; id <= ensemble.serverCount; id++)
    command(ensemble, `zk${id}`, { type: 'powerOff', exactDevice: null, torn: false });
  run(ensemble, 0.5);
  return known;
}

test.each([1, 3, 5])('any majority of %i servers recovers all acknowledged writes after a power loss', (size) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const key = streamKey({ seed, owner: 'power', purpose: 'zookeeper' });
    const ensemble = newEnsemble(size, 1, seed);
    run(ensemble, 3);
    const known = cutAtAcknowledgement(ensemble, 1 + (drawAt(key, 0) % (WRITES - 2)));
    // The other servers stay off, so data that only they had is lost.
    const first = drawAt(key, 1) % size;
    const back = Array.from({ length: Math.floor(size / 2) + 1 }, (_, i) => `zk${((first + i) % size) + 1}`);
    for (const host of back) command(ensemble, host, { type: 'start' });
    run(ensemble, 5);
    const [leader] = leaders(ensemble);
    expect(leader, `a leader among ${back.join(' ')}, seed ${seed}`).toBeDefined();
    const there = new Set(znodes(ensemble, leader ?? ''));
    expect(
      known.filter((path) => !there.has(path)),
      `lost, seed ${seed}`,
    ).toEqual([]);
    for (let id = 1; id <= size; id++) command(ensemble, `zk${id}`, { type: 'start' });
    run(ensemble, 8);
    expect(trees(ensemble).size, `one tree, seed ${seed}`).toBe(1);
  }
});
