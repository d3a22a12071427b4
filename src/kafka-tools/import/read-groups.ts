import type { DescribedGroup, DescribedMember } from './described-cluster.ts';
import { parseNonNegativeInt, parsePartitionNumber, parseTopicName } from './read-topics.ts';

/** A table of `kafka-consumer-groups.sh --describe`. The tool repeats the header for every group. */
interface Table {
  readonly kind: 'offsets' | 'members' | 'state';
  /** The columns after GROUP, which tables before Kafka 2.3 may lack. */
  readonly columns: readonly string[];
  readonly hasGroupColumn: boolean;
}

export interface GroupOutputParser {
  /** Consumes a line. Returns true if it belongs to this tool's output. */
  take(line: string, number: number): boolean;
  groups(): readonly DescribedGroup[];
}

interface ParsedGroup {
  assignor: string | null;
  hasOffsets: boolean;
  isActive: boolean;
  readonly isNamed: boolean;
  readonly members: Map<string, DescribedMember>;
  readonly partitionCounts: Map<string, number>;
}

interface Row {
  /** The cells after the group's name. */
  readonly cells: readonly string[];
  readonly columns: readonly string[];
  readonly line: number;
  readonly getGroup: () => ParsedGroup;
}

/** Each reader returns false if the cells are not a row. Tables have no end marker, so anything may follow them. */
const ROW_READERS: Readonly<Record<Table['kind'], (row: Row) => boolean>> = {
  offsets: parseOffsetsRow,
  members: parseMemberRow,
  state: parseStateRow,
};

/** The column names of Kafka 0.9 and of ConsumerOffsetChecker, and their later spelling. */
const OLD_COLUMNS: readonly (readonly [RegExp, string])[] = [
  [/\bPID\b/, 'PARTITION'],
  [/LOG END OFFSET|LOGSIZE/, 'LOG-END-OFFSET'],
  [/(?:CURRENT)? OFFSET/, ' CURRENT-OFFSET'],
  [/\bOWNER\b/, 'CONSUMER-ID'],
];

/** Creates a parser for the output of `kafka-consumer-groups.sh --describe`, including `--members` and `--state`. */
export function createGroupOutputParser(): GroupOutputParser {
  const seen = new Map<string, ParsedGroup>();
  let table: Table | null = null;
  /** The group that the last command or message named, for tables without a GROUP column. */
  let named: string | null = null;
  const unnamedTables = { offsets: 0, members: 0, state: 0 };
  const getGroup = (group: string, isNamed = true): ParsedGroup => {
    const known = seen.get(group) ?? {
      assignor: null,
      hasOffsets: false,
      isActive: false,
      isNamed,
      members: new Map(),
      partitionCounts: new Map(),
    };
    seen.set(group, known);
    return known;
  };
  const takeRow = ({ kind, columns, hasGroupColumn }: Table, text: string, line: number): boolean => {
    const cells = cellsOf(text);
    const name = hasGroupColumn ? (cells.shift() ?? '') : named;
    return ROW_READERS[kind]({
      cells,
      columns,
      line,
      getGroup: () => getGroup(name ?? `group-${unnamedTables[kind]}`, name !== null),
    });
  };
  return {
    take: (line, number) => {
      const header = parseHeader(line);
      if (header !== null) {
        table = header;
        if (!header.hasGroupColumn && named === null) unnamedTables[header.kind] += 1;
        return true;
      }
      const [, group, state] =
        /^(?:Warning: )?Consumer group ['`]?(.+?)['`]? (has no active members|is rebalancing)\.?$/.exec(line.trim()) ??
        [];
      if (group !== undefined) {
        named = group;
        getGroup(group).isActive = state === 'is rebalancing';
        return true;
      }
      const option = /--group[ =]+(?:"([^"]+)"|'([^']+)'|(\S+))/.exec(line);
      if (option === null) return table !== null && takeRow(table, line, number);
      named = option[1] ?? option[2] ?? option[3] ?? null;
      return false;
    },
    groups: () =>
      [...seen].map(([group, { members, partitionCounts, ...rest }]) => ({
        group,
        ...rest,
        members: [...members.values()],
        topics: [...partitionCounts].map(([topic, partitionCount]) => ({ topic, partitionCount })),
      })),
  };
}

/** Splits a row at spaces. Kafka 0.9 also puts a comma after each cell, and a Markdown table has bars. */
function cellsOf(line: string): string[] {
  return line.split(/,?\s|\|/).filter((cell) => cell !== '');
}

function parseHeader(line: string): Table | null {
  const names = cellsOf(OLD_COLUMNS.reduce((text, [old, name]) => text.replace(old, name), line.toUpperCase()));
  const hasGroupColumn = names[0] === 'GROUP';
  const columns = names.slice(hasGroupColumn ? 1 : 0);
  const has = (first: string, other: string): boolean => columns[0] === first && columns.includes(other);
  if (has('TOPIC', 'LOG-END-OFFSET')) return { kind: 'offsets', columns, hasGroupColumn };
  if (has('COORDINATOR', 'STATE')) return { kind: 'state', columns, hasGroupColumn };
  return has('CONSUMER-ID', 'HOST') ? { kind: 'members', columns, hasGroupColumn } : null;
}

/** Parses a row of the offsets table. A member without partitions has no topic, and the client id may be blank. */
function parseOffsetsRow({ cells, columns, line, getGroup }: Row): boolean {
  const memberColumn = columns.includes('CONSUMER-ID') ? columns.indexOf('CONSUMER-ID') : columns.length;
  const numbers = cells.slice(1, memberColumn);
  if (cells.length < memberColumn || !numbers.every((cell) => /^(-?\d*|unknown)$/.test(cell))) return false;
  const [topic = '-', partition = '-'] = cells;
  // The rule under the header of a Markdown table.
  if (/^-{2,}$/.test(topic)) return true;
  const group = getGroup();
  if (topic !== '-' && partition !== '-') addPartition(group, { topic, partition, line });
  if (/^\d/.test(cells[columns.indexOf('CURRENT-OFFSET')] ?? '')) group.hasOffsets = true;
  const [consumerId = '-', , client = ''] = cells.slice(memberColumn);
  // An OWNER cell is the client id and the host, as in `worker_/192.0.2.1`.
  const clientId = columns.includes('HOST') ? client : consumerId.replace(/_[^_]*\/.*/, '');
  if (!/^(-|none|null)$/.test(consumerId) && /^[\w-]/.test(consumerId))
    addMember(group, { consumerId, clientId, instanceId: null });
  return true;
}

/**
 * Parses a row of the members table. The instance id and client id may be blank, so cells are located relative to the
 * host.
 */
function parseMemberRow({ cells, line, getGroup }: Row): boolean {
  const [consumerId = '', second = ''] = cells;
  const host = [1, 2].find((i) => /\/[\w.:%[\]-]+$|^\d+(\.\d+){3}$/.test(cells[i] ?? ''));
  if (host === undefined) return false;
  const count = cells.findIndex((cell, i) => i > host && parseNonNegativeInt(cell) !== null);
  if (count < 0) return false;
  const group = getGroup();
  addMember(group, {
    consumerId,
    clientId: cells.slice(host + 1, count).join(' '),
    instanceId: host === 1 || second === '-' ? null : second,
  });
  // --verbose prints an assignment as `a(0,1), b(0)`, or since Kafka 4.0 as `a:0,1;b:0`.
  const assignment = cells.slice(count + 1).join(' ');
  for (const [, topic = '', partitions = ''] of assignment.matchAll(/(?<![\w.-])([\w.-]+)[(:](\d+(?:,\d+)*)/g))
    for (const partition of partitions.split(',')) addPartition(group, { topic, partition, line });
  return true;
}

/** Parses a row of the state table. The strategy column is blank unless the group is stable. */
function parseStateRow({ cells, getGroup }: Row): boolean {
  const [, id = '', ...rest] = cells;
  const memberCount = parseNonNegativeInt(rest.at(-1) ?? '');
  if (!/^\(-?\d+\)$/.test(id) || memberCount === null) return false;
  const group = getGroup();
  group.isActive = memberCount > 0;
  const [strategy = '-', state = ''] = rest;
  if (strategy !== '-' && /^[A-Z]/.test(state)) group.assignor = strategy;
  return true;
}

function addPartition(
  { partitionCounts }: ParsedGroup,
  { topic, partition, line }: { readonly topic: string; readonly partition: string; readonly line: number },
): void {
  const count = Math.max(parsePartitionNumber(partition, line) + 1, partitionCounts.get(topic) ?? 0);
  partitionCounts.set(parseTopicName(topic, line), count);
}

function addMember(group: ParsedGroup, member: DescribedMember): void {
  const before = group.members.get(member.consumerId);
  group.members.set(member.consumerId, { ...member, instanceId: member.instanceId ?? before?.instanceId ?? null });
}
