import { assert, required } from '../../kernel/assert.ts';
import { compareStrings } from '../../kernel/order.ts';
import type { DescribeShareGroupOffsetsResponse } from '../../protocol/generated/describe-share-group-offsets-response.ts';
import type { ShareGroupDescribeResponseMember } from '../../protocol/generated/share-group-describe-response.ts';
import { flattenTopicIds } from '../../protocol/share-protocol.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import type { ShareGroupCommand } from './share-group-calls.ts';

type Cell = string | number;
/** A column's title and minimum width. */
type Column = readonly [title: string, width: number, shown?: 'verbose'];

const GROUP: Column = ['GROUP', 15];
const PARTITION: readonly Column[] = [GROUP, ['TOPIC', 15], ['PARTITION', 10]];
const COLUMNS = {
  offsets: [...PARTITION, ['LEADER-EPOCH', 13, 'verbose'], ['START-OFFSET', 13], ['LAG', 0]],
  members: [
    GROUP,
    ['CONSUMER-ID', 15],
    ['HOST', 15],
    ['CLIENT-ID', 15],
    ['#PARTITIONS', 12],
    ['MEMBER-EPOCH', 13, 'verbose'],
    ['ASSIGNMENT', 0],
  ],
  state: [
    GROUP,
    ['COORDINATOR (ID)', 25],
    ['STATE', 15],
    ['GROUP-EPOCH', 12, 'verbose'],
    ['ASSIGNMENT-EPOCH', 17, 'verbose'],
    ['#MEMBERS', 0],
  ],
  alterShareGroupOffsets: [...PARTITION, ['NEW-OFFSET', 0]],
  deleteShareGroupOffsets: [
    ['TOPIC', 15],
    ['STATUS', 0],
  ],
} as const satisfies Record<string, readonly Column[]>;

/** Returns what `kafka-share-groups` prints, which starts with an empty line, or null if another request is needed. */
export function shareGroupText(
  command: ShareGroupCommand,
  [found, described, offsets]: readonly ResponseFrame[],
): string | null {
  const { group: groupId } = command;
  if (command.type === 'deleteShareGroupOffsets') return table(command, [[command.topic, 'Successful']]);
  if (command.type === 'alterShareGroupOffsets')
    return table(
      command,
      Object.entries(command.offsets).map((entry) => [groupId, command.topic, ...entry]),
    );
  if ((command.report ?? 'offsets') === 'offsets') {
    if (offsets?.api !== 'DescribeShareGroupOffsets') return null;
    const rows = offsets.body.groups.flatMap(offsetRows);
    return rows.length === 0 ? `\nShare group '${groupId}' has no offset information.` : table(command, rows);
  }
  assert(found?.api === 'FindCoordinator' && described?.api === 'ShareGroupDescribe', 'a described group');
  const { members, groupState, groupEpoch, assignmentEpoch } = required(described.body.groups[0], 'a group');
  const remark = `\nShare group '${groupId}' has no active members.`;
  if (command.report === 'members')
    return members.length === 0
      ? remark
      : table(
          command,
          members.map((member) => [groupId, ...memberCells(member)]),
        );
  const { host, port, nodeId } = required(found.body.coordinators[0], 'a coordinator');
  return (
    (members.length === 0 ? `${remark}\n` : '') +
    table(command, [[groupId, `${host}:${port}  (${nodeId})`, groupState, groupEpoch, assignmentEpoch, members.length]])
  );
}

function offsetRows({ groupId, topics }: DescribeShareGroupOffsetsResponse['groups'][number]): Cell[][] {
  return [...topics]
    .sort((a, b) => compareStrings(a.topicName, b.topicName))
    .flatMap(({ topicName, partitions }) =>
      partitions
        .filter((one) => one.errorCode === 0)
        .sort((a, b) => a.partitionIndex - b.partitionIndex)
        .map(({ partitionIndex, leaderEpoch, startOffset, lag }) => [
          groupId,
          topicName,
          partitionIndex,
          ...[leaderEpoch, startOffset, lag].map((value) => (value < 0 || startOffset < 0 ? '-' : value)),
        ]),
    );
}

function memberCells({
  memberId,
  clientHost,
  clientId,
  memberEpoch,
  assignment,
}: ShareGroupDescribeResponseMember): Cell[] {
  const topics = assignment.topicPartitions
    .map(({ topicName, partitions }) => `${topicName}:${partitions.join(',')}`)
    .sort(compareStrings);
  return [
    memberId,
    clientHost,
    clientId,
    flattenTopicIds(assignment.topicPartitions).length,
    memberEpoch,
    topics.length === 0 ? '-' : topics.join(';'),
  ];
}

function table(command: ShareGroupCommand, rows: readonly (readonly Cell[])[]): string {
  const isDescription = command.type === 'describeShareGroup';
  const columns: readonly Column[] = COLUMNS[isDescription ? (command.report ?? 'offsets') : command.type];
  const shown = columns.flatMap(([, width, only], i) =>
    only === undefined || (isDescription && command.verbose === true)
      ? [{ i, width: Math.max(width, ...rows.map((row) => String(row[i]).length)) }]
      : [],
  );
  return [columns.map(([title]) => title), ...rows]
    .map(
      (row) =>
        `\n${shown
          .map(({ i, width }) => String(row[i]).padEnd(width))
          .join(' ')
          .trimEnd()}`,
    )
    .join('');
}
