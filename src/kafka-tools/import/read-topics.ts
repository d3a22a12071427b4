import { DescriptionError, type DescribedPartition, type DescribedTopic } from './described-cluster.ts';

/**
 * Matches the fields of `kafka-topics.sh --describe` in old and new versions. They are separated by tabs, or by spaces
 * when copied from a terminal.
 */
const FIELD =
  /(?:^|\s)(Topic|TopicId|PartitionCount|ReplicationFactor|Configs|Partition|Leader|Replicas|Isr|Elr|LastKnownElr|Adding Replicas|Removing Replicas|Offline|MarkedForDeletion):[ \t]*/g;

export interface TopicOutputParser {
  /** Consumes a line. Returns true if it belongs to this tool's output. */
  take(line: string, number: number): boolean;
  topics(): readonly DescribedTopic[];
}

interface ParsedTopic {
  readonly configs: Readonly<Record<string, string>>;
  readonly partitions: Map<number, DescribedPartition>;
}

/**
 * Creates a line-by-line parser for the output of `kafka-topics.sh --describe`. It throws an error with the line number
 * for invalid input.
 */
export function createTopicOutputParser(): TopicOutputParser {
  const seen = new Map<string, ParsedTopic>();
  const getTopic = (topic: string): ParsedTopic => {
    const known = seen.get(topic) ?? { configs: {}, partitions: new Map() };
    seen.set(topic, known);
    return known;
  };
  // If a topic is described twice, the last description wins.
  const beginTopic = (topic: string, configs: ParsedTopic['configs']): void =>
    void seen.set(topic, { configs, partitions: new Map() });
  let last = { topic: '', partition: -1, line: -1 };
  return {
    take: (line, number) => {
      if (!/^\s*Topic:/.test(line)) return false;
      const fields = parseFields(line);
      const topic = fields.get('Topic') ?? '';
      if (topic === '') throw new DescriptionError(number, 'expected the name of a topic after "Topic:"');
      const partition = fields.get('Partition');
      if (partition === undefined) beginTopic(topic, parseConfigs(fields.get('Configs') ?? ''));
      else {
        const read = parsePartition(fields, number);
        // Only an immediate repeat is an error. A later one comes from another report, such as
        // --under-replicated-partitions, which prints no topic line.
        if (last.topic === topic && last.partition === read.partition && last.line === number - 1)
          throw new DescriptionError(number, `partition ${read.partition} of ${topic} is described twice`);
        last = { topic, partition: read.partition, line: number };
        getTopic(topic).partitions.set(read.partition, read);
      }
      return true;
    },
    topics: () =>
      [...seen].map(([topic, { configs, partitions }]) => ({
        topic,
        configs,
        partitions: [...partitions.values()].sort((a, b) => a.partition - b.partition),
      })),
  };
}

function parseFields(line: string): Map<string, string> {
  const marks = [...line.matchAll(FIELD)];
  return new Map(
    marks.map((mark, i) => {
      const from = mark.index + mark[0].length;
      return [mark[1] ?? '', line.slice(from, marks[i + 1]?.index ?? line.length).trim()];
    }),
  );
}

function parsePartition(fields: ReadonlyMap<string, string>, line: number): DescribedPartition {
  const partition = parseNonNegativeInt(fields.get('Partition') ?? '');
  if (partition === null)
    throw new DescriptionError(line, `expected a partition number, got "${truncate(fields.get('Partition') ?? '')}"`);
  const replicas = parseBrokerIds(fields.get('Replicas'), 'Replicas', line);
  if (replicas.length === 0)
    throw new DescriptionError(line, 'expected the replicas of the partition, as "Replicas: 1,2,3"');
  const led = fields.get('Leader') ?? '';
  const leader = led === 'none' || led === '-1' ? null : parseNonNegativeInt(led);
  if (leader === null && led !== 'none' && led !== '-1')
    throw new DescriptionError(line, `expected a broker id or none after "Leader:", got "${truncate(led)}"`);
  if (leader !== null && !replicas.includes(leader))
    throw new DescriptionError(line, `the leader ${leader} is not one of the replicas`);
  const isr = parseBrokerIds(fields.get('Isr'), 'Isr', line);
  const [adding = [], removing = []] = ['Adding Replicas', 'Removing Replicas'].map((field) =>
    parseBrokerIds(fields.get(field) ?? '', field, line),
  );
  const before = replicas.filter((id) => id === leader || !adding.includes(id));
  if (adding.length + removing.length === 0 || before.length === 0) return { partition, replicas, leader, isr };
  return {
    partition,
    replicas: before,
    leader,
    isr: isr.filter((id) => before.includes(id)),
    target: replicas.filter((id) => !removing.includes(id)),
  };
}

function parseBrokerIds(text: string | undefined, field: string, line: number): number[] {
  if (text === undefined) throw new DescriptionError(line, `expected "${field}:" in a partition's line`);
  if (text === '') return [];
  const ids = text.split(',').map((one) => parseNonNegativeInt(one.trim()));
  if (ids.some((id) => id === null) || new Set(ids).size < ids.length)
    throw new DescriptionError(line, `expected brokers such as 1,2,3 after "${field}:", got "${truncate(text)}"`);
  return ids.filter((id) => id !== null);
}

/** Parses a config list. `a=1,b=x,y` has two configs, since a comma only separates them before the next name. */
function parseConfigs(text: string): Readonly<Record<string, string>> {
  const entries = text.split(/,(?=[a-z][a-z0-9.]*=)/).flatMap((one): [string, string][] => {
    const equals = one.indexOf('=');
    return equals < 1 ? [] : [[one.slice(0, equals).trim(), one.slice(equals + 1).trim()]];
  });
  return Object.fromEntries(entries);
}

export function parseNonNegativeInt(text: string): number | null {
  return /^\d{1,9}$/.test(text) ? Number(text) : null;
}

function truncate(text: string): string {
  return text.length <= 40 ? text : `${text.slice(0, 37)}...`;
}
