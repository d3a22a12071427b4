import type { BrokerState } from '../state/broker-state.ts';
import { type CommittedOffset, isEmptyGroup } from '../groups/group.ts';
import { type ConsumerMember, assignedKey } from '../groups/consumer-group.ts';
import type { ErrorName } from '../../protocol/errors.ts';
import { type MemberIdentity, generationError } from './member-checks.ts';
import { findTopic } from '../metadata/metadata-cache.ts';
import type { OffsetFetchRequestOffsetFetchRequestGroup } from '../../protocol/generated/offset-fetch-request.ts';
import type { OffsetWrite } from '../state/group-writes.ts';
import { ZERO_UUID } from '../../protocol/codec.ts';
import { findConsumerGroup } from './consumer-group-work.ts';
import { findGroup } from './group-work.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { findShareGroup } from '../shares/share-state.ts';

/** The sender and the partitions of an OffsetCommit or TxnOffsetCommit request. */
interface Committer extends MemberIdentity, Pick<OffsetWrite, 'api' | 'groupId' | 'generationId'> {
  readonly partitions: readonly Pick<CommittedOffset, 'topic' | 'partition' | 'metadata'>[];
}

/** Earlier versions report GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH as ILLEGAL_GENERATION. */
const FIRST_VERSION_WITH_MEMBER_EPOCH = { OffsetCommit: 9, TxnOffsetCommit: 6 } as const;

/** Returns why the sender may not commit these offsets, or null (OffsetMetadataManager.validateOffsetCommit). */
export function commitError(state: BrokerState, commit: Committer, version: number): ErrorName | null {
  const { api, generationId, memberId } = commit;
  const group = findGroup(state, commit.groupId);
  const isTransactional = api === 'TxnOffsetCommit';
  const knowsEpochs = version >= FIRST_VERSION_WITH_MEMBER_EPOCH[api];
  if (findShareGroup(state, commit.groupId) !== null) return 'GROUP_ID_NOT_FOUND';
  // A client without a generation uses the group only to store offsets.
  if (generationId < 0 && (group === null || isEmptyGroup(group))) return null;
  if (group === null) {
    if (state.features.release === '3.9') return isTransactional ? 'UNKNOWN_MEMBER_ID' : 'ILLEGAL_GENERATION';
    return knowsEpochs ? 'GROUP_ID_NOT_FOUND' : 'ILLEGAL_GENERATION';
  }
  // A producer may know only the group id.
  if (generationId < 0 && memberId === '' && commit.groupInstanceId === null)
    return isTransactional ? null : 'UNKNOWN_MEMBER_ID';
  if (group.consumer === null)
    return (
      generationError(group, commit) ??
      (!isTransactional && group.state === 'CompletingRebalance' ? 'REBALANCE_IN_PROGRESS' : null)
    );
  const member = mapGet(group.consumer.members, memberId);
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  if (!isTransactional && !knowsEpochs && member.classic === null) return 'UNSUPPORTED_VERSION';
  if (isValidEpoch(member, commit, state)) return null;
  return knowsEpochs ? staleEpochError(member) : 'ILLEGAL_GENERATION';
}

/** Accepts the member's epoch, and an older one in which it already had the partitions that it still has (KIP-1251). */
function isValidEpoch(
  member: ConsumerMember,
  { generationId, partitions }: Committer,
  { metadata, config }: BrokerState,
): boolean {
  if (generationId >= member.memberEpoch) return generationId === member.memberEpoch;
  // A partition with too much metadata is rejected before its epoch is checked.
  const kept = partitions.filter((each) => each.metadata.length <= config.groups.offsetMetadataMaxBytes);
  return kept.every(({ topic, partition }) => {
    const key = assignedKey(findTopic(metadata, topic)?.topicId ?? ZERO_UUID, partition);
    return generationId >= (member.assignmentEpochs[key] ?? Infinity);
  });
}

function staleEpochError({ classic }: ConsumerMember): ErrorName {
  return classic === null ? 'STALE_MEMBER_EPOCH' : 'ILLEGAL_GENERATION';
}

/** Validates the member that an OffsetFetch request names, if any (ConsumerGroup.validateOffsetFetch). */
export function offsetFetchError(
  state: BrokerState,
  { groupId, memberId, memberEpoch }: OffsetFetchRequestOffsetFetchRequestGroup,
): ErrorName | null {
  const group = findConsumerGroup(state, groupId);
  if (group === null || (memberId === null && memberEpoch < 0)) return null;
  const member = mapGet(group.members, memberId ?? '');
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  return member.memberEpoch === memberEpoch ? null : staleEpochError(member);
}
