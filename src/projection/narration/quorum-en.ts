import type { RaftRoleReason, QuorumEventType } from '../../engine/control-plane/kraft/trace.ts';
import { type Span, span, say } from './sentence.ts';
import { type Templates, offsetRange, byteSize, partitionName, idList } from './format.ts';
import { pluralize } from '../words-en.ts';

const ROLE_REASONS: Readonly<Record<RaftRoleReason, string>> = {
  started: 'after starting',
  fetchTimeout: 'because it has not reached the leader for controller.quorum.fetch.timeout.ms',
  electionTimeout: 'because no leader was elected in time',
  leaderResigned: 'because the leader resigned',
  votesGranted: 'because a majority voted for it',
  votesRejected: 'because a majority refused to vote for it',
  discovered: 'after learning of the epoch or its leader',
  checkQuorum: 'because no majority of the voters fetches from it',
  shutdown: 'because it is shutting down',
  removedFromVoters: 'because it is no longer a voter',
};

function controller(nodeId: number): Span {
  return span('control', `Controller ${nodeId}`);
}

export const quorumInEnglish: Pick<Templates, QuorumEventType> = {
  RaftRoleChanged: ({ nodeId, role, epoch, leaderId, isVoter, reason }) =>
    say`${isVoter ? controller(nodeId) : `Node ${nodeId}, an observer,`} is now ${role}${role === 'Follower' ? ` of controller ${leaderId}` : ''} in quorum epoch ${epoch}, ${role === 'Candidate' && reason === 'votesGranted' ? 'because a majority granted its pre-vote' : ROLE_REASONS[reason]}.`,
  RaftVoteCast: ({ nodeId, candidateId, epoch, preVote, granted }) =>
    say`${controller(nodeId)} ${granted ? 'granted' : 'refused'} controller ${candidateId} its ${preVote ? 'pre-vote' : 'vote'} in quorum epoch ${epoch}.`,
  MetadataBatchAppended: ({ nodeId, baseOffset, endOffset }) =>
    say`Node ${nodeId} appended ${offsetRange(baseOffset, endOffset)} to its metadata log.`,
  MetadataLogTruncated: ({ nodeId, from, to }) =>
    say`Node ${nodeId} ${span('out', 'truncated')} its metadata log from offset ${from} to ${to}, because those records were never committed.`,
  MetadataLogOpened: ({ nodeId, logEndOffset }) =>
    say`The metadata log of node ${nodeId} continues at offset ${logEndOffset}.`,
  MetadataReplayed: ({ nodeId, endOffset }) =>
    say`Node ${nodeId} replayed the metadata log through offset ${endOffset - 1}.`,
  MetadataSnapshotWritten: ({ nodeId, endOffset, sizeBytes }) =>
    say`Node ${nodeId} wrote a metadata snapshot of ${byteSize(sizeBytes)} at offset ${endOffset}.`,
  MetadataSnapshotFetched: ({ nodeId, leaderId, endOffset }) =>
    say`Node ${nodeId} fetched the metadata snapshot at offset ${endOffset} from controller ${leaderId}.`,
  MetadataRecordsCommitted: ({ metadataOffset, recordTypes }) =>
    say`The quorum committed ${pluralize(recordTypes.length, 'metadata record')} at offset ${metadataOffset}: ${[...new Set(recordTypes)].join(', ')}.`,
  ControllerActivated: ({ nodeId, controllerEpoch }) =>
    say`${controller(nodeId)} became the active controller in ${span('control', `quorum epoch ${controllerEpoch}`)}.`,
  ControllerDeactivated: ({ nodeId, controllerEpoch }) =>
    say`${controller(nodeId)} is no longer the active controller (quorum epoch ${controllerEpoch}).`,
  BrokerSessionExpired: ({ brokerId, sessionTimeoutMs }) =>
    say`The active controller has had ${span('out', 'no heartbeat')} from broker ${brokerId} for ${sessionTimeoutMs / 1000} s, and is fencing it.`,
  BrokerRegistrationRefused: ({ brokerId, error }) =>
    say`The active controller refused to register broker ${brokerId} (${error}), because the session of its previous process has not expired.`,
  UncleanShutdownDetected: ({ brokerId }) =>
    say`Broker ${brokerId} did not shut down cleanly and may have lost records, so the controller removes it from every ELR.`,
  BrokerFenced: ({ brokerId }) =>
    say`Broker ${brokerId} is ${span('out', 'fenced')}. It cannot lead a partition or join an ISR.`,
  BrokerUnfenced: ({ brokerId }) =>
    say`Broker ${brokerId} has caught up with the metadata log and is ${span('isr', 'unfenced')}.`,
  BrokerUnregistered: ({ brokerId }) => say`Broker ${brokerId} was ${span('out', 'unregistered')}.`,
  ElrChanged: (event) =>
    event.elr.length === 0
      ? say`${partitionName(event)} no longer has eligible leader replicas.`
      : say`The eligible leader replicas (ELR) of ${partitionName(event)} are [${idList(event.elr, '')}]. They are outside the ISR but have every committed record.`,
  VotersChanged: ({ voters }) => say`The quorum’s voters are controllers ${idList(voters, '')}.`,
  FeatureLevelChanged: ({ feature, level }) => say`The feature ${feature} is at level ${level}.`,
};
