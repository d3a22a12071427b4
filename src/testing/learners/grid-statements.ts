import { numbersIn, type Statement, type Subject } from './statements.ts';

type CellSubject = Subject & { readonly id: number };

function actsAsLeader({ oracle, key, id }: CellSubject): boolean {
  return oracle.replica(key, id)?.role.kind === 'leader';
}

/** Returns the ISR of the working leader, or without one the controller's. */
function isrOf({ oracle, key, partition: { isr, replicas } }: Subject): readonly number[] {
  return oracle.workingLeader(key) === null ? isr.filter((id) => replicas.includes(id)) : oracle.knownIsr(key);
}

function isInIsr(cell: CellSubject): boolean {
  return isrOf(cell).includes(cell.id);
}

/** Statements in the name of a cell of Cluster, which its number follows after a `|`. */
export const CELL_STATEMENTS: readonly Statement<CellSubject>[] = [
  [/\d, leader(?:\||$)/g, ({ oracle, key, id }) => oracle.workingLeader(key) === id],
  [/\d, leader, /g, ({ oracle, partition, key, id }) => partition.leader === id && oracle.workingLeader(key) === null],
  [/, down/g, ({ oracle, id }) => oracle.isDown(id)],
  [/, paused/g, ({ oracle, id }) => oracle.status(id) === 'paused'],
  [/, starting/g, ({ oracle, id }) => !oracle.isDown(id) && oracle.status(id) !== 'paused'],
  [/, elected/g, (cell) => cell.partition.leader === cell.id && !actsAsLeader(cell)],
  [/, replaced/g, (cell) => cell.partition.leader !== cell.id && actsAsLeader(cell)],
  [
    /, in sync/g,
    (cell) => isInIsr(cell) && cell.partition.leader !== cell.id && cell.oracle.status(cell.id) === 'running',
  ],
  [/, preferred leader/g, ({ partition, id }) => partition.replicas[0] === id],
  [/, out of sync/g, (cell) => !isInIsr(cell) && cell.partition.replicas.includes(cell.id)],
  [/, eligible/g, ({ partition, id }) => partition.elr?.includes(id) === true],
  [/, being added/g, (cell) => cell.partition.adding.includes(cell.id) && !isInIsr(cell)],
  [
    /, being removed/g,
    ({ oracle, partition, key, id }) =>
      partition.removing.includes(id) || (!partition.replicas.includes(id) && oracle.replica(key, id) !== undefined),
  ],
  [
    /, deleted/g,
    ({ oracle, partition, key, id }) => !partition.replicas.includes(id) && oracle.replica(key, id) === undefined,
  ],
  [
    /, (?:log directory offline|being created)/g,
    ({ oracle, key, id }) => oracle.replica(key, id)?.role.kind !== 'follower',
  ],
  [
    /, (\d+) behind/g,
    ({ oracle, logs, key, id }, count) => {
      const stored = logs.highWatermark - +count;
      // The trace does not list the records that a power cut, a new disk or a deletion removed from a log.
      const hasLostData = oracle.trace.some(
        ({ host, event }) =>
          (['PoweredOff', 'DiskReplaced'].includes(event.type) || (event.type === 'ReplicaStopped' && event.deleted)) &&
          host === `b${id}`,
      );
      const endsThere = hasLostData && (oracle.replica(key, id)?.log.logEndOffset ?? stored) === stored;
      return stored >= 0 && (endsThere || !logs.isCommitted(id, stored));
    },
  ],
  [/\|(\d+)$/g, ({ oracle, key, id }, offset) => (oracle.replica(key, id)?.log.logEndOffset ?? +offset) === +offset],
];

/** Statements in the name of a row of Cluster. */
export const ROW_STATEMENTS: readonly Statement[] = [
  [/, (?:Unavailable|Changing leader)/g, ({ oracle, key }) => oracle.workingLeader(key) === null],
  [/, Changing leader/g, ({ oracle, partition }) => oracle.status(partition.leader ?? -1) === 'running'],
  [/, leader is down/g, ({ oracle, partition }) => oracle.isDown(partition.leader ?? -1)],
  [/, no leader/g, ({ partition }) => partition.leader === -1],
  [/, Rejects acks=all/g, ({ oracle, key }) => oracle.workingLeader(key) !== null && !oracle.acceptsWrites(key)],
  [
    /, Writes wait, for broker (\d+)/g,
    ({ oracle, partition, key }, ids) =>
      numbersIn(ids).every((id) => [...oracle.leaderIsr(key), ...partition.isr].includes(id)),
  ],
  [/, Under-replicated/g, (row) => isrOf(row).length < row.partition.replicas.length - row.partition.adding.length],
  [/, Reassigning/g, ({ partition: { adding, removing } }) => adding.length + removing.length > 0],
  [
    /, (\d+) of (\d+) in sync/g,
    (row, count, all) => {
      const { replicas, adding } = row.partition;
      return (
        isrOf(row).filter((id) => !adding.includes(id)).length === +count && replicas.length - adding.length === +all
      );
    },
  ],
  [
    /^\S+, \d+ of \d+ in sync$/g,
    ({ oracle, partition, key }) =>
      oracle.workingLeader(key) !== null &&
      oracle.stalledFollowers(key).length === 0 &&
      partition.replicas.every((id) => oracle.knownIsr(key).includes(id)),
  ],
];
