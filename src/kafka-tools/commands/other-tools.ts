import { describeAssignment } from './describe-assignment.ts';
import { leaderLog } from './kafka-consumer-groups.ts';
import { matchingTopics } from './kafka-topics.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import { expectSuccess, ToolError, type ToolRun, type ToolContext } from './tool.ts';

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
export function* kafkaLeaderElection(options: ToolOptions, { view }: ToolContext): ToolRun {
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
  for (const { topic, partition } of partitions) {
    const name = `${topic}-${partition}`;
    const response = yield { type: 'electLeaders', electionType: typed, topic, partition };
    if (response.ok) elected.push(name);
    else if (response.error === 'ElectionNotNeededException') unneeded.push(name);
    else
      failed.push(
        `Error completing leader election (${typed}) for partition: ${name}: org.apache.kafka.common.errors.${response.error}: ${response.message}`,
      );
  }
  return [
    ...(elected.length === 0
      ? []
      : [`Successfully completed leader election (${typed}) for partitions ${elected.join(', ')}`]),
    // In an election for all partitions, the broker omits these from its response.
    ...(unneeded.length === 0 || options.has('all-topic-partitions')
      ? []
      : [`Valid replica already elected for partitions ${unneeded.join(', ')}`]),
    ...failed,
    ...(failed.length === 0 ? [] : [`${failed.length} replica(s) could not be elected`]),
  ];
}

/** Implements kafka-console-producer.sh for one record, read from `input`. Prints nothing on success. */
export function* kafkaConsoleProducer(options: ToolOptions, { view }: ToolContext, input: string): ToolRun {
  options.require('topic');
  const topic = options.one('topic') ?? '';
  const running = view.producers.filter((producer) => producer.process === 'running');
  const client = (running.find((producer) => producer.topic === topic) ?? running[0])?.host;
  if (client === undefined) return ['No producer is running. Add a producer first.'];
  const properties = new Map(
    options.all('property').map((text) => [text.split('=')[0], text.slice(text.indexOf('=') + 1)]),
  );
  const separator = properties.get('key.separator') ?? '\t';
  const at = properties.get('parse.key') === 'true' ? input.indexOf(separator) : null;
  if (at === -1) return [`org.apache.kafka.common.KafkaException: No key separator found on line number 1: '${input}'`];
  const [key, value] = at === null ? [null, input] : [input.slice(0, at), input.slice(at + separator.length)];
  expectSuccess(yield { type: 'produce', client, topic, partition: null, key, value });
  return [];
}
