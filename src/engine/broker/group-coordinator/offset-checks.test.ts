import { expect, test } from 'vitest';
import { BILLING } from './groups.test-support.ts';
import { KRAFT_FEATURES } from '../../protocol/features.ts';
import { Members } from './consumer-groups.test-support.ts';
import { commitError } from './offset-checks.ts';
import { errorName } from '../../protocol/errors.ts';
import { offsetFetchRequest } from '../../protocol/generated/offset-fetch-request.ts';

/** Returns a group whose member `a` received `orders-0` in epoch 2 and is now in epoch 3, as is `b` without partitions. */
function twoMembers(): Members {
  const members = new Members(1, KRAFT_FEATURES);
  members.join('a');
  members.join('b');
  members.beat({ memberId: 'a', memberEpoch: 2 });
  return members;
}

test.each([
  ['OffsetCommit', 9, BILLING, 'a', 2, null],
  ['OffsetCommit', 9, BILLING, 'a', 1, 'STALE_MEMBER_EPOCH'],
  ['OffsetCommit', 9, BILLING, 'b', 2, 'STALE_MEMBER_EPOCH'],
  ['OffsetCommit', 8, BILLING, 'a', 3, 'UNSUPPORTED_VERSION'],
  ['OffsetCommit', 9, BILLING, '', -1, 'UNKNOWN_MEMBER_ID'],
  ['OffsetCommit', 8, 'other', 'a', 3, 'ILLEGAL_GENERATION'],
  ['OffsetCommit', 9, 'other', 'a', 3, 'GROUP_ID_NOT_FOUND'],
  ['TxnOffsetCommit', 5, BILLING, 'a', 2, null],
  ['TxnOffsetCommit', 5, BILLING, '', -1, null],
  ['TxnOffsetCommit', 5, BILLING, 'a', 4, 'ILLEGAL_GENERATION'],
  ['TxnOffsetCommit', 6, BILLING, 'a', 4, 'STALE_MEMBER_EPOCH'],
  ['TxnOffsetCommit', 5, 'other', 'a', 3, 'ILLEGAL_GENERATION'],
  ['TxnOffsetCommit', 6, 'other', 'a', 3, 'GROUP_ID_NOT_FOUND'],
] as const)('%s %i to group %s from "%s" in epoch %i has the error %s', (...row) => {
  const [api, version, groupId, memberId, generationId, expected] = row;
  const commit = {
    api,
    groupId,
    memberId,
    generationId,
    groupInstanceId: null,
    partitions: [{ topic: 'orders', partition: 0, metadata: '' }],
  };
  expect(commitError(twoMembers().calls.broker.state, commit, version)).toBe(expected);
});

test.each([
  ['a', 3, 'NONE'],
  ['a', 2, 'STALE_MEMBER_EPOCH'],
  ['x', 3, 'UNKNOWN_MEMBER_ID'],
])('OffsetFetch from %s in epoch %i gets %s', (memberId, memberEpoch, expected) => {
  const body = offsetFetchRequest({ groups: [{ groupId: BILLING, memberId, memberEpoch, topics: null }] });
  expect(errorName(twoMembers().calls.send('OffsetFetch', body).response?.groups[0]?.errorCode ?? -1)).toBe(expected);
});

test('OffsetDelete refuses a topic that a KIP-848 member subscribes to', () => {
  const { response } = twoMembers().calls.send('OffsetDelete', {
    groupId: BILLING,
    topics: [{ name: 'orders', partitions: [{ partitionIndex: 0 }] }],
  });
  expect(errorName(response?.topics[0]?.partitions[0]?.errorCode ?? -1)).toBe('GROUP_SUBSCRIBED_TO_TOPIC');
});
