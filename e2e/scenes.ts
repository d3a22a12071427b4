import type { Wait } from '../src/scenario/format/cue.ts';
import { firstLook, consumerOf, steadyProducer, encodeLink, sceneLink } from './bundled.ts';

/** Links that several specs open, without the leading `#/1/`. Each function plays its run in Node to find the time. */

const FIRST_LOOK = 'first-look?mode=kraft';
export const DEFAULT_CLUSTER = 'default-cluster?mode=kraft';
const SERVING: Wait = { when: "highWatermark('orders-0') >= 8" };

let healthyLink: string | undefined;

/** Three running brokers. Broker 1 leads orders-0. */
export function healthy(): string {
  return (healthyLink ??= sceneLink(FIRST_LOOK, SERVING));
}

/** The user has killed broker 1, and broker 2 leads orders-0 in epoch 1. */
export function failover(link: string = FIRST_LOOK): string {
  return sceneLink(link, { event: 'BecameLeader topic=orders partition=0 brokerId=2', afterMs: 4000 }, [
    { at: SERVING, command: { type: 'killProcess', machine: 'b1' } },
  ]);
}

/** Broker 2 has become the leader of payments-0 without a record that broker 1 acknowledged. */
export function lostRecord(): string {
  return sceneLink('acks1-loses-data?mode=kraft', { event: 'BecameLeader topic=payments brokerId=2', afterMs: 1000 });
}

/** The groups `eager` and `cooperative` are each taking in a third member. */
export function rebalancing(): string {
  return sceneLink('rebalance?mode=kraft', { event: 'GroupMemberAdded clientId=coop-3', afterMs: 500 });
}

/** In Partitions, a killed consumer's records were processed again, and the user has sent a value with the key `paris`. */
export function processedTwice(value: string): string {
  return sceneLink(`${DEFAULT_CLUSTER}&stage=partitions`, { when: "repeated('billing') > 0", afterMs: 1500 }, [
    { at: SERVING, command: { type: 'createPartitions', topic: 'orders', totalCount: 3 } },
    ...['consumer-2', 'consumer-3'].map(
      (name) =>
        ({
          at: { afterMs: 100 },
          command: {
            type: 'addConsumer',
            name,
            config: { topic: 'orders', group: 'billing', configs: { 'auto.offset.reset': 'earliest' } },
          },
        }) as const,
    ),
    {
      at: { when: "position('consumer-2', 'orders-1') >= max(6, committed('billing', 'orders-1') + 2)" },
      command: { type: 'killProcess', machine: 'consumer-2' },
    },
    {
      at: { afterMs: 6000 },
      command: {
        type: 'produce',
        client: 'producer-1',
        topic: 'orders',
        partition: null,
        key: 'paris',
        value,
      },
    },
  ]);
}

type Link = Parameters<typeof encodeLink>[0];

/** Returns a link that contains a scenario, at its start. */
export function scenarioLink(scenario: Link['scenario'], look: Link['look'] = {}): string {
  const encoded = encodeLink({
    scenario,
    seed: 1,
    script: 'played',
    commands: [],
    momentUs: 0,
    engineVersion: null,
    traceHash: null,
    branch: null,
    look,
  });
  if (!encoded.ok) throw new Error(encoded.reason);
  return encoded.link.replace('#/1/', '');
}

interface ClusterSize {
  readonly brokerCount?: number;
  readonly partitionCount?: number;
  readonly consumerCount?: number;
}

/** Returns a link to the first scenario with a cluster of another size. */
export function clusterLink({ brokerCount = 3, partitionCount = 3, consumerCount = 1 }: ClusterSize): string {
  const cluster = {
    ...firstLook.cluster,
    mode: 'kraft' as const,
    brokers: Array.from({ length: brokerCount }, (_, i) => ({ brokerId: i + 1 })),
    topics: [{ topic: 'orders', partitionCount, replicationFactor: Math.min(3, brokerCount) }],
    producers: [
      {
        name: 'producer-1',
        config: { ...steadyProducer(Math.max(4, partitionCount / 2)), keyCount: 4 * partitionCount },
      },
    ],
    consumers: Array.from({ length: consumerCount }, (_, i) => ({
      name: `consumer-${i + 1}`,
      config: consumerOf('orders'),
    })),
  };
  const link = scenarioLink({ ...firstLook, name: 'sized-cluster', claims: [], cluster });
  return sceneLink(link, { event: 'RecordsConsumed', afterMs: 2000 });
}

/** Twelve brokers and more partitions than fit in the window. */
export function largeCluster(): string {
  return clusterLink({ brokerCount: 12, partitionCount: 200, consumerCount: 4 });
}
