import { describeGroup, inPrintedOrder, type GroupReport } from '../../projection/groups/describe-group.ts';
import type { GroupView } from '../../projection/groups-view.ts';
import type { ReplicaView } from '../../projection/view.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import { ToolError, type ToolStep, type ToolRun, type ToolContext, expectSuccess } from './tool.ts';
import { resetTimeOf } from './reset-time.ts';
import { listGroups } from './list-groups.ts';
import { isServing } from '../../projection/leading-replica.ts';

const PORT = 9092;
const LOGGER = 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand';
const FUTURE_DEFAULT = {
  '3.9':
    'In a future major release, the default behavior of this command will be to prompt the user before executing the reset rather than doing a dry run.',
  '4.4': 'In version 5.0, this command will require either --dry-run or --execute to be specified.',
};

const FAILED = 'Error: Executing consumer group command failed due to';
const FAILED_WAITING = `${FAILED} java.util.concurrent.ExecutionException:`;
const NO_TOPIC = `${FAILED_WAITING} org.apache.kafka.common.errors.UnknownTopicOrPartitionException: This server does not host this topic-partition.`;

/** Implements kafka-consumer-groups.sh (ConsumerGroupCommand). */
export function* kafkaConsumerGroups(options: ToolOptions, site: ToolContext): ToolRun {
  const action = options.action(
    ['list', 'describe', 'delete', 'reset-offsets'],
    '--list, --describe, --delete, --reset-offsets, --delete-offsets',
  );
  if (action === 'reset-offsets' && options.has('execute') && options.has('dry-run'))
    throw new UsageError('Option [reset-offsets] only accepts one of [execute] and [dry-run]');
  if (action !== 'list' && !options.has('group') && !options.has('all-groups'))
    throw new UsageError(`Option [${action}] takes one of these options: [group], [all-groups]`);
  options.forbid('group', ['all-groups', 'list']);
  options.forbid('topic', ['list', 'describe']);
  if (action === 'delete' && options.has('topic'))
    throw new UsageError('The consumer does not support topic-specific offset deletion from a consumer group.');
  // Validate the arguments before sending any request.
  if (action === 'list') listGroups([], options);
  else if (action === 'describe') parseReport(options);
  else if (action === 'reset-offsets') {
    resetTimeOf(options, site);
    resetTargetResolver(options, null, site);
    partitionsToReset(options, null, site);
  }
  const failure = yield* connectionFailure(options.has('all-groups') ? 'list' : action);
  if (failure !== null) return failure;
  if (action === 'list') return listGroups(site.view.groups, options);
  const ids = options.has('all-groups')
    ? site.view.groups.map((group) => group.groupId)
    : [...new Set(options.all('group'))];
  if (action === 'describe') return ids.toSorted().flatMap((id) => describe(id, options, site));
  if (action === 'delete') return yield* deleteGroups(ids, site);
  const lines: string[] = options.has('execute') || options.has('dry-run') ? [] : [noExecuteWarning(site)];
  const rows: Row[] = [];
  for (const id of ids) {
    const outcome = yield* reset(id, options, site);
    if (outcome === 'unknownTopic') return [...lines, '', NO_TOPIC];
    lines.push(...outcome.remarks);
    rows.push(...outcome.rows);
  }
  if (options.has('export'))
    return [...lines, ...rows.map((row) => row.slice(options.all('group').length === 1 ? 1 : 0).join(',')), ''];
  return ids.length === 0 ? lines : [...lines, ...table(rows, site)];
}

/**
 * Returns the tool's output when no broker responds to its first call, or null if one does. `Simplified:` the admin
 * client has no group calls, so this lists topics instead, which any broker can also serve.
 */
function* connectionFailure(
  first: 'list' | 'describe' | 'delete' | 'reset-offsets',
): ToolStep<readonly string[] | null> {
  const response = yield { type: 'listTopics' };
  if (response.ok) return null;
  const call = first === 'list' ? 'findAllBrokers' : 'describeConsumerGroups(api=FIND_COORDINATOR)';
  const { text } = new ToolError(response.error, response.message.replace('listTopics', call));
  if (first !== 'list') return ['', `${first === 'describe' ? FAILED : FAILED_WAITING} ${text}`];
  return [
    '',
    `${FAILED_WAITING} org.apache.kafka.common.KafkaException: Failed to find brokers to send ListGroups`,
    `Caused by: ${text}`,
  ];
}

function noExecuteWarning({ release = '3.9' }: ToolContext): string {
  return `WARN: No action will be performed as the --execute option is missing. ${FUTURE_DEFAULT[release]} You should add the --dry-run option explicitly if you are scripting this command and want to keep the current default behavior without prompting.`;
}

function* deleteGroups(ids: readonly string[], { release }: ToolContext): ToolRun {
  const wrapper = release === '4.4' ? '' : 'java.util.concurrent.ExecutionException: ';
  const deleted: string[] = [];
  const failures: string[] = [];
  for (const group of ids) {
    const response = yield { type: 'deleteGroup', group };
    if (response.ok) deleted.push(`'${group}'`);
    else
      failures.push(
        `* Group '${group}' could not be deleted due to: ${wrapper}${new ToolError(response.error, response.message).text}`,
      );
  }
  if (failures.length === 0) return [`Deletion of requested consumer groups (${deleted.join(', ')}) was successful.`];
  return [
    '',
    'Error: Deletion of some consumer groups failed:',
    ...failures,
    ...(deleted.length === 0 ? [] : ['', `These consumer groups were deleted successfully: ${deleted.join(', ')}`]),
  ];
}

function parseReport(options: ToolOptions): GroupReport {
  const reports: readonly GroupReport[] = ['members', 'offsets', 'state'];
  const [report = 'offsets', another] = reports.filter((name) => options.has(name));
  if (another !== undefined)
    throw new UsageError('Option [describe] takes at most one of these options: [members], [offsets], [state]');
  if (options.one('state') !== null) throw new UsageError('Option [describe] does not take a value for [state]');
  return report;
}

function describe(id: string, options: ToolOptions, { view, release }: ToolContext): readonly string[] {
  const report = parseReport(options);
  const group = view.groups.find((each) => each.groupId === id) ?? null;
  const coordinator = view.brokers.find(
    ({ brokerId, process }) => brokerId === group?.coordinator && isServing(process),
  );
  if (group !== null && coordinator === undefined)
    return [
      '',
      `${FAILED} org.apache.kafka.common.errors.CoordinatorNotAvailableException: The coordinator is not available.`,
    ];
  const address = `${coordinator?.host ?? ''}:${coordinator?.port ?? PORT}`;
  if (release === '4.4') {
    if (group !== null && group.state !== 'Dead')
      return describeGroup(id, group, report, address, options.has('verbose') ? 'verbose' : 'plain');
    const { text } = new ToolError('GroupIdNotFoundException', `Group ${id} not found.`);
    return ['', `${FAILED} ${text}`, `java.util.concurrent.ExecutionException: ${text}`, `Caused by: ${text}`];
  }
  const lines = describeGroup(id, group, report, address);
  return report === 'members' && !options.has('verbose') ? withoutAssignments(lines) : lines;
}

/** Removes the last column, the assignments, which only `--verbose` shows. */
function withoutAssignments(lines: readonly string[]): readonly string[] {
  const end = lines.find((line) => line.startsWith('GROUP '))?.indexOf('ASSIGNMENT') ?? -1;
  return end < 0 ? lines : lines.map((line) => (line.length > end ? line.slice(0, end).trimEnd() : line));
}

interface ResetPartition {
  readonly topic: string;
  readonly partition: number;
}

type Row = readonly string[];

/**
 * The result of resetting one group: messages to print immediately and rows for the final table. An unknown topic
 * aborts the tool.
 */
type ResetOutcome = { readonly remarks: readonly string[]; readonly rows: readonly Row[] } | 'unknownTopic';

/** Computes the new offsets for all partitions first, then commits them one by one if `--execute` is set. */
function* reset(id: string, options: ToolOptions, site: ToolContext): ToolStep<ResetOutcome> {
  const group = site.view.groups.find((each) => each.groupId === id) ?? null;
  const targetFor = resetTargetResolver(options, group, site);
  const places = partitionsToReset(options, group, site);
  if (group !== null && group.state !== 'Empty' && group.state !== 'Dead')
    return {
      remarks: [
        '',
        `Error: Assignments can only be reset if the group '${id}' is inactive, but the current state is ${group.state}.`,
      ],
      rows: [],
    };
  if (
    options.all('topic').some((topic) => !topic.includes(':') && !places.some((place) => place.topic === topic)) &&
    !options.has('all-topics')
  )
    return 'unknownTopic';
  const timestampMs = resetTimeOf(options, site);
  const planned: (ResetPartition & Target)[] = [];
  for (const { topic, partition } of inPrintedOrder(places)) {
    const response = timestampMs === null ? null : yield { type: 'listOffsets', topic, partition, timestampMs };
    const offset = response === null ? -1 : Number(expectSuccess(response).split(':').at(-1));
    // Without a record from that time on, the target is the end of the log.
    planned.push({ topic, partition, ...(offset < 0 ? targetFor({ topic, partition }) : { offset, to: offset }) });
  }
  const warnings = planned.flatMap(({ warning }) =>
    warning === undefined ? [] : [`[${site.time}] WARN ${warning} (${LOGGER})`],
  );
  const rows: Row[] = [];
  for (const { topic, partition, offset, to } of planned) {
    if (options.has('execute') && to !== null) {
      const response = yield { type: 'resetOffsets', group: id, topic, partition, to };
      if (!response.ok) return { remarks: [...warnings, '', `Error: ${response.message}`], rows };
    }
    rows.push([id, topic, String(partition), String(offset)]);
  }
  return { remarks: warnings, rows };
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
function resetTargetResolver(
  options: ToolOptions,
  group: GroupView | null,
  { view }: ToolContext,
): (place: ResetPartition) => Target {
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
function partitionsToReset(
  options: ToolOptions,
  group: GroupView | null,
  { view }: ToolContext,
): readonly ResetPartition[] {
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

function table(rows: readonly Row[], { release }: ToolContext): readonly string[] {
  const widthOf = (column: number): number => Math.max(15, ...rows.map((row) => row[column]?.length ?? 0));
  const widths = release === '4.4' ? [widthOf(0), widthOf(1), 10] : WIDTHS;
  return [
    '',
    ...[['GROUP', 'TOPIC', 'PARTITION', 'NEW-OFFSET'], ...rows].map((row) =>
      row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' '),
    ),
  ];
}
