import { beforeEach, expect, test, vi } from 'vitest';
import type { CheckerState, Invariant } from '../engine/invariants/invariant.ts';
import { lowestMinIsr, mayElectUnclean } from '../engine/invariants/requested-configs.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { engineBugIn } from './counterexample.ts';
import { producerSpec, scenarioWith, topicSpec } from './search.test-support.ts';

const probe = vi.hoisted(() => ({ failsAtMs: Infinity, checkerState: null as CheckerState | null }));

// This invariant exposes the checker's state, and fails from a chosen time on.
vi.mock('../engine/invariants/written-once.ts', () => ({
  writtenOnce: (): Invariant => ({
    id: 'written-once',
    events: ['RecordsAcknowledged'],
    onTrace({ id }, checkerState) {
      probe.checkerState = checkerState;
      if (id.atUs >= probe.failsAtMs * 1000)
        checkerState.violations.push({ invariant: 'written-once', at: id, detail: 'planted' });
    },
  }),
}));

beforeEach(() => {
  Object.assign(probe, { failsAtMs: Infinity, checkerState: null });
});

const TIMES = { openMs: 30_000, untilMs: 31_000 };
const SAFE = { 'min.insync.replicas': '2', 'unclean.leader.election.enable': 'false' };
const LOOSE = { 'min.insync.replicas': '1', 'unclean.leader.election.enable': 'true' };
const producers = [producerSpec('a')];

/** Returns the min ISR and the permission for unclean elections with which the invariants judge topic `a`. */
function checkedSettings(scenario: Scenario): readonly [number, boolean] {
  expect(engineBugIn({ ...scenario, ...TIMES })).toBeNull();
  if (probe.checkerState === null) throw new Error('expected an acknowledgement');
  const partition = { topic: 'a', partition: 0 };
  const { requested } = probe.checkerState;
  return [lowestMinIsr(requested, partition), mayElectUnclean(requested, partition)];
}

test('an invariant that fails 44 s after the end of the schedule shows an engine bug', () => {
  probe.failsAtMs = TIMES.untilMs + 44_000;
  expect(engineBugIn({ ...scenarioWith({ topics: [topicSpec('a')], producers }), ...TIMES })).toBe(
    'written-once: planted',
  );
});

test('topic configs that the set-up tightens replace the earlier ones', () => {
  const cluster = { topics: [topicSpec('a', LOOSE)], producers };
  expect(checkedSettings(scenarioWith(cluster, [{ type: 'alterConfig', topic: 'a', set: SAFE }]))).toEqual([2, false]);
});

test('a change that the cluster rejects leaves the earlier configs possible', () => {
  const cluster = { topics: [topicSpec('a', LOOSE)], producers };
  const set = { ...SAFE, 'retention.ms': 'never' };
  expect(checkedSettings(scenarioWith(cluster, [{ type: 'alterConfig', topic: 'a', set }]))).toEqual([1, true]);
});

test('a topic’s own configs apply although auto-creation is on', () => {
  const scenario = scenarioWith({ brokerConfigs: LOOSE }, [
    { type: 'createTopic', ...topicSpec('a', SAFE) },
    { type: 'addProducer', ...producerSpec('a') },
  ]);
  expect(checkedSettings(scenario)).toEqual([2, false]);
});

test('the brokers’ configs apply to a topic that was auto-created before its createTopic', () => {
  const scenario = scenarioWith({ brokerConfigs: LOOSE, producers }, [
    { type: 'createTopic', ...topicSpec('a', SAFE) },
  ]);
  expect(checkedSettings(scenario)).toEqual([1, true]);
});
