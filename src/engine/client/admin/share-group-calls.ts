import type { QueuedRequest } from '../../network-client/contract.ts';
import { type ErrorName, errorName } from '../../protocol/errors.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { coordinatorRequest } from './reset-offsets.ts';

/** The admin commands behind `kafka-share-groups`. Each first finds the group's coordinator. */
export type ShareGroupCommand = { readonly commandId: number; readonly group: string } & (
  | {
      readonly type: 'describeShareGroup';
      readonly report?: 'offsets' | 'members' | 'state';
      readonly verbose?: boolean;
    }
  | {
      readonly type: 'alterShareGroupOffsets';
      readonly topic: string;
      readonly offsets: Readonly<Record<string, number>>;
    }
  | { readonly type: 'deleteShareGroupOffsets'; readonly topic: string }
);

const TYPES: readonly string[] = [
  'describeShareGroup',
  'alterShareGroupOffsets',
  'deleteShareGroupOffsets',
] satisfies ShareGroupCommand['type'][];

export function isShareGroupCommand(command: { readonly type: string }): command is ShareGroupCommand {
  return TYPES.includes(command.type);
}

/** Builds a command's next request. A group's offsets are requested once the group is known to exist. */
export function shareGroupRequest(
  command: ShareGroupCommand,
  common: Pick<QueuedRequest, 'node' | 'tag' | 'expectsResponse'>,
  responses: readonly ResponseFrame[],
): QueuedRequest {
  const groupId = command.group;
  if (responses.length === 0) return coordinatorRequest(groupId, common);
  if (command.type === 'describeShareGroup')
    return responses.length === 1
      ? { ...common, api: 'ShareGroupDescribe', body: { groupIds: [groupId], includeAuthorizedOperations: false } }
      : { ...common, api: 'DescribeShareGroupOffsets', body: { groups: [{ groupId, topics: null }] } };
  const topicName = command.topic;
  if (command.type === 'deleteShareGroupOffsets')
    return { ...common, api: 'DeleteShareGroupOffsets', body: { groupId, topics: [{ topicName }] } };
  const partitions = Object.entries(command.offsets).map(([partition, startOffset]) => ({
    partitionIndex: /^\d{1,9}$/.test(partition) ? Number(partition) : -1,
    startOffset,
  }));
  return { ...common, api: 'AlterShareGroupOffsets', body: { groupId, topics: [{ topicName, partitions }] } };
}

/** Extracts the first error from a response about a share group, or returns null for another API. */
export function shareResponseError({
  api,
  body,
}: ResponseFrame): { readonly error: ErrorName; readonly message: string | null } | null {
  const firstOf = (
    results: readonly { readonly errorCode: number; readonly errorMessage: string | null }[],
  ): ReturnType<typeof shareResponseError> => {
    const failed = results.find((result) => result.errorCode !== 0);
    return { error: errorName(failed?.errorCode ?? 0), message: failed?.errorMessage ?? null };
  };
  if (api === 'ShareGroupDescribe' || api === 'DescribeShareGroupOffsets') return firstOf(body.groups);
  if (api === 'DeleteShareGroupOffsets') return firstOf([body, ...body.responses]);
  return api === 'AlterShareGroupOffsets'
    ? firstOf([body, ...body.responses.flatMap(({ partitions }) => partitions)])
    : null;
}
