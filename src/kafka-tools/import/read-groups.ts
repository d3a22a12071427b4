import type { DescribedGroup, DescribedMember } from './described-cluster.ts';
import { wholeNumber } from './read-topics.ts';

/** Which table of `kafka-consumer-groups.sh --describe` is being read: it prints its heads again for every group. */
type Table = 'offsets' | 'members' | 'state';

export interface GroupLines {
  /** True when the line was one of this tool's. */
  take(line: string): boolean;
  groups(): readonly DescribedGroup[];
}

interface Seen {
  assignor: string | null;
  hasOffsets: boolean;
  isActive: boolean;
  readonly members: Map<string, DescribedMember>;
  readonly partitionCounts: Map<string, number>;
}

/** False for cells that are no row of the table: a table has no end, and anything may be printed after it. */
type RowReader = (cells: readonly string[], seenOf: SeenOf) => boolean;
type SeenOf = (group: string) => Seen;

const ROW_READERS: Readonly<Record<Table, RowReader>> = { offsets: takeOffsets, members: takeMember, state: takeState };

/** Collects what `kafka-consumer-groups.sh --describe` prints, also with `--members` and `--state`. */
export function newGroupLines(): GroupLines {
  const seen = new Map<string, Seen>();
  let table: Table | null = null;
  const seenOf = (group: string): Seen => {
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
      if (group === undefined) return table !== null && ROW_READERS[table](line.trim().split(/\s+/), seenOf);
      seenOf(group).isActive = standing === 'is rebalancing';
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

/** A member without partitions has no topic; a client id may be blank. */
function takeOffsets(cells: readonly string[], seenOf: SeenOf): boolean {
  const [name = '', topic = '', number = '', committed = '', , , consumerId = '-', , ...client] = cells;
  if (cells.length < 8 || !cells.slice(2, 6).every((cell) => /^-?\d*$/.test(cell))) return false;
  const group = seenOf(name);
  const partition = wholeNumber(number);
  if (topic !== '-' && partition !== null)
    group.partitionCounts.set(topic, Math.max(partition + 1, group.partitionCounts.get(topic) ?? 0));
  if (committed !== '-') group.hasOffsets = true;
  if (consumerId !== '-') addMember(group, { consumerId, clientId: client.join(' '), instanceId: null });
  return true;
}

/** Instance id and client id may be blank, so cells are counted from the host. */
function takeMember(cells: readonly string[], seenOf: SeenOf): boolean {
  const [name = '', consumerId = '', third = ''] = cells;
  const host = [2, 3].find((i) => /\/[\w.:%[\]-]+$/.test(cells[i] ?? ''));
  const count = cells.findLastIndex((cell) => wholeNumber(cell) !== null);
  if (host === undefined || count <= host) return false;
  addMember(seenOf(name), {
    consumerId,
    clientId: cells.slice(host + 1, count).join(' '),
    instanceId: host === 2 || third === '-' ? null : third,
  });
  return true;
}

/** A group that is not stable has no strategy: then the column is blank. */
function takeState(cells: readonly string[], seenOf: SeenOf): boolean {
  const [name = '', , id = '', ...rest] = cells;
  const memberCount = wholeNumber(rest.at(-1) ?? '');
  if (!/^\(-?\d+\)$/.test(id) || memberCount === null) return false;
  const group = seenOf(name);
  group.isActive = memberCount > 0;
  if (rest.length === 3) group.assignor = rest[0] ?? null;
  return true;
}

function addMember(group: Seen, member: DescribedMember): void {
  const before = group.members.get(member.consumerId);
  group.members.set(member.consumerId, { ...member, instanceId: member.instanceId ?? before?.instanceId ?? null });
}
