import type { TraceRecord } from '../../engine/machine/contract.ts';
import { voterCountOf } from '../view.ts';
import { factStep, findLastEvent, type ExplanationContext, type RecordOf } from './explanation-context.ts';
import type { WhyStep } from './why-view.ts';

/** How far back to replay for the votes. It covers several rounds of an election. */
const ELECTION_US = 20_000_000;

/** Names the votes that elected a KRaft controller, and explains the epochs that passed without one. */
export function voteSteps(context: ExplanationContext, won: RecordOf<'ControllerActivated'>): readonly WhyStep[] {
  const { nodeId } = won.event;
  const epoch: number = won.event.controllerEpoch;
  const { atUs } = won.id;
  const records: TraceRecord[] = [];
  context.replay(Math.max(0, atUs - ELECTION_US), atUs, { trace: (record) => void records.push(record) });
  const votes = records.filter(
    (record): record is RecordOf<'RaftVoteCast'> =>
      record.event.type === 'RaftVoteCast' &&
      record.event.granted &&
      !record.event.preVote &&
      record.event.epoch === epoch &&
      record.event.candidateId === nodeId,
  );
  const candidacies = records.filter(
    (record): record is RecordOf<'RaftRoleChanged'> =>
      record.event.type === 'RaftRoleChanged' && record.event.role === 'Candidate' && record.event.epoch === epoch - 1,
  );
  const voters = [...new Set([nodeId, ...votes.map(({ event }) => event.nodeId)])];
  const voterCount = voterCountOf(context.view.quorum);
  const candidates = [...new Set(candidacies.map(({ event }) => event.nodeId))].sort((a, b) => a - b);
  const first =
    1 + (findLastEvent(context.notableEvents, 'ControllerActivated', () => true, atUs)?.event.controllerEpoch ?? 0);
  const source = (by: TraceRecord = won) => ({ host: by.host, key: null, by });
  return [
    // Too few are found if the winner was paused for a long time before it counted them.
    ...(voters.length > voterCount / 2
      ? [factStep(context, { type: 'votes', nodeId, epoch, voters, voterCount }, source(votes.at(-1)))]
      : []),
    ...(first < epoch
      ? [factStep(context, { type: 'skippedEpochs', first, last: epoch - 1, candidates }, source(candidacies.at(-1)))]
      : []),
  ];
}
