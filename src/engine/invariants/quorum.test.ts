import { expect, test } from 'vitest';
import { appends, check, highWatermark, leads, type HostEvent, type TraceEvent } from './check.test-support.ts';

const at = (nodeId: number, event: object): HostEvent => [`c${nodeId}`, { nodeId, ...event } as TraceEvent];
const elected = (nodeId: number, epoch: number) =>
  at(nodeId, {
    type: 'RaftRoleChanged',
    role: 'Leader',
    epoch,
    leaderId: nodeId,
    isVoter: true,
    reason: 'votesGranted',
  });
const votes = (nodeId: number, candidateId: number, preVote = false) =>
  at(nodeId, { type: 'RaftVoteCast', candidateId, epoch: 1, preVote, granted: true });
const writes = (nodeId: number, baseOffset: number, epoch: number, batchCrc = baseOffset) =>
  at(nodeId, { type: 'MetadataBatchAppended', baseOffset, endOffset: baseOffset + 1, epoch, batchCrc });
const replays = (nodeId: number, endOffset: number, imageChecksum = 7) =>
  at(nodeId, { type: 'MetadataReplayed', endOffset, epoch: 1, imageChecksum });
const truncates = (nodeId: number, to: number) => at(nodeId, { type: 'MetadataLogTruncated', from: to + 1, to });

const committed = [elected(101, 1), writes(101, 0, 1), writes(102, 0, 1), replays(101, 1)];

test.each<[string, HostEvent[], string[]]>([
  ['a failover to a voter that has the committed record', [...committed, elected(102, 2), writes(102, 1, 2)], []],
  ['pre-votes for two candidates', [votes(103, 101, true), votes(103, 102, true)], []],
  ['the truncation of an uncommitted record', [...committed, writes(101, 1, 1), truncates(101, 1)], []],
  ['two leaders in one epoch', [elected(101, 1), elected(102, 1)], ['one-quorum-leader-an-epoch']],
  ['two votes in one epoch', [votes(103, 101), votes(103, 102)], ['one-quorum-leader-an-epoch']],
  ['different batches at one offset and epoch', [...committed, writes(103, 0, 1, 99)], ['metadata-log-matching']],
  ['a gap in a log', [...committed, writes(103, 1, 1)], ['metadata-log-matching']],
  ['a leader without the committed record', [...committed, elected(103, 2)], ['committed-metadata-survives']],
  ['the truncation of a committed record', [...committed, truncates(102, 0)], ['committed-metadata-survives']],
  [
    'a vote for a shorter log',
    [...committed, at(103, { ...elected(103, 2)[1], role: 'Candidate' }), at(102, { ...votes(102, 103)[1], epoch: 2 })],
    ['committed-metadata-survives'],
  ],
  ['different images at one offset', [...committed, replays(102, 1, 8)], ['equal-metadata-images']],
])('judges %s', (_, trace, violations) => {
  expect(check(trace).violations).toEqual(violations);
});

test('reports an ELR member that lacks a committed record, and accepts one that has them all', () => {
  const joinsElr = (brokerId: number) =>
    at(101, { type: 'ElrChanged', topic: 'orders', topicId: 'first', partition: 0, elr: [brokerId], previousElr: [] });
  const trace = [leads(1, 0, 0, [1, 2]), appends(1, 0, 0), appends(2, 0, 0, 100, 'follower'), highWatermark(1, 0, 1)];
  expect(check([...trace, joinsElr(2)]).violations).toEqual([]);
  expect(check([...trace, joinsElr(3)]).violations).toEqual(['elr-has-committed-records']);
});
