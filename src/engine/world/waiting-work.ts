import { mapValues } from '../kernel/persistent-map.ts';
import type { Runner } from '../machine/runner.ts';
import type { KafkaServerState } from '../process/kafka-server-state.ts';

/**
 * Work that a process takes up one after another, so that what frees its turn is not what it is about: the events of a controller, its requests to each
 * broker, and the ISR changes that a leader asks it for. Items are known by identity, as states share what did not change.
 */
export interface QueuedWork {
  readonly queue: WorkQueue;
  readonly item: object;
  /** The partition that it is about, where it is about one. */
  readonly key: string | null;
}

/** `events`, `isrChanges`, or the broker whose requests they are: `broker 2`. */
export type WorkQueue = 'events' | 'isrChanges' | `broker ${number}`;

export interface WorkOfProcess {
  readonly waiting: readonly QueuedWork[];
  readonly underWay: readonly QueuedWork[];
}

const NONE: WorkOfProcess = { waiting: [], underWay: [] };

/** The process that may have waiting work; null for any other. */
export function workerOf({ state }: Runner): KafkaServerState | null {
  const process = state.process.state;
  return process?.kind === 'kafka' ? process.state : null;
}

/** Whether nothing can have come or gone between two states: what holds the queues is the same. */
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

/** Whose requests a controller would send to this machine. */
export function queueTowards({ environment }: Runner): WorkQueue | null {
  const { process } = environment.spec;
  return process.kind === 'kafka' ? `broker ${process.config.brokerId}` : null;
}
