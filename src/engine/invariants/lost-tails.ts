import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type Ghosts } from './invariant.ts';
import { plainName } from './own-topics.ts';
import { shadowLog, type ShadowBatch } from './shadow-logs.ts';

/**
 * What power cuts and corrupt pages took from whom, established from the run: the batches that a replica held before and no longer held
 * when its log had been recovered. A recovery that follows no power cut and stops at no corrupt page may lose nothing, so nothing is noted for it.
 */
export interface LostTails {
  /** By broker id: its machine lost power, and the broker has not registered again since. */
  readonly cutBrokers: Set<number>;
  /** By broker id: files with a corrupt page, until a recovery has read them. */
  readonly corrupt: Map<number, string[]>;
  /** By partition. */
  readonly lost: Map<string, (Tail & { readonly cause: TailCause })[]>;
  /** By partition, what followers cut from their own logs. */
  readonly cut: Map<string, Tail[]>;
  /** By partition: epochs that a leader went on with after it had lost part of what it wrote in them. */
  readonly rewritten: Map<string, RewrittenEpoch[]>;
}

interface Tail {
  readonly brokerId: number;
  readonly batches: readonly ShadowBatch[];
}

type TailCause = 'power cut' | 'corruption';
type Recovery = Extract<TraceRecord['event'], { readonly type: 'LogRecovered' }>;

/**
 * A leader that is back before anybody missed it goes on in the same leader epoch with a shorter log. Followers may keep what it lost:
 * their logs differ within one epoch, which no comparison of epochs can see. Kafka in ZooKeeper mode has no remedy for that.
 */
export interface RewrittenEpoch {
  readonly leaderEpoch: number;
  readonly fromOffset: number;
  readonly leader: number;
  readonly cause: TailCause;
}

export function newLostTails(): LostTails {
  return { cutBrokers: new Set(), corrupt: new Map(), lost: new Map(), cut: new Map(), rewritten: new Map() };
}

/** Must see each event before the shadow logs change. */
export function noteLostTails(
  tails: LostTails,
  ghosts: Pick<Ghosts, 'logs' | 'brokerOfHost'>,
  record: TraceRecord,
): void {
  const { event } = record;
  switch (event.type) {
    case 'PoweredOff': {
      const brokerId = ghosts.brokerOfHost.get(record.host);
      if (brokerId !== undefined) tails.cutBrokers.add(brokerId);
      return;
    }
    case 'PageCorrupted': {
      const brokerId = ghosts.brokerOfHost.get(record.host);
      if (brokerId !== undefined) push(tails.corrupt, brokerId, event.path);
      return;
    }
    case 'BrokerRegistered':
      tails.cutBrokers.delete(event.brokerId);
      return;
    case 'LogRecovered': {
      const cause = takeCause(tails, event);
      if (cause === null) return;
      const batches = shadowLog(ghosts.logs, event.brokerId, event.topic, event.partition).filter(
        (batch) => batch.endOffset > event.logEndOffset,
      );
      if (batches.length > 0) push(tails.lost, partitionKey(event), { brokerId: event.brokerId, batches, cause });
      return;
    }
    case 'LogTruncated': {
      const batches = shadowLog(ghosts.logs, event.brokerId, event.topic, event.partition).filter(
        (batch) => batch.endOffset > event.to,
      );
      if (batches.length > 0) push(tails.cut, partitionKey(event), { brokerId: event.brokerId, batches });
      return;
    }
    case 'BecameLeader':
      return noteRewritten(tails, event);
    default:
      return;
  }
}

/** Why this recovery may have lost something. A corrupt page counts once: what was read through is sound or gone, as is all behind the log's end. */
function takeCause(tails: LostTails, recovery: Recovery): TailCause | null {
  const paths = tails.corrupt.get(recovery.brokerId) ?? [];
  const isLeft = (path: string): boolean => {
    const baseOffset = segmentOf(recovery, path);
    return baseOffset === null || (baseOffset <= recovery.logEndOffset && !recovery.segments.includes(baseOffset));
  };
  tails.corrupt.set(recovery.brokerId, paths.filter(isLeft));
  if (paths.some((path) => stoppedIn(recovery, path))) return 'corruption';
  return tails.cutBrokers.has(recovery.brokerId) ? 'power cut' : null;
}

/** True when the recovery cut its log at a bad batch in this very file. */
export function stoppedIn(recovery: Recovery, path: string): boolean {
  const last = Math.max(...recovery.segments.filter((baseOffset) => baseOffset <= recovery.logEndOffset));
  return recovery.cutReason !== 'none' && segmentOf(recovery, path) === last;
}

/** The base offset of a segment of the recovered log; null for any other file. */
function segmentOf(recovery: Recovery, path: string): number | null {
  const [, folder, baseOffset] = /([^/]+)\/(\d+)\.log$/.exec(path) ?? [];
  return folder === plainName(partitionKey(recovery)) ? Number(baseOffset) : null;
}

function noteRewritten(
  tails: LostTails,
  event: { brokerId: number; topic: string; partition: number; leaderEpoch: number },
): void {
  const key = partitionKey(event);
  for (const tail of tails.lost.get(key) ?? []) {
    if (tail.brokerId !== event.brokerId) continue;
    const first = tail.batches.find((batch) => batch.leaderEpoch === event.leaderEpoch);
    if (first !== undefined)
      push(tails.rewritten, key, {
        leaderEpoch: event.leaderEpoch,
        fromOffset: first.baseOffset,
        leader: event.brokerId,
        cause: tail.cause,
      });
  }
}

function push<Key, Value>(map: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = map.get(key);
  if (list === undefined) map.set(key, [value]);
  else list.push(value);
}

/** What took this very batch from `brokerId`, or from the leader that then wrote its epoch anew; null when nothing did. */
export function lostTo(tails: LostTails, key: string, brokerId: number, batch: ShadowBatch): TailCause | null {
  const own = (tails.lost.get(key) ?? []).filter((tail) => isIn(tail, brokerId, batch));
  return (own.at(-1) ?? rewrittenEpochOf(tails, key, batch))?.cause ?? null;
}

/** True when `brokerId` held this very batch and cut it from its log. */
export function wasCut(tails: LostTails, key: string, brokerId: number, batch: ShadowBatch): boolean {
  return (tails.cut.get(key) ?? []).some((tail) => isIn(tail, brokerId, batch));
}

function isIn(tail: Tail, brokerId: number, batch: ShadowBatch): boolean {
  return (
    tail.brokerId === brokerId &&
    tail.batches.some((one) => one.crc === batch.crc && one.baseOffset === batch.baseOffset)
  );
}

/** True when the batch belongs to the part of an epoch that its leader wrote twice, differently. */
export function isRewritten(tails: LostTails, key: string, batch: ShadowBatch): boolean {
  return rewrittenEpochOf(tails, key, batch) !== undefined;
}

function rewrittenEpochOf(tails: LostTails, key: string, batch: ShadowBatch): RewrittenEpoch | undefined {
  return tails.rewritten
    .get(key)
    ?.find((one) => one.leaderEpoch === batch.leaderEpoch && batch.endOffset > one.fromOffset);
}
