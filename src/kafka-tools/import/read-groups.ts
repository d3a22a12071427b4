import type { DescribedGroup, DescribedMember } from './described-cluster.ts';
import { parseNonNegativeInt } from './read-topics.ts';

/**
 * The kind of `kafka-consumer-groups.sh --describe` table being parsed. The tool repeats the header for every group.
 */
type Table = 'offsets' | 'members' | 'state';

export interface GroupOutputParser {
  /** Consumes a line. Returns true if it belongs to this tool's output. */
  take(line: string): boolean;
  groups(): readonly DescribedGroup[];
}

interface ParsedGroup {
  assignor: string | null;
  hasOffsets: boolean;
  isActive: boolean;
  readonly members: Map<string, DescribedMember>;
  readonly partitionCounts: Map<string, number>;
}

/**
 * Parses a table row, or returns false if the cells are not one. Tables have no end marker, so anything may follow
 * them.
 */
type RowReader = (cells: readonly string[], getGroup: GroupLookup) => boolean;
type GroupLookup = (group: string) => ParsedGroup;

const ROW_READERS: Readonly<Record<Table, RowReader>> = {
  offsets: parseOffsetsRow,
  members: parseMemberRow,
  state: parseStateRow,
};

/** Creates a parser for the output of `kafka-consumer-groups.sh --describe`, including `--members` and `--state`. */
export function createGroupOutputParser(): GroupOutputParser {
  const seen = new Map<string, ParsedGroup>();
  let table: Table | null = null;
  const getGroup = (group: string): ParsedGroup => {
    const known = seen.get(group) ?? {
      assignor: null,
      hasOffsets: false,
      isActive: false,
      members: new Map(),
      partitionCounts: new Map(),
    };
    seen.set(group, known);
    return known;
  };
  return {
    take: (line) => {
      const head = tableOf(line);
      if (head !== null) {
        table = head;
        return true;
      }
      const [, group, standing] =
        /^(?:Warning: )?Consumer group '(.+)' (has no active members|is rebalancing)\.$/.exec(line.trim()) ?? [];
      if (group === undefined) return table !== null && ROW_READERS[table](line.trim().split(/\s+/), getGroup);
      getGroup(group).isActive = standing === 'is rebalancing';
      return true;
    },
    groups: () =>
      [...seen].map(([group, { assignor, hasOffsets, isActive, members, partitionCounts }]) => ({
        group,
        assignor,
        hasOffsets,
        isActive,
        members: [...members.values()],
        topics: [...partitionCounts].map(([topic, partitionCount]) => ({ topic, partitionCount })),
      })),
  };
}

function tableOf(line: string): Table | null {
  if (!/^\s*GROUP\s/.test(line)) return null;
  if (/\sLOG-END-OFFSET\s/.test(line)) return 'offsets';
  if (/\sCOORDINATOR\s/.test(line)) return 'state';
  return /\sCONSUMER-ID\s/.test(line) ? 'members' : null;
}

/** Parses a row of the offsets table. A member without partitions has no topic, and the client id may be blank. */
function parseOffsetsRow(cells: readonly string[], getGroup: GroupLookup): boolean {
  const [name = '', topic = '', number = '', committed = '', , , consumerId = '-', , ...client] = cells;
  if (cells.length < 8 || !cells.slice(2, 6).every((cell) => /^-?\d*$/.test(cell))) return false;
  const group = getGroup(name);
  const partition = parseNonNegativeInt(number);
  if (topic !== '-' && partition !== null)
    group.partitionCounts.set(topic, Math.max(partition + 1, group.partitionCounts.get(topic) ?? 0));
  if (committed !== '-') group.hasOffsets = true;
  if (consumerId !== '-') addMember(group, { consumerId, clientId: client.join(' '), instanceId: null });
  return true;
}

/**
 * Parses a row of the members table. The instance id and client id may be blank, so cells are located relative to the
 * host.
 */
function parseMemberRow(cells: readonly string[], getGroup: GroupLookup): boolean {
  const [name = '', consumerId = '', third = ''] = cells;
  const host = [2, 3].find((i) => /\/[\w.:%[\]-]+$/.test(cells[i] ?? ''));
  const count = cells.findLastIndex((cell) => parseNonNegativeInt(cell) !== null);
  if (host === undefined || count <= host) return false;
  addMember(getGroup(name), {
    consumerId,
    clientId: cells.slice(host + 1, count).join(' '),
    instanceId: host === 2 || third === '-' ? null : third,
  });
  return true;
}

/** Parses a row of the state table. The strategy column is blank unless the group is stable. */
function parseStateRow(cells: readonly string[], getGroup: GroupLookup): boolean {
  const [name = '', , id = '', ...rest] = cells;
  const memberCount = parseNonNegativeInt(rest.at(-1) ?? '');
  if (!/^\(-?\d+\)$/.test(id) || memberCount === null) return false;
  const group = getGroup(name);
  group.isActive = memberCount > 0;
  if (rest.length === 3) group.assignor = rest[0] ?? null;
  return true;
}

function addMember(group: ParsedGroup, member: DescribedMember): void {
  const before = group.members.get(member.consumerId);
  group.members.set(member.consumerId, { ...member, instanceId: member.instanceId ?? before?.instanceId ?? null });
}
