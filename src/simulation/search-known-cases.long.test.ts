import { expect, test } from 'vitest';
import { LOG_GUARANTEES, type Guarantee } from '../engine/world/claim.ts';
import type { Scenario } from '../engine/world/scenario.ts';
import { playScenario } from '../runtime/in-process/play-scenario.ts';
import { beforeLeaderEpochs } from '../scenario/built-in/before-leader-epochs.ts';
import type { Counterexample } from './counterexample.ts';
import { DEFAULT_FAULT_KINDS, type FaultKind } from './fault-kinds.ts';
import { clusterWith, firstCounterexample } from './search.test-support.ts';
import { IS_SWEEP, seedCount } from '../testing/sweep/seeds.ts';

const SEED_COUNT = 300;
/** Only one schedule in several hundred cuts the power of the last in-sync replica. The search stops at the first. */
const RARE_SEED_COUNT = 3000;
/** The first seed with such a power cut. CI starts here, and searches on if an engine change has moved it. */
const RARE_SEED = 1989;
const NOT_IDEMPOTENT = clusterWith('kraft', { producer: { 'enable.idempotence': 'false' } });
/** A kill is an unclean shutdown too, and the ELR tolerates only one of those at min ISR 2. */
const ONE_UNCLEAN_SHUTDOWN: readonly FaultKind[] = ['cut', 'pause', 'power'];

const CASES: readonly (readonly [string, Scenario, Guarantee, readonly FaultKind[]])[] = [
  ['loss with acks=1', clusterWith('zookeeper', { producer: { acks: '1' } }), 'no-loss', DEFAULT_FAULT_KINDS],
  ['loss with acks=0', clusterWith('kraft', { producer: { acks: '0' } }), 'no-loss', DEFAULT_FAULT_KINDS],
  [
    'loss with unclean election',
    clusterWith('zookeeper', { topic: { 'unclean.leader.election.enable': 'true' } }),
    'no-loss',
    DEFAULT_FAULT_KINDS,
  ],
  ['duplicates without idempotence', NOT_IDEMPOTENT, 'no-duplicates', DEFAULT_FAULT_KINDS],
  ['reordering without idempotence', NOT_IDEMPOTENT, 'ordered', DEFAULT_FAULT_KINDS],
  ['divergence before leader epochs', beforeLeaderEpochs, 'no-divergence', DEFAULT_FAULT_KINDS],
  [
    'loss in KRaft without ELR after a power cut',
    clusterWith('kraft', { features: { eligibleLeaderReplicas: false } }),
    'no-loss',
    ONE_UNCLEAN_SHUTDOWN,
  ],
  [
    'loss with min ISR 1 and a power cut',
    clusterWith('kraft', { topic: { 'min.insync.replicas': '1' } }),
    'no-loss',
    [...DEFAULT_FAULT_KINDS, 'power'],
  ],
];

test.each(CASES)('the search finds %s, and reports it as allowed', (_, scenario, guarantee, faults) => {
  const found = firstCounterexample({ scenario, guarantees: [guarantee], faults }, SEED_COUNT);
  expect(found).toMatchObject({ violation: { guarantee }, engineBug: null });
});

/** Returns whether a broker is the only member of the ISR while its power is off. */
function cutsLastReplica({ scenario }: Counterexample): boolean {
  let isr: readonly number[] = [];
  let poweredOff: string | null = null;
  let isLast = false;
  playScenario(scenario, {
    onTrace: ({ host, event }) => {
      if ((event.type === 'IsrChanged' || event.type === 'LeaderElected') && event.topic === 'orders') isr = event.isr;
      if (event.type === 'PoweredOff') poweredOff = host;
      if (event.type === 'PoweredOn') poweredOff = null;
      isLast ||= isr.length === 1 && poweredOff === `b${isr[0]}`;
    },
  });
  return isLast;
}

test('at min ISR 2, the last replica standing loses records in Kafka 3.9 but not with ELR', () => {
  const request = { guarantees: ['no-loss'], faults: ONE_UNCLEAN_SHUTDOWN } as const;
  const found = firstCounterexample({ ...request, scenario: clusterWith('zookeeper') }, RARE_SEED_COUNT, {
    firstSeed: IS_SWEEP ? 1 : RARE_SEED,
    accepts: cutsLastReplica,
  });
  expect(found).toMatchObject({ engineBug: null });
  expect(
    firstCounterexample({ ...request, scenario: clusterWith('kraft') }, seedCount({ ci: 10, sweep: 300 })),
  ).toBeNull();
});

test.each(['kraft', 'zookeeper'] as const)(
  'acks=all, replication factor 3 and min ISR 2 keep every guarantee under the default faults in %s mode',
  (mode) => {
    const request = { scenario: clusterWith(mode), guarantees: LOG_GUARANTEES, faults: DEFAULT_FAULT_KINDS };
    expect(firstCounterexample(request, seedCount({ ci: 10, sweep: 150 }))).toBeNull();
  },
);
