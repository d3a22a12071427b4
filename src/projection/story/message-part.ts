import type { HostName } from '../../engine/kernel/units.ts';
import { errorName } from '../../engine/protocol/errors.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import type { PartitionKey } from '../view.ts';
import type { MessageContent, StoryWatch } from './story-view.ts';

/** What a message says about one partition, or about none. */
export interface MessagePart {
  readonly key: PartitionKey | null;
  readonly content: MessageContent;
  readonly error: string | null;
  /** The record batches, which are decoded only if the message gets a label. */
  readonly batches?: readonly Uint8Array[];
}

/** A message's two ends, as they are when it is sent. */
export interface MessageEnds {
  readonly world: World;
  readonly watch: StoryWatch;
  readonly client: Runner;
  readonly server: HostName;
}

export function partOf(content: MessageContent, key: PartitionKey | null = null, errorCode = 0): MessagePart {
  return { key, content, error: errorCode === 0 ? null : errorName(errorCode) };
}

export function isWatched({ stage, focus, topics }: StoryWatch, key: PartitionKey): boolean {
  return drawsBrokers(stage) ? key === focus : topics.includes(parsePartitionName(key).topic);
}

/** Returns whether a stage draws replication and the controller, with the links of only one partition. */
export function drawsBrokers(stage: StoryWatch['stage']): boolean {
  return stage === 'replicas' || stage === 'cluster' || stage === 'disk';
}

/** A `quiet` message is a dot, and a `hidden` one is routine traffic that the stage omits. */
export type Prominence = 'labelled' | 'quiet' | 'hidden';

export interface ClassifiedPart {
  readonly part: MessagePart;
  readonly prominence: Prominence;
}
