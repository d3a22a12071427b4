import { elapsedMs, type BrokerId, type ControllerEpoch, type EpochMs } from '../../../kernel/units.ts';
import { alterPartitionResponsePartitionData } from '../../../protocol/generated/alter-partition-response.ts';
import { isrChangeZnode, partitionStateZnode } from '../../../protocol/znode-json.ts';
import { ISR_CHANGES_PATH, statePath } from '../../../protocol/znodes.ts';
import type { ZkResponse, ZkResult } from '../client/contract.ts';
import type { AlterPartitionResult, AlterPartitionItem } from '../../../broker/contract/contract.ts';
import type { AdapterScope } from './contract.ts';
import type { TopicPartition } from '../../../kernel/partition-name.ts';

/**
 * Before KIP-497 a leader wrote its ISR to the state znode with a version check (ReplicationUtils.updateLeaderAndIsr)
 * and notified the controller a few seconds later (ZkIsrManager). `Simplified:` Kafka locked the partition during the
 * write; here requests continue and the high watermark waits for the larger ISR, as in later versions.
 */
export interface IsrWriter {
  /** The writes in flight, at most one per partition. */
  readonly writes: readonly IsrWrite[];
  /** The changes not yet reported to the controller, followed by those whose notification is in flight. */
  readonly unannounced: readonly TopicPartition[];
  readonly notifying: readonly TopicPartition[];
  readonly lastChangeMs: EpochMs;
  readonly lastReportedMs: EpochMs;
}

interface IsrWrite {
  readonly item: AlterPartitionItem;
  readonly data: string;
}

export function newIsrWriter(nowMs: EpochMs): IsrWriter {
  return { writes: [], unannounced: [], notifying: [], lastChangeMs: nowMs, lastReportedMs: nowMs };
}

/** The tag prefix of the ISR writer's ZooKeeper calls. */
export const ISR_TAG = 'broker-isr';
const NOTIFICATION = `${ISR_TAG}-notification`;
const writeTag = (key: string): string => `${ISR_TAG}/${key}`;

/** IsrChangePropagationConfig: the quiet time before a notification, and the longest delay. */
const LINGER_MS = 5000;
const MAX_DELAY_MS = 60_000;

/** Writes the partition's state znode if its version is still the one that the leader knows. */
export function writeIsr(
  writer: IsrWriter,
  item: AlterPartitionItem,
  by: { readonly leader: BrokerId; readonly controllerEpoch: ControllerEpoch },
  scope: AdapterScope,
): IsrWriter {
  const { key, topic, partition, isr, leaderEpoch, partitionEpoch } = item;
  const data = partitionStateZnode({ ...by, leaderEpoch, isr, recovering: false });
  const path = statePath(topic, partition);
  const operations = [
    { op: 'setData', path, data, version: partitionEpoch },
    { op: 'getData', path, watch: false },
  ] as const;
  scope.effects.push({ type: 'zk', tag: writeTag(key), operations });
  return { ...writer, writes: [...writer.writes, { item, data }] };
}

/**
 * Converts a ZooKeeper response into the result that a controller would return. The result is null if the response is
 * not for an ISR write.
 */
export function onIsrWriterResponse(
  writer: IsrWriter,
  { tag, results }: ZkResponse,
  nowMs: EpochMs,
): { readonly writer: IsrWriter; readonly result: AlterPartitionResult | null } {
  if (tag === NOTIFICATION) {
    const unannounced = results[0]?.ok === true ? writer.unannounced : union(writer.notifying, writer.unannounced);
    return { writer: { ...writer, unannounced, notifying: [] }, result: null };
  }
  const write = writer.writes.find(({ item }) => tag === writeTag(item.key));
  if (write === undefined) return { writer, result: null };
  const { item } = write;
  const next: IsrWriter = { ...writer, writes: writer.writes.filter((other) => other !== write) };
  const version = writtenVersion(write, results);
  if (version === null) return { writer: next, result: { item, error: 'INVALID_UPDATE_VERSION' } };
  const { partition, leaderEpoch, isr } = item;
  const state = alterPartitionResponsePartitionData({
    partitionIndex: partition,
    leaderEpoch,
    isr,
    partitionEpoch: version,
  });
  return {
    writer: { ...next, unannounced: union(next.unannounced, [{ topic: item.topic, partition }]), lastChangeMs: nowMs },
    result: { item, error: null, state },
  };
}

/**
 * Returns the new znode version, or null on failure. A retried write counts as successful if the znode already has the
 * expected data (checkLeaderAndIsrZkData).
 */
function writtenVersion({ data }: IsrWrite, [written, read]: readonly ZkResult[]): number | null {
  if (written?.ok === true && written.op === 'setData') return written.stat.version;
  return read?.ok === true && read.op === 'getData' && read.data === data ? read.stat.version : null;
}

function union(some: readonly TopicPartition[], others: readonly TopicPartition[]): readonly TopicPartition[] {
  return [
    ...some,
    ...others.filter((one) => !some.some((other) => other.topic === one.topic && other.partition === one.partition)),
  ];
}

/**
 * Runs the `isr-change-propagation` task, which notifies the controller once changes have paused or the maximum delay
 * has passed.
 */
export function propagateIsrChanges(writer: IsrWriter, scope: AdapterScope): IsrWriter {
  const { unannounced, notifying, lastChangeMs, lastReportedMs } = writer;
  const { nowMs } = scope.context;
  const isTime = elapsedMs(lastChangeMs, nowMs) > LINGER_MS || elapsedMs(lastReportedMs, nowMs) > MAX_DELAY_MS;
  if (unannounced.length === 0 || notifying.length > 0 || !isTime) return writer;
  const path = `${ISR_CHANGES_PATH}/isr_change_`;
  const operation = {
    op: 'create',
    path,
    data: isrChangeZnode(unannounced),
    ephemeral: false,
    sequential: true,
  } as const;
  scope.effects.push({ type: 'zk', tag: NOTIFICATION, operations: [operation] });
  return { ...writer, unannounced: [], notifying: unannounced, lastReportedMs: nowMs };
}
