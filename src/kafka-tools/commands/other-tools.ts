import { describeAssignment } from './describe-assignment.ts';
import { leaderLog } from './kafka-consumer-groups.ts';
import { matchingTopics } from './kafka-topics.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import * as v from 'valibot';
import { ToolError, type ToolRun, type ToolContext, findDuplicates } from './tool.ts';
import { partitionName } from './reassignment-plan.ts';

/**
 * Implements kafka-get-offsets.sh (GetOffsetShell). Prints the high watermark or log start offset of each partition of
 * the matching topics, or of all topics.
 */
export function* kafkaGetOffsets(options: ToolOptions, { view }: ToolContext): ToolRun {
  const time = options.one('time') ?? 'latest';
  const isEarliest = time === 'earliest' || time === '-2';
  if (!isEarliest && time !== 'latest' && time !== '-1')
    throw new UsageError(`Highwater supports only latest (-1) and earliest (-2) for --time, not ${time}`);
  const wanted = options.one('partitions')?.split(',');
  if (wanted?.some((partition) => !/^\d+$/.test(partition)) === true)
    throw new UsageError(
      `Error occurred: --partitions expects a comma separated list of numeric partition ids, but received: ${wanted.join(',')}`,
    );
  const places: { name: string; topic: string; partition: number }[] = [];
  for (const topic of yield* matchingTopics(options))
    for (const partition of (yield* describeAssignment(topic)).keys())
      if (wanted?.map(Number).includes(partition) ?? true)
        places.push({ name: `${topic}-${partition}`, topic, partition });
  if (places.length === 0) return ['Error occurred: Could not match any topic-partitions with the specified filters'];
  const [skipped, lines]: [string[], string[]] = [[], []];
  for (const { name, topic, partition } of places.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const log = isEarliest ? leaderLog(view, name) : null;
    // If no leader serves the log, send the request anyway to get the error.
    const response =
      log === null
        ? yield { type: 'listOffsets', topic, partition }
        : ({ ok: true, text: `${topic}:${partition}:${log.logStartOffset}` } as const);
    if (!response.ok)
      skipped.push(
        `Skip getting offsets for topic-partition ${name} due to error: ${new ToolError(response.error, response.message).text}`,
      );
    else if (isEarliest && log === null)
      skipped.push(`Skip getting offsets for topic-partition ${name} due to error: its leader has changed`);
    else lines.push(response.text);
  }
  return [...skipped, ...lines];
}

/** Implements kafka-leader-election.sh (LeaderElectionCommand) for one partition or for all. */
export function* kafkaLeaderElection(options: ToolOptions, { view, release }: ToolContext): ToolRun {
  if (!options.has('election-type')) throw new UsageError('Missing required option(s): election-type');
  if (options.has('topic') === options.has('all-topic-partitions'))
    throw new UsageError(
      'One and only one of the following options is required: topic, all-topic-partitions, path-to-json-file',
    );
  if (options.has('topic') !== options.has('partition'))
    throw new UsageError(
      options.has('topic')
        ? 'Missing required option(s): partition'
        : 'Option partition is only allowed if topic is used',
    );
  const typed = options.one('election-type')?.toUpperCase();
  if (typed !== 'UNCLEAN' && typed !== 'PREFERRED')
    throw new UsageError(`Cannot parse argument '${options.one('election-type') ?? ''}' of option election-type`);
  const partitions = options.has('all-topic-partitions')
    ? view.partitions
    : [{ topic: options.one('topic') ?? '', partition: options.number('partition') ?? 0 }];
  const elected: string[] = [];
  const unneeded: string[] = [];
  const failed: string[] = [];
  const suppressed: string[] = [];
  for (const { topic, partition } of partitions) {
    const name = `${topic}-${partition}`;
    const response = yield { type: 'electLeaders', electionType: typed, topic, partition };
    if (response.ok) elected.push(name);
    else if (response.error === 'ElectionNotNeededException') unneeded.push(name);
    else {
      const { text } = new ToolError(response.error, response.message);
      failed.push(`Error completing leader election (${typed}) for partition: ${name}: ${text}`);
      suppressed.push(`\tSuppressed: ${text}`);
    }
  }
  const summary = `${failed.length} replica(s) could not be elected`;
  return [
    ...(elected.length === 0
      ? []
      : [`Successfully completed leader election (${typed}) for partitions ${elected.join(', ')}`]),
    // In an election for all partitions, the broker omits these from its response.
    ...(unneeded.length === 0 || options.has('all-topic-partitions')
      ? []
      : [`Valid replica already elected for partitions ${unneeded.join(', ')}`]),
    ...failed,
    ...(failed.length === 0 ? [] : [summary]),
    ...(failed.length === 0 || release !== '4.4'
      ? []
      : [`org.apache.kafka.tools.AdminCommandFailedException: ${summary}`, ...suppressed, '']),
  ];
}

const OFFSETS_FILE = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    version: v.optional(v.literal(1)),
    partitions: v.array(v.object({ topic: v.string(), partition: v.number(), offset: v.number() })),
  }),
);

/** Implements kafka-delete-records.sh (DeleteRecordsCommand). */
export function* kafkaDeleteRecords(options: ToolOptions): ToolRun {
  options.require('offset-json-file');
  const parsed = v.safeParse(OFFSETS_FILE, options.one('offset-json-file'));
  if (!parsed.success) {
    const [issue] = parsed.issues;
    throw new ToolError(
      'AdminOperationException',
      `Invalid offset json file at ${v.getDotPath(issue) ?? 'its top level'}: ${issue.message}`,
    );
  }
  const { partitions } = parsed.output;
  const duplicates = findDuplicates(partitions.map(partitionName));
  if (duplicates.length > 0)
    throw new ToolError(
      'AdminCommandFailedException',
      `Offset json file contains duplicate topic partitions: ${duplicates.join(',')}`,
    );
  const lines = ['Executing records delete operation', 'Records delete operation completed:'];
  for (const { topic, partition, offset } of partitions) {
    const response = yield { type: 'deleteRecords', topic, partition, beforeOffset: offset };
    lines.push(
      response.ok
        ? response.text
        : `partition: ${topic}-${partition}\terror: ${new ToolError(response.error, response.message).text}`,
    );
  }
  return lines;
}
