import { DescriptionError, type DescribedPartition, type DescribedTopic } from './described-cluster.ts';

/**
 * Matches the fields of `kafka-topics.sh --describe` in old and new versions. They are separated by tabs, or by spaces
 * when copied from a terminal.
 */
const FIELD =
  /(?<![\w.-])(Topic|TopicId|PartitionCount|ReplicationFactor|Configs|Partition|Leader|Replicas|Isr|Elr|LastKnownElr|Adding Replicas|Removing Replicas|Offline|Observers|LiveObservers|MarkedForDeletion) ?:/gi;
const TOPIC_LINE = /(?<![\w.-])Topic ?:\s*(?:[^\s:]+\s+)?(?:TopicId|PartitionCount|Partition) ?:/i;
/** Matches the start of a complete row, unlike a remark that only names a partition. */
const ROW_START = /(?<![\w.-])Topic ?:\s*[\w.-]+\s+(?:TopicId ?:|PartitionCount ?:|Partition ?:\s*\d+\s+Leader ?:)/gi;

/** The lines of `kcat -L`. */
const KCAT_HEADING = /^\s*(?:Metadata for .+ \(from broker |\d+ (?:brokers|topics):)/;
const KCAT_BROKER = /^\s*broker (\d{1,10}) at \S/;
const KCAT_TOPIC = /^\s*topic "(.*)" with (\d+) partitions?:/;
const KCAT_PARTITION = /^\s*partition (\S+), leader (\S+), replicas: ?(.*?), isrs: ?(.*?)(?:, ?[A-Za-z].*)?$/;

export interface TopicOutputParser {
  /** Consumes a line. Returns true if it belongs to this tool's output. */
  take(line: string, number: number): boolean;
  topics(): readonly DescribedTopic[];
  liveBrokers(): readonly number[];
}

/** The values of a line by lower-case field name. */
type Fields = ReadonlyMap<string, string>;

interface ParsedTopic extends Omit<DescribedTopic, 'topic' | 'partitions'> {
  readonly partitions: Map<number, DescribedPartition>;
}

/**
 * Creates a line-by-line parser for the output of `kafka-topics.sh --describe` and `kcat -L`. It throws an error with
 * the line number for invalid input.
 */
export function createTopicOutputParser(): TopicOutputParser {
  const seen = new Map<string, ParsedTopic>();
  const live = new Set<number>();
  let last = { topic: '', partition: -1, line: -1 };
  const takeFields = (fields: Fields, line: number): void => {
    const topic = parseTopicName(firstWord(fields.get('topic')), line);
    if (!fields.has('partition')) {
      // If a topic is described twice, the last description wins.
      seen.set(topic, parseSummary(fields, line));
      last = { topic, partition: -1, line };
      return;
    }
    const row = parsePartition(fields, line);
    // Only an immediate repeat is an error. A later one comes from another report, such as
    // --under-replicated-partitions, which prints no topic line.
    if (last.topic === topic && last.partition === row.partition && last.line === line - 1)
      throw new DescriptionError(line, `partition ${row.partition} of ${topic} is described twice`);
    last = { topic, partition: row.partition, line };
    const known = seen.get(topic) ?? { configs: {}, partitions: new Map() };
    seen.set(topic, known);
    known.partitions.set(row.partition, row);
    if (!fields.has('offline')) return;
    const offline = parseBrokerIds(fields, 'Offline', line);
    for (const id of row.replicas) live[offline.includes(id) ? 'delete' : 'add'](id);
  };
  return {
    take: (line, number) => {
      const broker = KCAT_BROKER.exec(line)?.[1];
      if (broker !== undefined) live.add(Number(broker));
      const fields = parseFields(line) ?? parseKcatFields(line, last.topic);
      if (fields !== null) takeFields(fields, number);
      return fields !== null || broker !== undefined || KCAT_HEADING.test(line);
    },
    topics: () =>
      [...seen]
        // kcat lists a topic that does not exist with no partitions.
        .filter(([, { partitionCount, partitions }]) => partitionCount !== 0 || partitions.size > 0)
        .map(([topic, { partitions, ...summary }]) => ({
          topic,
          ...summary,
          partitions: [...partitions.values()].sort((a, b) => a.partition - b.partition),
        })),
    liveBrokers: () => [...live],
  };
}

/** Splits a line that holds several rows, as text does that was posted outside a code block and lost its line breaks. */
export function splitJoinedTopicLines(text: string): readonly string[] {
  const starts = [...text.matchAll(ROW_START)].slice(1).map(({ index }) => index);
  return [0, ...starts].map((start, i) => text.slice(start, starts[i]));
}

/** Returns a topic's line joined with the next one if that is its wrapped remainder, or else null. */
export function joinWrappedTopicLine(line: string, next: string): string | null {
  if (line.length > 10_000 || !/^\s*Topic ?:/i.test(line) || /(?<![\w.-])Topic ?:/i.test(next)) return null;
  if (next.trimStart().search(FIELD) === 0) return `${line} ${next}`;
  const joined = line + next;
  const fieldCount = (text: string): number => text.match(FIELD)?.length ?? 0;
  const isSummary = /Configs:/.test(line);
  const isComplete = isSummary || /Isr:/i.test(line);
  // A remark on a line of its own may mention a field too, but a remainder starts with the rest of one word.
  const addsField = fieldCount(joined) > fieldCount(line) && (!isComplete || /^\S*\s*\w+( Replicas)?:/.test(next));
  const endsValue = line.length >= 50 && (isSummary ? /^[a-z\d.,=:*-]+\s*$/ : /^ ?([\d,]+|N?\/?A)\s*$/).test(next);
  return addsField || endsValue ? joined : null;
}

function parseFields(text: string): Fields | null {
  const start = text.search(TOPIC_LINE);
  if (start < 0) return null;
  // A remark after a comment marker or an arrow may mention any field.
  const [line = ''] = text.slice(start).split(/\s(?:# |<[-=]|←|\/\/)/, 1);
  const marks = [...line.matchAll(FIELD)];
  const entries = marks.map((mark, i): [string, string] => [
    (mark[1] ?? '').toLowerCase(),
    line.slice(mark.index + mark[0].length, marks[i + 1]?.index).trim(),
  ]);
  // The first value of a field wins, since a remark at the end of the line may repeat its name.
  return new Map(entries.toReversed());
}

function parseKcatFields(line: string, currentTopic: string): Fields | null {
  const [, topic, partitioncount = ''] = KCAT_TOPIC.exec(line) ?? [];
  if (topic !== undefined) return new Map(Object.entries({ topic, partitioncount }));
  const [, partition, leader = '', replicas = '', isr = ''] = KCAT_PARTITION.exec(line) ?? [];
  if (partition === undefined) return null;
  return new Map(Object.entries({ topic: currentTopic, partition, leader, replicas, isr }));
}

function parseSummary(fields: Fields, line: number): ParsedTopic {
  const count = fields.get('partitioncount');
  const replicationFactor = parseNonNegativeInt(firstWord(fields.get('replicationfactor')));
  return {
    configs: parseConfigs(fields.get('configs') ?? ''),
    ...(count === undefined ? {} : { partitionCount: parsePartitionNumber(firstWord(count), line) }),
    ...(replicationFactor === null ? {} : { replicationFactor }),
    partitions: new Map(),
  };
}

function parsePartition(fields: Fields, line: number): DescribedPartition {
  const partition = parsePartitionNumber(firstWord(fields.get('partition')), line);
  if (!fields.has('replicas')) throw new DescriptionError(line, 'expected "Replicas:" in a partition\'s line');
  const replicas = parseBrokerIds(fields, 'Replicas', line);
  if (replicas.length === 0)
    throw new DescriptionError(line, 'expected the replicas of the partition, as "Replicas: 1,2,3"');
  const leader = parseLeader(firstWord(fields.get('leader')), line);
  if (leader !== null && !replicas.includes(leader))
    throw new DescriptionError(line, `the leader ${leader} is not one of the replicas`);
  if (!fields.has('isr')) throw new DescriptionError(line, 'expected "Isr:" in a partition\'s line');
  const [inSync = [], adding = [], removing = [], observers = [], offline = []] = [
    'Isr',
    'Adding Replicas',
    'Removing Replicas',
    'Observers',
    'Offline',
  ].map((field) => parseBrokerIds(fields, field, line));
  const stranger = inSync.find((id) => !replicas.includes(id));
  if (stranger !== undefined)
    throw new DescriptionError(line, `broker ${stranger} is in the ISR but is not one of the replicas`);
  const following = leader === null ? [] : observers.filter((id) => replicas.includes(id) && !offline.includes(id));
  const isr = [...new Set([...inSync, ...following])];
  const row = {
    partition,
    replicas,
    leader,
    isr,
    ...parseElr(fields, { replicas, isr: inSync }, line),
    ...(observers.length > 0 ? { hasObservers: true } : {}),
  };
  const before = replicas.filter((id) => id === leader || !adding.includes(id));
  if (adding.length + removing.length === 0 || before.length === 0) return row;
  return {
    ...row,
    replicas: before,
    isr: isr.filter((id) => before.includes(id)),
    ...(row.elr === undefined ? {} : { elr: row.elr.filter((id) => before.includes(id)) }),
    target: replicas.filter((id) => !removing.includes(id)),
  };
}

/** Parses the ELR columns, which are `N/A` with ZooKeeper. A line that was cut off after `Elr:` reveals nothing. */
function parseElr(
  fields: Fields,
  { replicas, isr }: Pick<DescribedPartition, 'replicas' | 'isr'>,
  line: number,
): Pick<DescribedPartition, 'elr' | 'lastKnownElr'> {
  const text = fields.get('elr');
  if (text === undefined || text.startsWith('N/A') || (text === '' && !fields.has('lastknownelr'))) return {};
  const [elr, lastKnownElr] = [parseBrokerIds(fields, 'Elr', line), parseBrokerIds(fields, 'LastKnownElr', line)];
  const stranger = elr.find((id) => !replicas.includes(id) || isr.includes(id));
  if (stranger !== undefined)
    throw new DescriptionError(
      line,
      `broker ${stranger} is in the ELR but is ${isr.includes(stranger) ? 'also in the ISR' : 'not one of the replicas'}`,
    );
  return { elr, lastKnownElr };
}

function parseLeader(text: string, line: number): number | null {
  if (/^(none|-1)$/i.test(text)) return null;
  const leader = parseNonNegativeInt(text);
  if (leader === null)
    throw new DescriptionError(line, `expected a broker id or none after "Leader:", got "${truncate(text)}"`);
  return leader;
}

/** Parses a list of broker ids, which may be empty and may be followed by a remark. */
function parseBrokerIds(fields: Fields, field: string, line: number): number[] {
  const text = fields.get(field.toLowerCase()) ?? '';
  if (/^(?:$|N\/A|[^\w[-]|-[->\s])/.test(text)) return [];
  const [, list, rest = ''] = /^\[?(\d{1,10}(?:(?:,\d{1,10})+|(?:, \d{1,10})*))\]?(.*)/.exec(text) ?? [];
  const ids = list?.split(',').map(Number) ?? [];
  if (list === undefined || /^(?:\w|,\S|,$|[.,;\s]+\d[\d,\s]*$)/.test(rest) || new Set(ids).size < ids.length)
    throw new DescriptionError(line, `expected brokers such as 1,2,3 after "${field}:", got "${truncate(text)}"`);
  return ids;
}

/** Parses a config list. `a=1,b=x,y` has two configs, since a comma only separates them before the next name. */
export function parseConfigs(text: string): Readonly<Record<string, string>> {
  const entries = firstWord(text.replaceAll(', ', ','))
    .split(/,(?=[a-z][a-z0-9._-]*=)/)
    .flatMap((one): [string, string][] => {
      const equals = one.indexOf('=');
      return equals < 1 ? [] : [[one.slice(0, equals), one.slice(equals + 1)]];
    });
  return Object.fromEntries(entries);
}

export function parseTopicName(text: string, line: number): string {
  if (/^(?!\.\.?$)[\w.-]{1,249}$/.test(text)) return text;
  throw new DescriptionError(
    line,
    `expected the name of a topic, made of letters, digits, ".", "_" and "-", got "${truncate(text)}"`,
  );
}

/** Parses a partition's number or a topic's partition count. */
export function parsePartitionNumber(text: string, line: number): number {
  const value = parseNonNegativeInt(text);
  if (value === null) throw new DescriptionError(line, `expected a partition number, got "${truncate(text)}"`);
  return value;
}

/** Parses a topic's number of partitions or replicas. Nothing, or -1, selects the broker's default. */
export function parseCount(text: string | undefined, field: string, line: number): number | undefined {
  if (text === undefined || text === '' || text === '-1') return undefined;
  const count = parseNonNegativeInt(text) ?? 0;
  if (count === 0) throw new DescriptionError(line, `${field} must be a whole number above 0, got "${truncate(text)}"`);
  return count;
}

/** The number of nodes that can be read. Fewer are imported. */
export const MAX_NODES = 2000;

export function parseNodeCount(text: string, field: string, line: number): number {
  const count = parseNonNegativeInt(text);
  if (count === null || count > MAX_NODES)
    throw new DescriptionError(line, `${field} must be a whole number up to ${MAX_NODES}, got "${truncate(text)}"`);
  return count;
}

export function parseNonNegativeInt(text: string): number | null {
  return /^\d{1,10}$/.test(text) ? Number(text) : null;
}

function firstWord(text = ''): string {
  return text.split(/\s/, 1)[0] ?? '';
}

function truncate(text: string): string {
  return text.length <= 40 ? text : `${text.slice(0, 37)}...`;
}
