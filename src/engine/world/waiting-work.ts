import { mapValues } from '../kernel/persistent-map.ts';
import type { Runner } from '../machine/runner.ts';
import type { KafkaServerState } from '../process/kafka-server-state.ts';

/**
 * An item in a sequential queue, whose cause is the step that enqueued it rather than the one that started it. The
 * queues hold controller events, controller requests to each broker and ISR changes. Items are compared by identity,
 * because states share unchanged objects.
 */
export interface QueuedWork {
  readonly queue: WorkQueue;
  readonly item: object;
  /** The partition that the item concerns, if any. */
  readonly key: string | null;
}

/** A queue name: `events`, `isrChanges`, or a request queue such as `broker 2`. */
export type WorkQueue = 'events' | 'isrChanges' | `broker ${number}`;

export interface WorkOfProcess {
  readonly waiting: readonly QueuedWork[];
  readonly underWay: readonly QueuedWork[];
}

const NONE: WorkOfProcess = { waiting: [], underWay: [] };

/** Returns the machine's kafka-server, the only process with work queues, or null. */
export function kafkaServerOf({ state }: Runner): KafkaServerState | null {
  const process = state.process.state;
  return process?.kind === 'kafka' ? process.state : null;
}

/** Returns whether two states share the objects that hold the queues, so that no work has changed. */
export function hasSameWork(a: KafkaServerState | null, b: KafkaServerState | null): boolean {
  return a === b || (a?.controller === b?.controller && a?.broker?.alterPartition === b?.broker?.alterPartition);
}

export function workOf(worker: KafkaServerState | null): WorkOfProcess {
  if (worker === null) return NONE;
  const { queue, current, active } = worker.controller;
  const waiting: QueuedWork[] = queue.map((item) => ({ queue: 'events', item, key: null }));
  const underWay: QueuedWork[] = current === null ? [] : [{ queue: 'events', item: current.event, key: null }];
  for (const channel of active === null ? [] : mapValues(active.channels)) {
    channel.queue.forEach((item, i) => {
      (i === 0 && channel.sending ? underWay : waiting).push({ queue: `broker ${channel.brokerId}`, item, key: null });
    });
  }
  const changes = worker.broker?.alterPartition;
  for (const item of changes?.unsent ?? [])
    (changes?.inFlight?.includes(item) === true ? underWay : waiting).push({
      queue: 'isrChanges',
      item,
      key: item.key,
    });
  return { waiting, underWay };
}

/** Returns the controller's request queue for this machine. */
export function queueTowards({ environment }: Runner): WorkQueue | null {
  const { process } = environment.spec;
  return process.kind === 'kafka' ? `broker ${process.config.brokerId}` : null;
}
