import type { Forfeit } from '../../engine/invariants/invariant.ts';
import type { InstantUs, MachineRank } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { causesOf, type CausedStep, type Causes, type Replay } from '../../engine/world/causes.ts';
import type { World } from '../../engine/world/world-state.ts';
import { messageOf } from '../messages.ts';
import type { MessageView, PartitionKey, View } from '../view.ts';
import type { WhyFact, WhyStep } from './why-view.ts';

/** All that an answer may be made of: the world at the moment of the question, what was told up to then, and the way to run a stretch again. */
export interface Inquiry {
  readonly world: World;
  readonly view: View;
  /** What `isTold` lets through, since the beginning, in order. */
  readonly told: readonly TraceRecord[];
  /** Acknowledged records that are gone, as the observer found them. */
  readonly lost: readonly Forfeit[];
  /** Causes of what came before this moment. */
  readonly recent: Causes;
  /** Answers with the world as it stood at the end of the stretch. */
  readonly replay: (...stretch: Parameters<Replay>) => World;
}

export function newInquiry(facts: Pick<Inquiry, 'world' | 'view' | 'told' | 'lost' | 'replay'>): Inquiry {
  return { ...facts, recent: causesOf(facts.replay, facts.world.nowUs) };
}

/** Causes of an event, however long ago it was: what is replayed ends with it. */
export function causesOfEvent({ recent, replay, world }: Inquiry, atUs: InstantUs): Causes {
  return world.nowUs - atUs <= NEAR_US ? recent : causesOf(replay, atUs + 1);
}

const NEAR_US = 4_000_000;

type EventOf<Type extends TraceRecord['event']['type']> = Extract<TraceRecord['event'], { readonly type: Type }>;
export type RecordOf<Type extends TraceRecord['event']['type']> = TraceRecord & { readonly event: EventOf<Type> };

/** The latest event of a type that was told before an instant. */
export function lastTold<Type extends TraceRecord['event']['type']>(
  told: readonly TraceRecord[],
  type: Type,
  isIt: (event: EventOf<Type>, record: TraceRecord) => boolean,
  beforeUs: InstantUs = Infinity,
): RecordOf<Type> | null {
  for (let i = told.length - 1; i >= 0; i--) {
    const record = told[i] as TraceRecord;
    if (record.id.atUs < beforeUs && record.event.type === type && isIt(record.event as EventOf<Type>, record))
      return record as RecordOf<Type>;
  }
  return null;
}

/** The partition that an event is about, or null. */
export function keyOf(event: object): PartitionKey | null {
  return 'topic' in event && 'partition' in event ? `${String(event.topic)}-${String(event.partition)}` : null;
}

/** A sentence that tells an event. */
export function eventStep({ id, host, event }: TraceRecord, message: MessageView | null = null): WhyStep {
  return { fact: { type: 'event', host, event }, event: id, host, key: keyOf(event), message };
}

/** What a fact is about, and what made it so: an event that was told, or a step that told nothing. */
export interface About {
  readonly host: string | null;
  readonly key: PartitionKey | null;
  /** Null where it lies too far back: then the latest news of the machine or the partition stands for it. */
  readonly by: CausedStep | TraceRecord | null;
}

/** A sentence that tells a fact of the engine's state. */
export function factStep(inquiry: Inquiry, fact: WhyFact, { host, key, by }: About): WhyStep {
  const source =
    by ??
    inquiry.told.findLast((record) => (host === null ? keyOf(record.event) === key : record.host === host)) ??
    null;
  return {
    fact,
    event: source?.id ?? null,
    host,
    key,
    message: source === null || 'event' in source ? null : messageInto(inquiry, source),
  };
}

/** The message that a step handled, when it came from another machine. */
export function messageInto({ world }: Inquiry, { input }: CausedStep): MessageView | null {
  if (input.type !== 'packet' || input.packet.message === null || input.packet.from === input.packet.to) return null;
  return messageOf(world, input.packet, input.packet.message, false);
}

export function rankOf({ world }: Inquiry, host: string): MachineRank {
  return world.surroundings.hosts.indexOf(host);
}

export function hostOfBroker({ view }: Pick<Inquiry, 'view'>, brokerId: number): string | null {
  return view.brokers.find((broker) => broker.brokerId === brokerId)?.host ?? null;
}
