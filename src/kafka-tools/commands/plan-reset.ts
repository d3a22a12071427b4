import { inPrintedOrder } from '../../projection/groups/describe-group.ts';
import type { ReplicaView } from '../../projection/view.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import { type ToolStep, type ToolContext, expectResult } from './tool.ts';
import { resetTimeOf } from './reset-time.ts';
import { isServing } from '../../projection/leading-replica.ts';
import type { GroupPosition } from '../../engine/client/command-result.ts';
import type { TopicPartition } from '../../engine/kernel/partition-name.ts';

const LOGGER = 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand';

/** The current offsets of a consumer group or share group. */
export interface KnownOffsets {
  readonly offsets: readonly GroupPosition[];
}

/** Computes the new offsets of `--reset-offsets` (GroupOffsetsResetter). */
export function* planReset(
  options: ToolOptions,
  group: KnownOffsets | null,
  site: ToolContext,
): ToolStep<
  { readonly planned: readonly (TopicPartition & Target)[]; readonly warnings: readonly string[] } | 'unknownTopic'
> {
  const targetFor = resetTargetResolver(options, group, site);
  const places = partitionsToReset(options, group, site);
  if (
    options.all('topic').some((topic) => !topic.includes(':') && !places.some((place) => place.topic === topic)) &&
    !options.has('all-topics')
  )
    return 'unknownTopic';
  const timestampMs = resetTimeOf(options, site);
  const planned: (TopicPartition & Target)[] = [];
  for (const { topic, partition } of inPrintedOrder(places)) {
    const response = timestampMs === null ? null : yield { type: 'listOffsets', topic, partition, timestampMs };
    const offset = response === null ? -1 : expectResult('offset', response).offset;
    // Without a record from that time on, the target is the end of the log.
    planned.push({ topic, partition, ...(offset < 0 ? targetFor({ topic, partition }) : { offset, to: offset }) });
  }
  const warnings = planned.flatMap(({ warning }) =>
    warning === undefined ? [] : [`[${site.time}] WARN ${warning} (${LOGGER})`],
  );
  return { planned, warnings };
}

/**
 * The offset a group should resume from. `to` is the value to request from the cluster, or null to keep the committed
 * offset regardless of the log start.
 */
interface Target {
  readonly offset: number;
  readonly to: number | 'earliest' | 'latest' | null;
  /** Explains why the offset differs from the requested one. */
  readonly warning?: string;
}

/**
 * Returns a function that computes each partition's new offset. Explicit and shifted offsets are clamped to the log's
 * range (ConsumerGroupCommand.prepareOffsetsToReset).
 */
export function resetTargetResolver(
  options: ToolOptions,
  group: KnownOffsets | null,
  { view }: ToolContext,
): (place: TopicPartition) => Target {
  const specs = [
    'to-earliest',
    'to-latest',
    'to-current',
    'to-offset',
    'shift-by',
    'to-datetime',
    'by-duration',
  ] as const;
  const [spec, another] = specs.filter((name) => options.has(name));
  if (spec === undefined)
    throw new UsageError(
      'Option [reset-offsets] requires one of: [to-earliest], [to-latest], [to-current], [to-offset], [shift-by], [to-datetime], [by-duration]',
    );
  if (another !== undefined) throw new UsageError(`Option "[${spec}]" can't be used with option "[${another}]"`);
  return (place) => {
    const committed =
      group?.offsets.find((row) => row.topic === place.topic && row.partition === place.partition)?.committedOffset ??
      null;
    if (spec === 'to-current' && committed !== null) return { offset: committed, to: null };
    const name = `${place.topic}-${place.partition}`;
    if (spec === 'shift-by' && committed === null)
      throw new UsageError(`Cannot shift offset for partition ${name} since there is no current committed offset`);
    const log = leaderLog(view, name);
    if (log === null)
      throw new UsageError(
        `Error getting ${spec === 'to-earliest' ? 'starting' : 'ending'} offset of topic partition: ${name}`,
      );
    const { logStartOffset: start, highWatermark: end } = log;
    if (spec === 'to-earliest') return { offset: start, to: 'earliest' };
    if (spec !== 'to-offset' && spec !== 'shift-by') return { offset: end, to: 'latest' };
    const wanted =
      spec === 'to-offset'
        ? (options.number('to-offset') ?? start)
        : (committed ?? end) + (options.number('shift-by') ?? 0);
    const offset = Math.min(Math.max(wanted, start), end);
    if (offset === wanted) return { offset, to: offset };
    const beyond = wanted > end ? 'higher than latest' : 'lower than earliest';
    return {
      offset,
      to: offset,
      warning: `New offset (${wanted}) is ${beyond} offset for topic partition ${name}. Value will be set to ${offset}`,
    };
  };
}

/** Returns the offsets of the leader's log, or null if the partition has no running leader. */
export function leaderLog(
  view: ToolContext['view'],
  key: string,
): Pick<ReplicaView, 'logStartOffset' | 'highWatermark'> | null {
  const leader = view.partitions.find((row) => row.key === key)?.leader;
  const broker = view.brokers.find(({ brokerId, process }) => brokerId === leader && isServing(process));
  return broker?.replicas.find((replica) => replica.key === key) ?? null;
}

/** Returns the partitions to reset: `--topic orders:0,1`, `--topic orders`, or all for which the group has offsets. */
export function partitionsToReset(
  options: ToolOptions,
  group: KnownOffsets | null,
  { view }: ToolContext,
): readonly TopicPartition[] {
  if (options.has('all-topics')) return group?.offsets ?? [];
  if (!options.has('topic')) throw new UsageError('One of the reset scopes should be defined: --all-topics, --topic.');
  return options.all('topic').flatMap((text) => {
    const [topic = '', numbers] = text.split(':');
    const wrong = numbers?.split(',').find((partition) => !/^\d+$/.test(partition));
    if (wrong !== undefined) throw new UsageError(`Invalid partition '${wrong}' specified in topic arg '${text}''`);
    if (numbers !== undefined) return numbers.split(',').map((partition) => ({ topic, partition: Number(partition) }));
    return view.partitions.filter((row) => row.topic === topic);
  });
}

const WIDTHS = [30, 30, 10, 15] as const;

export function resetTable(rows: readonly (readonly string[])[], { release }: ToolContext): readonly string[] {
  const widthOf = (column: number): number => Math.max(15, ...rows.map((row) => row[column]?.length ?? 0));
  const widths = release === '4.4' ? [widthOf(0), widthOf(1), 10] : WIDTHS;
  return [
    '',
    ...[['GROUP', 'TOPIC', 'PARTITION', 'NEW-OFFSET'], ...rows].map((row) =>
      row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' '),
    ),
  ];
}
