import { required } from '../../../engine/kernel/assert.ts';
import type { TimedCommand } from '../../../engine/world/scenario.ts';
import { serveCluster } from '../../../serve/cluster.ts';
import { memberOf, valuesOf } from './consumer-rows.ts';
import { errorsOf, write, writer } from './consumer-steps.ts';
import { compileApplications, playJavaAgainst } from './play-java.ts';
import { playSimulated } from './play-simulated.ts';
import { eventsOf, type ClientEvent, type Row } from './row.ts';

const PARTITIONS = [0, 1, 2];
const BROKER_CONFIGS = { 'offsets.topic.num.partitions': '1', 'offsets.topic.replication.factor': '1' };
const KILL_MS = 18_000;

const MEMBERS = (['classic', 'consumer'] as const).flatMap((protocol) => [
  { protocol, name: `${protocol}-auto`, spec: {} },
  {
    protocol,
    name: `${protocol}-sync`,
    spec: { commit: 'afterProcessing', configs: { 'default.api.timeout.ms': '3000' } } as const,
  },
]);

/**
 * The only script that needs three brokers. Each leads one partition, and the one that has the only replica of the
 * offsets topic is killed between the two writes.
 */
export const COORDINATOR_LOSS: Row = {
  name: 'consumer: without a coordinator, commitSync() times out and a classic member does not follow a new leader',
  topics: [],
  script: [
    writer(),
    ...PARTITIONS.flatMap((partition) => write(0, ['before'], partition)),
    ...MEMBERS.map(({ protocol, name, spec }) => memberOf(protocol)(0, name, { ...spec, group: name })),
    ...PARTITIONS.flatMap((partition) => write(45_000, ['after'], partition)),
  ],
  untilMs: 65_000,
  outcome: (events) =>
    MEMBERS.map(({ name }) => {
      const own = events.filter(({ client }) => client === name);
      const readCount = valuesOf(own, name).filter((value) => value === 'after').length;
      return [name, readCount, errorsOf(own, 'CommitFailed').includes('TimeoutException')];
    }),
  expected: [
    ['classic-auto', 2, false],
    ['classic-sync', 2, true],
    ['consumer-auto', 3, false],
    ['consumer-sync', 3, true],
  ],
};

/** Plays the script on the simulated clients. A first run without the failure finds the coordinator. */
export function simulateCoordinatorLoss(): readonly ClientEvent[] {
  const cluster = {
    brokers: [1, 2, 3].map((brokerId) => ({ brokerId })),
    brokerConfigs: BROKER_CONFIGS,
    topics: [{ topic: 't', partitionCount: PARTITIONS.length, replicationFactor: 3 }],
  };
  const [found] = eventsOf(playSimulated({ ...COORDINATOR_LOSS, untilMs: KILL_MS }, cluster), 'CoordinatorFound');
  const machine = required(found, 'a coordinator').host;
  const kill: TimedCommand = { atMs: KILL_MS, command: { type: 'killProcess', machine } };
  const script = [...COORDINATOR_LOSS.script, kill].sort((a, b) => a.atMs - b.atMs);
  return playSimulated({ ...COORDINATOR_LOSS, script }, cluster);
}

/** Plays the script on the Java clients against a served cluster, whose coordinator dies once all have committed. */
export async function playCoordinatorLoss(folder: string): Promise<readonly ClientEvent[]> {
  const classPath = compileApplications(folder);
  const { cluster } = await serveCluster({
    brokers: 3,
    mode: 'kraft',
    timing: 'kafka',
    brokerConfigs: BROKER_CONFIGS,
    topics: [{ name: 't', partitions: PARTITIONS.length, replicationFactor: 3 }],
  });
  const killCoordinator = async (): Promise<void> => {
    const coordinator = await cluster.waitFor(
      ({ groups }) => {
        const done = groups.filter(
          ({ groupId, offsets }) =>
            MEMBERS.some(({ name }) => name === groupId) &&
            offsets.filter(({ committedOffset }) => committedOffset === 1).length === PARTITIONS.length,
        );
        return done.length === MEMBERS.length && done[0]?.coordinator;
      },
      { timeoutMs: 120_000 },
    );
    await cluster.kill(coordinator);
  };
  try {
    const played = playJavaAgainst(COORDINATOR_LOSS, { classPath, bootstrap: cluster.bootstrapServers.join(',') });
    const [events] = await Promise.all([played, killCoordinator()]);
    return events;
  } finally {
    await cluster.stop();
  }
}
