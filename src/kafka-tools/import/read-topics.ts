import { DescriptionProblem, type DescribedPartition, type DescribedTopic } from './described-cluster.ts';

/**
 * Matches the fields of `kafka-topics.sh --describe` in old and new versions. They are separated by tabs, or by spaces
 * when copied from a terminal.
 */
const FIELD =
  /(?:^|\s)(Topic|TopicId|PartitionCount|ReplicationFactor|Configs|Partition|Leader|Replicas|Isr|Elr|LastKnownElr|Adding Replicas|Removing Replicas|Offline|MarkedForDeletion):[ \t]*/g;

export interface TopicLines {
  /** Consumes a line. Returns true if it belongs to this tool's output. */
  take(line: string, number: number): boolean;
  topics(): readonly DescribedTopic[];
}

interface Seen {
  readonly configs: Readonly<Record<string, string>>;
  readonly partitions: Map<number, DescribedPartition>;
}

/**
 * Creates a line-by-line parser for the output of `kafka-topics.sh --describe`. It throws an error with the line number
 * for invalid input.
 */
export function newTopicLines(): TopicLines {
  const seen = new Map<string, Seen>();
  const seenOf = (topic: string): Seen => {
    const known = seen.get(topic) ?? { configs: {}, partitions: new Map() };
    seen.set(topic, known);
    return known;
  };
  // If a topic is described twice, the last description wins.
  const beginTopic = (topic: string, configs: Seen['configs']): void =>
    void seen.set(topic, { configs, partitions: new Map() });
  let last = { topic: '', partition: -1, line: -1 };
  return {
    take: (line, number) => {
      if (!/^\s*Topic:/.test(line)) return false;
      const fields = fieldsOf(line);
      const topic = fields.get('Topic') ?? '';
      if (topic === '') throw new DescriptionProblem(number, 'expected the name of a topic after "Topic:"');
      const partition = fields.get('Partition');
      if (partition === undefined) beginTopic(topic, configsOf(fields.get('Configs') ?? ''));
      else {
        const read = partitionOf(fields, number);
        // Only an immediate repeat is an error. A later one comes from another report, such as
        // --under-replicated-partitions, which prints no topic line.
        if (last.topic === topic && last.partition === read.partition && last.line === number - 1)
          throw new DescriptionProblem(number, `partition ${read.partition} of ${topic} is described twice`);
        last = { topic, partition: read.partition, line: number };
        seenOf(topic).partitions.set(read.partition, read);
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

function fieldsOf(line: string): Map<string, string> {
  const marks = [...line.matchAll(FIELD)];
  return new Map(
    marks.map((mark, i) => {
      const from = mark.index + mark[0].length;
      return [mark[1] ?? '', line.slice(from, marks[i + 1]?.index ?? line.length).trim()];
    }),
  );
}

function partitionOf(fields: ReadonlyMap<string, string>, line: number): DescribedPartition {
  const partition = wholeNumber(fields.get('Partition') ?? '');
  if (partition === null)
    throw new DescriptionProblem(
      line,
      `expected a partition's number, got "${shortened(fields.get('Partition') ?? '')}"`,
    );
  const replicas = idsOf(fields.get('Replicas'), 'Replicas', line);
  if (replicas.length === 0)
    throw new DescriptionProblem(line, 'expected the replicas of the partition, as "Replicas: 1,2,3"');
  const led = fields.get('Leader') ?? '';
  const leader = led === 'none' || led === '-1' ? null : wholeNumber(led);
  if (leader === null && led !== 'none' && led !== '-1')
    throw new DescriptionProblem(line, `expected a broker's id or none after "Leader:", got "${shortened(led)}"`);
  if (leader !== null && !replicas.includes(leader))
    throw new DescriptionProblem(line, `the leader ${leader} is none of the replicas`);
  const isr = idsOf(fields.get('Isr'), 'Isr', line);
  const [adding = [], removing = []] = ['Adding Replicas', 'Removing Replicas'].map((field) =>
    idsOf(fields.get(field) ?? '', field, line),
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

function idsOf(text: string | undefined, field: string, line: number): number[] {
  if (text === undefined) throw new DescriptionProblem(line, `expected "${field}:" in the line of a partition`);
  if (text === '') return [];
  const ids = text.split(',').map((one) => wholeNumber(one.trim()));
  if (ids.some((id) => id === null) || new Set(ids).size < ids.length)
    throw new DescriptionProblem(line, `expected brokers such as 1,2,3 after "${field}:", got "${shortened(text)}"`);
  return ids.filter((id) => id !== null);
}

/** Parses a config list. `a=1,b=x,y` has two configs, since a comma only separates them before the next name. */
function configsOf(text: string): Readonly<Record<string, string>> {
  const entries = text.split(/,(?=[a-z][a-z0-9.]*=)/).flatMap((one): [string, string][] => {
    const equals = one.indexOf('=');
    return equals < 1 ? [] : [[one.slice(0, equals).trim(), one.slice(equals + 1).trim()]];
  });
  return Object.fromEntries(entries);
}

export function wholeNumber(text: string): number | null {
  return /^\d{1,9}$/.test(text) ? Number(text) : null;
}

export function shortened(text: string): string {
  return text.length <= 40 ? text : `${text.slice(0, 37)}...`;
}
