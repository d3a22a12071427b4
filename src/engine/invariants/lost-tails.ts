import type { TraceRecord } from '../machine/contract.ts';
import { partitionKey, type CheckerState } from './invariant.ts';
import { plainName } from './topic-identities.ts';
import { firstWithin, isSameBatch, shadowLog, type ShadowBatch } from './shadow-logs.ts';

/**
 * Tracks the batches that each replica lost with its disk, or in recovery after a power cut or page corruption. Any
 * other recovery must lose nothing, so it is not recorded.
 */
export interface LostTails {
  /** The partitions whose log has not been recovered since its machine lost power, by broker id. */
  readonly unrecovered: Map<number, Set<string>>;
  /** The files that lost data in a power cut, by broker id, until their log is recovered. */
  readonly shortened: Map<number, string[]>;
  /** The brokers on which a log dir has failed since they last loaded their logs. */
  readonly withFailedLogDir: Set<number>;
  /** The files with a corrupt page that no recovery has read yet, by broker id. */
  readonly corrupt: Map<number, string[]>;
  /** The entries are keyed by partition. */
  readonly lost: Map<string, (Tail & { readonly cause: TailCause })[]>;
  /** The batches of the shadow logs that are missing from the real ones, because they were in a gap between segments. */
  readonly inGaps: Set<ShadowBatch>;
  /** The batches that followers truncated, by partition. */
  readonly cut: Map<string, Tail[]>;
  /** The epochs that a leader continued after losing part of them, by partition. */
  readonly rewritten: Map<string, RewrittenEpoch[]>;
}

interface Tail {
  readonly brokerId: number;
  readonly batches: readonly ShadowBatch[];
}

type TailCause = 'power cut' | 'corruption' | 'replaced disk';
type Recovery = Extract<TraceRecord['event'], { readonly type: 'LogRecovered' }>;

/**
 * An epoch that a leader continued with a shorter log, because it restarted before its failure was detected. Followers
 * may keep the lost records, so the logs diverge within one epoch, which epoch comparison cannot detect. Kafka in
 * ZooKeeper mode has no fix for this.
 */
export interface RewrittenEpoch {
  readonly leaderEpoch: number;
  readonly fromOffset: number;
  readonly leader: number;
  readonly cause: TailCause;
}

export function newLostTails(): LostTails {
  return {
    unrecovered: new Map(),
    shortened: new Map(),
    withFailedLogDir: new Set(),
    corrupt: new Map(),
    lost: new Map(),
    inGaps: new Set(),
    cut: new Map(),
    rewritten: new Map(),
  };
}

/** Tracks lost log tails. It must see each event before the shadow logs are updated. */
export function trackLostTails(
  tails: LostTails,
  checkerState: Pick<CheckerState, 'logs' | 'brokerOfHost'>,
  record: TraceRecord,
): void {
  const { event } = record;
  switch (event.type) {
    case 'PoweredOff': {
      const brokerId = checkerState.brokerOfHost.get(record.host);
      if (brokerId === undefined) return;
      const hosted = [...checkerState.logs.partitions].filter(([, replicas]) => replicas.has(brokerId));
      tails.unrecovered.set(brokerId, new Set(hosted.map(([key]) => key)));
      for (const path of event.lostFiles) if (path.endsWith('.log')) push(tails.shortened, brokerId, path);
      return;
    }
    case 'DiskReplaced': {
      const brokerId = checkerState.brokerOfHost.get(record.host) ?? -1;
      for (const [key, replicas] of checkerState.logs.partitions) {
        const batches = replicas.get(brokerId) ?? [];
        if (batches.length > 0) push(tails.lost, key, { brokerId, batches, cause: 'replaced disk' });
      }
      for (const damage of [tails.unrecovered, tails.shortened, tails.corrupt]) damage.delete(brokerId);
      return;
    }
    case 'PageCorrupted': {
      const brokerId = checkerState.brokerOfHost.get(record.host);
      if (brokerId !== undefined) push(tails.corrupt, brokerId, event.path);
      return;
    }
    case 'LogDirFailed':
      tails.withFailedLogDir.add(event.brokerId);
      return;
    case 'BrokerStarting':
      // A clean start says nothing about the logs in a failed log dir.
      if (event.cleanShutdownFound && !tails.withFailedLogDir.has(event.brokerId))
        tails.unrecovered.delete(event.brokerId);
      tails.withFailedLogDir.delete(event.brokerId);
      return;
    case 'LogRecovered': {
      const cause = takeCause(tails, event);
      if (cause === null) return;
      const log = shadowLog(checkerState.logs, event.brokerId, event.topic, event.partition);
      for (const { from, end } of gapsOf(tails, event))
        for (const batch of log.slice(firstWithin(log, from), firstWithin(log, end))) tails.inGaps.add(batch);
      const batches = log.filter((batch) => batch.endOffset > event.logEndOffset || tails.inGaps.has(batch));
      if (batches.length > 0) push(tails.lost, partitionKey(event), { brokerId: event.brokerId, batches, cause });
      return;
    }
    case 'LogTruncated': {
      const batches = shadowLog(checkerState.logs, event.brokerId, event.topic, event.partition).filter(
        (batch) => batch.endOffset > event.to,
      );
      if (batches.length > 0) push(tails.cut, partitionKey(event), { brokerId: event.brokerId, batches });
      return;
    }
    case 'BecameLeader':
      return recordRewrittenEpoch(tails, event);
    default:
      return;
  }
}

/**
 * Returns the fault that may explain a loss in this recovery. A corrupt page counts only once, because scanned segments
 * and those past the log end are then valid or gone.
 */
function takeCause(tails: LostTails, recovery: Recovery): TailCause | null {
  const paths = tails.corrupt.get(recovery.brokerId) ?? [];
  const isLeft = (path: string): boolean => {
    const baseOffset = segmentOf(recovery, path);
    return baseOffset === null || (baseOffset <= recovery.logEndOffset && !recovery.segments.includes(baseOffset));
  };
  tails.corrupt.set(recovery.brokerId, paths.filter(isLeft));
  const hadPowerCut = tails.unrecovered.get(recovery.brokerId)?.delete(partitionKey(recovery)) === true;
  if (paths.some((path) => stoppedIn(recovery, path))) return 'corruption';
  return hadPowerCut ? 'power cut' : null;
}

/**
 * Returns the gaps that a power cut has left in a recovered log, by shortening a segment and keeping a later one. As in
 * Kafka, recovery accepts that if the shorter segment ends with a whole batch.
 */
function gapsOf(tails: LostTails, recovery: Recovery): { readonly from: number; readonly end: number }[] {
  const { brokerId, segments, gapStarts = [] } = recovery;
  const shortened = (tails.shortened.get(brokerId) ?? []).map((path) => segmentOf(recovery, path));
  return gapStarts.flatMap((from) => {
    const next = segments.findIndex((baseOffset) => baseOffset > from);
    return shortened.includes(segments[next - 1] ?? -1) ? [{ from, end: segments[next] ?? from }] : [];
  });
}

/** Returns the offset at which the last new gap in the recovered log ends, or 0. */
export function takeGapEnd(tails: LostTails, recovery: Recovery): number {
  const gapEnd = gapsOf(tails, recovery).at(-1)?.end ?? 0;
  const paths = tails.shortened.get(recovery.brokerId) ?? [];
  tails.shortened.set(
    recovery.brokerId,
    paths.filter((path) => segmentOf(recovery, path) === null),
  );
  return gapEnd;
}

/** Returns whether recovery truncated the log at an invalid batch in this file. */
export function stoppedIn(recovery: Recovery, path: string): boolean {
  const last = Math.max(...recovery.segments.filter((baseOffset) => baseOffset <= recovery.logEndOffset));
  return recovery.cutReason !== 'none' && segmentOf(recovery, path) === last;
}

/** Returns the base offset if the path is a segment of the recovered log, and otherwise null. */
function segmentOf(recovery: Recovery, path: string): number | null {
  const [, folder, baseOffset] = /([^/]+)\/(\d+)\.log$/.exec(path) ?? [];
  return folder === plainName(partitionKey(recovery)) ? Number(baseOffset) : null;
}

function recordRewrittenEpoch(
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

/** Returns the fault that removed this batch from `brokerId` or from a leader that then rewrote its epoch, or null. */
export function lossCause(tails: LostTails, key: string, brokerId: number, batch: ShadowBatch): TailCause | null {
  const own = (tails.lost.get(key) ?? []).filter((tail) => isIn(tail, brokerId, batch));
  return (own.at(-1) ?? rewrittenEpochOf(tails, key, batch))?.cause ?? null;
}

/** Returns whether a power cut is the only way in which `brokerId` has ever lost this batch. */
export function wasLostOnlyToPowerCut(tails: LostTails, key: string, brokerId: number, batch: ShadowBatch): boolean {
  const own = (tails.lost.get(key) ?? []).filter((tail) => isIn(tail, brokerId, batch));
  return (
    own.length > 0 && own.every(({ cause }) => cause === 'power cut') && !wasTruncated(tails, key, brokerId, batch)
  );
}

/** Returns whether any replica lost this batch to a power cut or corruption. */
export function wasLostInRecovery(tails: LostTails, key: string, batch: ShadowBatch | null): boolean {
  return batch !== null && (tails.lost.get(key) ?? []).some((tail) => isIn(tail, tail.brokerId, batch));
}

/** Returns whether `brokerId` had this batch and truncated it. */
export function wasTruncated(tails: LostTails, key: string, brokerId: number, batch: ShadowBatch): boolean {
  return (tails.cut.get(key) ?? []).some((tail) => isIn(tail, brokerId, batch));
}

function isIn(tail: Tail, brokerId: number, batch: ShadowBatch): boolean {
  return tail.brokerId === brokerId && tail.batches.some((one) => isSameBatch(one, batch));
}

/** Returns whether the batch is in the part of an epoch that its leader wrote twice. */
export function isRewritten(tails: LostTails, key: string, batch: ShadowBatch): boolean {
  return rewrittenEpochOf(tails, key, batch) !== undefined;
}

function rewrittenEpochOf(tails: LostTails, key: string, batch: ShadowBatch): RewrittenEpoch | undefined {
  return tails.rewritten
    .get(key)
    ?.find((one) => one.leaderEpoch === batch.leaderEpoch && batch.endOffset > one.fromOffset);
}
