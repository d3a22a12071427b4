import type { Scenario } from '../src/engine/world/scenario.ts';
import { newPlayer, playUntil } from '../src/runtime/in-process/player.ts';
import { groupsOf } from '../src/projection/groups/project-groups.ts';
import { median, cpuMs, formatNumber, type Measurement } from './measure.ts';

const GROUPS = 20;
const MEMBERS = 10;
const PRODUCERS = 100;
/** By then all topics exist and all groups are stable. */
const STARTUP_SECONDS = 150;
const REPETITIONS = 7;
const SECONDS = 10;
/**
 * Measures 100 producers, 20 groups of 10 members and 200 partitions on 6 brokers in one thread. Each topic has five
 * producers and one group.
 */
export function measureClients(print: (text: string) => void): Measurement[] {
  const player = newPlayer(clientsScenario(), { unchecked: true });
  const startMs = cpuMs(() => playUntil(player, STARTUP_SECONDS * 1000));
  const stable = groupsOf(player.world).filter(
    ({ state, members }) =>
      state === 'Stable' && members.filter(({ assignment }) => assignment.length === 1).length === MEMBERS,
  );
  if (stable.length !== GROUPS)
    throw new Error(`${GROUPS} stable groups with a partition for each member expected, got ${stable.length}`);
  const speeds: number[] = [];
  const before = player.world.stepCount;
  for (let i = 0; i < REPETITIONS; i++)
    speeds.push((SECONDS * 1000) / cpuMs(() => playUntil(player, player.world.nowUs / 1000 + SECONDS * 1000)));
  const steps = (player.world.stepCount - before) / (REPETITIONS * SECONDS);
  print(
    `clients: ${formatNumber(steps)} steps a virtual second; until all groups are stable ${formatNumber(startMs / 1000)} s; repetitions ${speeds.map(formatNumber).join(' ')} virtual s/s`,
  );
  const name = `${PRODUCERS} producers, ${GROUPS} groups of ${MEMBERS} members: virtual seconds a second`;
  return [{ name, value: median(speeds), unit: 's/s' }];
}

function clientsScenario(): Scenario {
  const topics = Array.from({ length: GROUPS }, (_, i) => `topic-${i}`);
  return {
    format: 1,
    name: 'many-clients',
    title: { en: 'Many clients', ko: '많은 클라이언트' },
    seed: 1,
    cluster: {
      mode: 'zookeeper',
      zookeeperServers: 3,
      brokers: Array.from({ length: 6 }, (_, i) => ({ brokerId: i + 1 })),
      brokerConfigs: {},
      timing: 'classroom',
      epochMs: 1_700_000_000_000,
      topics: topics.map((topic) => ({ topic, partitionCount: MEMBERS, replicationFactor: 3 })),
      producers: Array.from({ length: PRODUCERS }, (_, i) => ({
        name: `producer-${i}`,
        config: {
          configs: { acks: 'all' },
          topic: `topic-${i % GROUPS}`,
          recordsPerSecond: 1,
          keyCount: 0,
          valueBytes: 100,
        },
      })),
      consumers: topics.flatMap((topic, g) =>
        Array.from({ length: MEMBERS }, (_, i) => ({
          name: `consumer-${g}-${i}`,
          config: { configs: { 'auto.offset.reset': 'earliest' }, topic, group: `group-${g}` },
        })),
      ),
    },
    commands: [],
    claims: [],
    untilMs: 600_000,
  };
}
