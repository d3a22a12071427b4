import { expect, test, vi } from 'vitest';
import { PackedList } from '../../projection/packed-list.ts';
import type { Packet, TraceRecord } from '../../engine/machine/contract.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { BranchHistory } from '../history/branch-history.ts';
import { newClientsHistory, recordClientTrace } from '../../projection/clients/clients-history.ts';
import { valuesOf, type MetricsHistory } from '../../projection/metrics/history.ts';
import { SAMPLE_US } from '../../projection/metrics/recorder.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { RecordedRun } from '../history/recorded-run.ts';

const SECOND_US = 1_000_000;

/** Creates a recorded branch, plus an incrementally built client history for comparison. */
function recording(line: BranchHistory, from: RecordedRun | null, shownUs = 0, maxRecords?: number) {
  const { world } = line;
  const recorded = new RecordedRun(line, from, { shownUs, ...(maxRecords !== undefined && { maxRecords }) });
  const clients = newClientsHistory();
  const sink = {
    trace: (record: TraceRecord): void => {
      recorded.traced(record, world);
      recordClientTrace(clients, record);
    },
    packets: (packets: readonly Packet[]): void => {
      recorded.sent(world, packets);
    },
  };
  const runTo = (seconds: number): void => {
    while (world.nowUs < seconds * SECOND_US) {
      line.run(world.nowUs + SAMPLE_US, sink);
      recorded.sample(world);
      if (world.nowUs === 30 * SECOND_US) issueCommand(world, { type: 'killProcess', machine: 'b1' });
    }
  };
  return { line, recorded, clients, runTo };
}

function playedFor(seconds: number, openedAtSeconds: number) {
  const run = recording(new BranchHistory(newWorld(firstLook)), null, openedAtSeconds * SECOND_US);
  run.runTo(seconds);
  return run;
}

/** Rounds the samples, because sums that start at different times differ in their last digits. */
function rounded(history: MetricsHistory): unknown {
  const { first, timesUs, series } = history;
  return {
    first,
    timesUs,
    series: new Map(
      Array.from(series, ([name]) => [
        name,
        valuesOf(history, name, { from: 0, to: timesUs.length }).map((value) => value.toFixed(6)),
      ]),
    ),
  };
}

test('a run opened at 80 s has the same metrics as one watched from the start', () => {
  const watched = playedFor(90, 0).recorded.atHead().metrics.whole();
  expect(watched.timesUs).toHaveLength(180);
  expect(rounded(playedFor(90, 80).recorded.atHead().metrics.whole())).toEqual(rounded(watched));
});

test.each([40, 85])('a branch forked at %d s has the same metrics in both cases', (forkSeconds) => {
  const [watched, opened] = [0, 80].map((openedAt) => {
    const { line, recorded } = playedFor(90, openedAt);
    const branch = recording(line.fork(forkSeconds * SECOND_US), recorded);
    branch.runTo(forkSeconds + 5);
    return branch.recorded.atHead().metrics.whole();
  });
  expect(opened?.timesUs).toHaveLength(2 * (forkSeconds + 5));
  expect(opened && rounded(opened)).toEqual(watched && rounded(watched));
});

test('returns the complete client history on every request', () => {
  const { recorded, clients, runTo } = playedFor(25, 0);
  expect(recorded.atHead().clients()).toEqual(clients);
  runTo(35);
  expect(recorded.before(28 * SECOND_US).clients()).not.toEqual(clients);
  expect(recorded.atHead().clients()).toEqual(clients);
});

test('packing preserves records, metrics and client history, also in a branch', () => {
  const [loose, packed] = [playedFor(260, 0), playedFor(260, 0)];
  for (let i = 0; i < 50; i++) packed.recorded.pack();
  expect(
    Array.from(packed.recorded.atHead().metrics.whole().series.values(), (values) => values.looseCount).filter(
      (count) => count >= 480,
    ),
  ).toEqual([]);
  const [fromLoose, fromPacked] = [loose, packed].map(({ line, recorded }) => {
    const branch = recording(line.fork(100 * SECOND_US), recorded);
    branch.runTo(105);
    while (!branch.recorded.hasCaughtUp()) branch.recorded.catchUp();
    return [recorded, branch.recorded].map((one) => ({
      records: one.recordsBetween(20 * SECOND_US, 250 * SECOND_US),
      metrics: rounded(one.atHead().metrics.whole()),
      clients: one.before(90 * SECOND_US).clients(),
      clientsNow: one.atHead().clients(),
    }));
  });
  expect(fromPacked).toEqual(fromLoose);
});

test.each([60, 190])(
  'a branch forked at %d s checks its full history once, despite evicted and packed records',
  (forkSeconds) => {
    const [whole, thinned] = [undefined, 1200].map((maxRecords) => {
      const run = recording(new BranchHistory(newWorld(firstLook)), null, 0, maxRecords);
      for (let seconds = 10; seconds <= 200; seconds += 10) {
        run.runTo(seconds);
        run.recorded.pack();
      }
      const branch = recording(run.line.fork(forkSeconds * SECOND_US), run.recorded);
      // The loss is detected only if the checker saw the acknowledgments before the fork.
      for (const machine of ['b2', 'b3']) issueCommand(branch.line.world, { type: 'powerOff', machine });
      branch.runTo(forkSeconds + 1);
      for (const machine of ['b2', 'b3']) issueCommand(branch.line.world, { type: 'start', machine });
      branch.runTo(forkSeconds + 60);
      while (!branch.recorded.hasCaughtUp()) branch.recorded.catchUp();
      return {
        hasBeginning: run.recorded.recordsBetween(0, 70 * SECOND_US).length > 0,
        losses: branch.recorded.losses(),
        violations: branch.recorded.atHead().violations,
      };
    });
    expect(whole?.losses).not.toEqual([]);
    expect(thinned).toEqual({ ...whole, hasBeginning: false });
  },
);

test('a long replay packs its records, although the page never polls', () => {
  const pack = vi.spyOn(PackedList.prototype, 'pack');
  const run = recording(new BranchHistory(newWorld(firstLook)), null, 0, 4000);
  run.runTo(200);
  expect(pack).toHaveReturnedWith(true);
  expect(run.recorded.atHead().clients()).toEqual(run.clients);
  pack.mockRestore();
});
