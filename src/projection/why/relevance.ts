import type { TraceRecord } from '../../engine/machine/contract.ts';
import { isrChange } from '../narration/format.ts';
import type { PartitionKey, DisplayEvent, TraceEvent } from '../view.ts';
import { keyOf } from './explanation-context.ts';
import { classOf } from '../event-classes.ts';

/** The topic of a causal chain, derived from the event being explained. It decides which other events are relevant. */
export interface ChainSubject {
  /** The partition of interest. If null, events about individual partitions are irrelevant. */
  readonly key: PartitionKey | null;
  /** Whether a command result or a message is being explained. If so, events of any partition are relevant. */
  readonly isAnswer: boolean;
}

export function chainSubjectOf({ event }: TraceRecord): ChainSubject {
  return { key: keyOf(event), isAnswer: event.type === 'CommandDone' || event.type === 'CommandRefused' };
}

/** Returns the brokers that an event concerns. Used to pick one when several started or failed together. */
export function brokersIn(event: DisplayEvent): readonly number[] {
  switch (event.type) {
    case 'BecameFollower':
    case 'BecameLeader':
      return [event.brokerId];
    case 'LeaderElected':
      return [event.leader];
    case 'IsrChanged': {
      const { removed, added } = isrChange(event);
      return [...removed, ...added];
    }
    default:
      return [];
  }
}

/** Returns the most relevant event of a simulation step, or null if none is relevant. */
export function mostRelevant(traces: readonly TraceRecord[], concern: ChainSubject): TraceRecord | null {
  let best: TraceRecord | null = null;
  for (const record of traces)
    if (relevance(record.event, concern) > (best === null ? 0 : relevance(best.event, concern))) best = record;
  return best;
}

/** Scores how relevant an event is to a causal chain. Zero means a minor detail or an unrelated event. */
export function relevance(event: TraceEvent, { key, isAnswer }: ChainSubject): number {
  const about = keyOf(event);
  if (about !== null && !isAnswer && about !== key) return 0;
  if (event.type === 'TopicCreated' && key !== null && !key.startsWith(`${event.topic}-`)) return 0;
  return classOf({ event }).relevance;
}
