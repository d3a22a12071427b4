import { expect, test } from 'vitest';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { applicationScenario, billingConsumer } from '../../testing/application-run.ts';
import { createWhyRun, type WhyRun } from '../../testing/why-run.ts';
import { newClientsHistory } from '../clients/clients-history.ts';
import { sessionsOf } from '../focus/coordinator-state.ts';
import { recordWorkOf } from '../focus/record-work.ts';
import { topicSectionsOf, type ShownReader } from './topic-sections.ts';

const KEYS = ['orders-0', 'orders-1'];

function twoMembers(spec: ConsumerSpec): WhyRun {
  return createWhyRun(
    applicationScenario({
      mode: 'kraft',
      topics: [{ topic: 'orders', partitionCount: 2, replicationFactor: 1, configs: {} }],
      consumers: ['consumer-1', 'consumer-2'].map((name) => ({ name, config: spec })),
      brokerConfigs: {
        'group.consumer.min.session.timeout.ms': '6000',
        'group.consumer.session.timeout.ms': '6000',
        'group.consumer.min.heartbeat.interval.ms': '1000',
        'group.consumer.heartbeat.interval.ms': '1000',
      },
    }),
  );
}

function groupIn(run: WhyRun): ShownReader | undefined {
  return topicSectionsOf(run.view(), 'orders', null)[0]?.readers[0];
}

/** Plays in small steps until the group is as wanted, and returns it. */
function playUntil(run: WhyRun, isReached: (group: ShownReader) => boolean): ShownReader {
  for (let i = 0; i < 1200; i++) {
    const group = groupIn(run);
    if (group !== undefined && isReached(group)) return group;
    run.playTo(run.world.nowUs / 1000 + 50);
  }
  return expect.unreachable('the group never got there');
}

function isSettled({ members, state }: ShownReader): boolean {
  return state === 'stable' && members.every(({ partitions }) => typeof partitions[0]?.position === 'number');
}

const PROTOCOLS: readonly (readonly [string, ConsumerSpec])[] = [
  ['eager', billingConsumer()],
  [
    'cooperative',
    billingConsumer({
      configs: { 'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor' },
    }),
  ],
  ['consumer', { topic: 'orders', group: 'billing', configs: { 'group.protocol': 'consumer' } }],
];

test.each(PROTOCOLS)("a killed member's partition passes through the coordinator with the %s protocol", (_, spec) => {
  const run = twoMembers(spec);
  const [orphan] = playUntil(run, isSettled).members[1]?.partitions ?? [];
  run.issue({ type: 'killProcess', machine: 'consumer-2' });
  const silent = playUntil(run, ({ members }) => members[1]?.status === 'missing').coordinator;
  expect(silent).toMatchObject({ members: [{ isSilent: false }, { isSilent: true }], unowned: [] });
  run.playTo(run.world.nowUs / 1000 + 1000);
  const session = sessionsOf(run.world).find(({ memberId }) => memberId === silent?.members[1]?.memberId);
  expect(session?.timeoutUs).toBe(6_000_000);

  const expired = playUntil(run, ({ coordinator }) => coordinator?.members[1]?.memberId === null).coordinator;
  expect(run.world.nowUs - (session?.expiresUs ?? 0)).toSatisfy((lateUs: number) => lateUs >= 0 && lateUs <= 50_000);
  expect(expired).toMatchObject({ unowned: [orphan?.key], rebalance: { waitsFor: 'members', names: ['consumer-1'] } });
  playUntil(run, ({ members, coordinator }) => {
    const held = members.flatMap(({ partitions }) => partitions.map(({ key }) => key));
    expect([...held, ...(coordinator?.unowned ?? [])].sort()).toEqual(KEYS);
    return members[0]?.partitions.length === 2;
  });
});

test("a restarted member's partition is not being assigned while its old session lasts", () => {
  const run = twoMembers(billingConsumer());
  playUntil(run, isSettled);
  run.issue({ type: 'killProcess', machine: 'consumer-2' });
  playUntil(run, ({ members }) => members[1]?.status === 'missing');
  run.issue({ type: 'start', machine: 'consumer-2' });
  const { coordinator } = playUntil(run, ({ members }) => members[1]?.partitions.length === 0);
  expect(coordinator).toMatchObject({ rebalance: null, unowned: [], isAssigning: false });
});

test("a group's lag is unknown while a partition with records has neither a position nor a committed offset", () => {
  const run = twoMembers(billingConsumer({ configs: { 'enable.auto.commit': 'false' } }));
  playUntil(run, isSettled);
  for (const partition of [0, 1])
    run.issue({ type: 'produce', client: 'producer-1', topic: 'orders', partition, key: null, value: 'hello' });
  run.playTo(run.world.nowUs / 1000 + 3000);
  expect(groupIn(run)?.lag).toBeTypeOf('number');
  run.issue({ type: 'killProcess', machine: 'consumer-2' });
  expect(playUntil(run, ({ members }) => members[1]?.status === 'missing').lag).toBeNull();
});

test("a consumer's current record is done when its period ends", () => {
  const run = createWhyRun(
    applicationScenario({ consumers: [{ name: 'consumer-1', config: billingConsumer({ processingMs: 2000 }) }] }),
  );
  run.playToEvent('RecordProcessed');
  const work = (): ReturnType<typeof recordWorkOf> | undefined =>
    run.world.runners.flatMap((runner) => recordWorkOf(runner, newClientsHistory(), []) ?? [])[0];
  const { offset = 0, period } = work() ?? {};
  const endUs = period?.endUs ?? 0;
  expect(endUs - (period?.startUs ?? 0)).toBe(2_000_000);
  run.playTo(endUs / 1000 - 1);
  expect(work()?.offset).toBe(offset);
  run.playTo(endUs / 1000 + 1);
  expect(work()?.offset).toBe(offset + 1);
});
