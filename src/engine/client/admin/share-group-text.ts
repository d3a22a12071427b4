import { assert, required } from '../../kernel/assert.ts';
import { compareStrings } from '../../kernel/order.ts';
import type { DescribeShareGroupOffsetsResponse } from '../../protocol/generated/describe-share-group-offsets-response.ts';
import type { ShareGroupDescribeResponseMember } from '../../protocol/generated/share-group-describe-response.ts';
import { flattenTopicIds } from '../../protocol/share-protocol.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import type { ShareGroupCommand } from './share-group-calls.ts';
import { type CommandOutput, changeOutput, reportOutput } from '../command-result.ts';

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
export function shareGroupOutput(
  command: ShareGroupCommand,
  responses: readonly ResponseFrame[],
): CommandOutput | null {
  const { group: groupId } = command;
  if (command.type === 'deleteShareGroupOffsets')
    return changeOutput('shareOffsetsDeleted', groupId, table(command, [[command.topic, 'Successful']]));
  if (command.type === 'alterShareGroupOffsets') {
    const rows = Object.entries(command.offsets).map((entry) => [groupId, command.topic, ...entry]);
    return changeOutput('shareOffsetsAltered', groupId, table(command, rows));
  }
  if ((command.report ?? 'offsets') !== 'offsets') return reportOutput(membershipText(command, responses));
  const last = responses.at(-1);
  return last?.api === 'DescribeShareGroupOffsets' ? offsetsOutput(command, last.body) : null;
}

function membershipText(
  command: Extract<ShareGroupCommand, { type: 'describeShareGroup' }>,
  [found, described]: readonly ResponseFrame[],
): string {
  const { group: groupId } = command;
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

function offsetsOutput(command: ShareGroupCommand, { groups }: DescribeShareGroupOffsetsResponse): CommandOutput {
  const found = groups
    .flatMap(({ topics }) => topics)
    .flatMap(({ topicName: topic, partitions }) =>
      partitions.map((one) => ({ ...one, topic, partition: one.partitionIndex })),
    )
    .filter((one) => one.errorCode === 0)
    .sort((a, b) => compareStrings(a.topic, b.topic) || a.partition - b.partition);
  const rows = found.map(({ topic, partition, leaderEpoch, startOffset, lag }) => [
    command.group,
    topic,
    partition,
    ...[leaderEpoch, startOffset, lag].map((value) => (value < 0 || startOffset < 0 ? '-' : value)),
  ]);
  const offsets = found.map(({ topic, partition, startOffset }) => ({
    topic,
    partition,
    committedOffset: startOffset < 0 ? null : startOffset,
  }));
  const text = rows.length === 0 ? `\nShare group '${command.group}' has no offset information.` : table(command, rows);
  return { text, result: { kind: 'shareOffsets', offsets } };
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
