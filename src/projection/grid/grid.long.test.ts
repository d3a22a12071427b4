import { expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { PartitionImage } from '../../engine/metadata/cluster-image.ts';
import { createPrng, pick, type Prng } from '../../simulation/prng.ts';
import { bootedRun } from '../../testing/learners/clusters.ts';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { Oracle } from '../../testing/learners/oracle.ts';
import { firstSeeds } from '../../testing/sweep/seeds.ts';
import { conditionOf } from '../diagnosis/condition.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { share } from '../share.ts';
import { EMPTY_VIEW, type View } from '../view.ts';
import { gridRowOf } from './grid-row.ts';
import { gridTopicsOf, leaderCountOf } from './grid-topics.ts';
import type { CellState, GridRow } from './grid-view.ts';
import { moveOf } from './move-replica.ts';
import { rowLinksOf } from './row-links.ts';

const TOPICS = ['orders', 'payments'];
const BROKERS = [1, 2, 3, 4];

function randomCommand(prng: Prng, view: View): Command {
  const [id, other] = [pick(prng, BROKERS), pick(prng, BROKERS)];
  const [machine, to] = [`b${id}`, `b${other}`];
  const row = pick(
    prng,
    view.partitions.filter(({ topic }) => TOPICS.includes(topic)),
  );
  const move = moveOf(view, row, pick(prng, row.replicas), id);
  const election = {
    type: 'electLeaders',
    electionType: 'PREFERRED',
    topic: row.topic,
    partition: row.partition,
  } as const;
  return pick<Command>(prng, [
    ...(['killProcess', 'stopProcess', 'pauseProcess', 'resumeProcess', 'start', 'start'] as const).map((type) => ({
      type,
      machine,
    })),
    { type: 'cutLink', from: machine, to },
    { type: 'healLink', from: machine, to },
    election,
    ...Array.from({ length: 3 }, () => (typeof move === 'string' ? election : move)),
  ]);
}

/** Returns the states that the engine's own facts allow for an assigned replica. */
function allowedStates(oracle: Oracle, partition: PartitionImage, id: number): readonly CellState[] {
  const { key, leader, adding, removing, elr = [], replicas } = partition;
  const isr = oracle.workingLeader(key) === null ? partition.isr : oracle.leaderIsr(key);
  const role = oracle.replica(key, id)?.role.kind;
  if (oracle.workingLeader(key) === id) return ['leader'];
  if (oracle.status(id) !== 'running') return [leader === id ? 'downLeader' : 'down'];
  if (leader === id) return ['elected', 'downLeader'];
  if (role === 'leader' && !isr.includes(id)) return ['stale', 'down'];
  // A process that runs may still be starting, which the oracle does not report.
  const others: readonly CellState[] = role === 'leader' ? ['down', 'stale'] : ['down'];
  if (removing.includes(id)) return ['leaving', ...others];
  if (isr.includes(id)) return ['inSync', ...(replicas[0] === id ? ['preferred' as const] : []), ...others];
  return [adding.includes(id) ? 'adding' : elr.includes(id) ? 'eligible' : 'behind', ...others];
}

function checkRow(oracle: Oracle, partition: PartitionImage, { cells, status }: GridRow): void {
  const { key, replicas } = partition;
  const logs = oracle.logs(key);
  expect(cells.slice(0, replicas.length).map(({ brokerId }) => brokerId)).toEqual(replicas);
  for (const { brokerId, state, absence, behindCount } of cells) {
    const place = `${key} on broker ${brokerId} at ${oracle.world.nowUs}`;
    const removed = oracle.replica(key, brokerId) === undefined ? ['deleted'] : ['leaving', 'stale'];
    expect(replicas.includes(brokerId) ? allowedStates(oracle, partition, brokerId) : removed, place).toContain(state);
    expect(absence === 'down', place).toBe(oracle.isDown(brokerId));
    if (state !== 'behind' && state !== 'adding') continue;
    const stored = logs.highWatermark - behindCount;
    expect(logs.isCommitted(brokerId, stored), place).toBe(false);
    expect(stored === 0 || logs.isCommitted(brokerId, stored - 1), place).toBe(true);
  }
  expect(['unavailable', 'changingLeader'].includes(status.kind), key).toBe(oracle.workingLeader(key) === null);
  if (status.kind === 'rejectsWrites') expect(oracle.acceptsWrites(key), key).toBe(false);
  if (status.kind === 'healthy')
    expect([oracle.stalledFollowers(key), replicas.filter((id) => !oracle.leaderIsr(key).includes(id))], key).toEqual([
      [],
      [],
    ]);
}

test.each(firstSeeds({ ci: 4, sweep: 40 }))(
  'rows, cells and links agree with the engine in random run %i',
  async (seed) => {
    const prng = createPrng(seed, 'grid');
    const session = new LearnerSession(bootedRun('spread', seed % 2 === 1 ? 'kraft' : 'zookeeper').shown);
    const seen = new Set<CellState>();
    let view = EMPTY_VIEW;
    for (let step = 0; step < 120; step++) {
      if (step % 8 === 0) await session.api.send(randomCommand(prng, session.shown.project()));
      session.advance(1 + prng.below(900));
      // The page's views share their unchanged parts, so a diagnosis of an earlier view can be reused.
      view = share(view, session.shown.project());
      const oracle = new Oracle(session.shown.world(), session.shown.recorded.recordsBetween(0, session.nowUs));
      const rows = oracle.userPartitions().map((partition) => {
        const row = gridRowOf(partition, view);
        checkRow(oracle, partition, row);
        expect(diagnose(partition, conditionOf(view))).toEqual(diagnose(partition, view));
        for (const { state } of row.cells) seen.add(state);
        for (const { host, server } of rowLinksOf(partition, view).filter(({ isLive }) => isLive))
          expect([oracle.isCut(host, server), oracle.status(server)], `${host} ${server}`).toEqual([false, 'running']);
        return row;
      });
      const topics = gridTopicsOf(view.run, TOPICS, view.partitions);
      const crowns = rows.flatMap(({ cells }) =>
        cells.filter(({ state }) => state === 'leader' || state === 'downLeader'),
      );
      for (const id of BROKERS)
        expect(leaderCountOf(view, topics, id)).toBe(crowns.filter(({ brokerId }) => brokerId === id).length);
    }
    expect(seen.size).toBeGreaterThan(3);
  },
);
