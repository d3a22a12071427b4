import type { HostName } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { serversOf } from '../../engine/world/cluster-image.ts';
import type { World } from '../../engine/world/world-state.ts';
import type { PartitionKey } from '../view.ts';
import { ChangeDetector } from './change-detector.ts';
import { describePacket, type DescribedPacket } from './describe-packet.ts';
import { isWatched, type ClassifiedPart, type MessagePart } from './message-part.ts';
import type { StoryFrame } from './story-frame.ts';
import type { StoryWatch } from './story-view.ts';

/** Which packets and events a stage draws, and which of them are steps. Controllers has its own, which load with it. */
export interface StoryRules {
  readonly describe: typeof describePacket;
  readonly isLogged: (watch: StoryWatch, record: TraceRecord) => boolean;
  readonly newDetector: (watch: StoryWatch, frame: StoryFrame, world: World) => StepDetector;
}

/** Finds the steps of one story. Methods named `take…` must see each input once and in order. */
export interface StepDetector {
  /** Returns whether an event is a decision. Ask before it is taken. */
  isDecision(record: TraceRecord): boolean;
  takeEvent(record: TraceRecord): void;
  /** Returns how to draw one part of a message. `request` is what a response answers. */
  takeMessage(message: DescribedPacket, part: MessagePart, request: ClassifiedPart | null): ClassifiedPart;
  /** Makes a follower's next Fetch a step, because that is how the leader learns what it has received. */
  expectFetch?(client: HostName, key: PartitionKey | null): void;
}

/** The rules of every stage that draws partitions and their clients. */
export const PARTITION_RULES: StoryRules = {
  describe: describePacket,
  isLogged: (watch, { host, event }) =>
    !('topic' in event && 'partition' in event) ||
    (watch.stage === 'cluster' && event.type === 'LeaderElected' && watch.topics.includes(event.topic)) ||
    host === watch.producer?.host ||
    isWatched(watch, `${event.topic}-${event.partition}`),
  newDetector: (watch, frame, world) => new ChangeDetector(watch, frame, serversOf(world)),
};
