import { hasConsumer } from '../../engine/client/application/application-spec.ts';
import { isIdle } from '../../engine/client/application/interpreter.ts';
import { DATABASE_HOST } from '../../engine/client/database/database-state.ts';
import { completedMembership } from '../../engine/client/embedding/input-offsets.ts';
import { arrayToList } from '../../engine/kernel/persistent-array.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { isFailure } from '../../engine/machine/exit-code.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { runnerOf, type World } from '../../engine/world/world-state.ts';
import { liveRecordsOf, servingLog, type LiveRecord } from '../../scenario/claims/leader-logs.ts';
import type { CodeExercise } from '../format/code-exercise.ts';
import type { Results } from './guarantee.ts';
import type { Offset } from '../../engine/kernel/units.ts';

export interface Reading extends Omit<Results, 'lostRequests'> {
  /** Whether every topic has a serving leader. Otherwise its records are unknown. */
  readonly isReadable: boolean;
  /** Whether the topics have no record that is still being replicated or belongs to an open transaction. */
  readonly isCommitted: boolean;
  /** Returns the first input order that a group with these offsets, by partition, has not committed. */
  readonly firstUncommitted: (offsets: ReadonlyMap<string, Offset>) => string | undefined;
}

/** Reads the exercise's input, tables and topics from a world. */
export function readResults(world: World, { application, guarantee }: CodeExercise): Reading {
  const names = [
    ...(hasConsumer(application) ? [application.topic] : []),
    ...guarantee.flatMap((rule) => ('topic' in rule ? [rule.topic] : [])),
  ];
  const partitions = clusterImage(world).partitions.filter(({ topic }) => names.includes(topic));
  const logs = partitions.map((image) => {
    const log = servingLog(world, image);
    return { topic: image.topic, key: image.key, records: log === null ? null : liveRecordsOf(world, log) };
  });
  const committedIn = (topic: string): readonly string[] =>
    logs
      .flatMap((log): readonly LiveRecord[] => (log.topic === topic ? (log.records ?? []) : []))
      .filter(({ isCommitted }) => isCommitted)
      .map(({ value }) => value);
  const process = runnerOf(world, DATABASE_HOST)?.state.process.state;
  const tables = process?.kind === 'database' ? process.state.tables : null;
  const { orders = [], newOrders = [] } = world.scenario.cluster.database ?? {};
  return {
    input: hasConsumer(application) ? committedIn(application.topic) : [...orders, ...newOrders],
    ordersIn: (place) =>
      'topic' in place
        ? committedIn(place.topic)
        : (tables === null ? [] : arrayToList(tables[place.table])).map(({ order }) => order),
    firstUncommitted: (offsets) =>
      logs
        .filter(({ topic }) => topic === application.topic)
        .flatMap(({ key, records }) => (records ?? []).filter(({ offset }) => offset >= (offsets.get(key) ?? 0)))[0]
        ?.value,
    isReadable: logs.every(({ records }) => records !== null),
    isCommitted: logs.every(({ records }) => records?.every(({ isCommitted }) => isCommitted) === true),
  };
}

/** Returns whether an instance has ended for good, or waits for new orders in a stable group with nothing left to read. */
export function isAtRest(world: World, { state: { process } }: Runner): boolean {
  if (process.status === 'exited') return !isFailure(process.exitCode ?? 0) || process.restartsLeft === 0;
  if (process.status !== 'running' || process.state?.kind !== 'application') return false;
  const { state } = process.state;
  if (!isIdle(state)) return false;
  if (state.clients.consumer === 'new') return true;
  const { consumer } = state;
  if (completedMembership(consumer) === null || (consumer.group?.rejoinReason ?? null) !== null) return false;
  const { partitions } = clusterImage(world);
  return mapValues(consumer.partitions).every(({ topic, partition, position }) => {
    const image = partitions.find((one) => one.topic === topic && one.partition === partition);
    return image !== undefined && position === servingLog(world, image)?.logEndOffset;
  });
}
