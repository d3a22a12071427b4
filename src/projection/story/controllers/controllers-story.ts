import { assert } from '../../../engine/kernel/assert.ts';
import type { TraceRecord } from '../../../engine/machine/contract.ts';
import type { World } from '../../../engine/world/world-state.ts';
import type { EnsembleView } from '../../quorum/ensemble-view.ts';
import type { RaftView } from '../../quorum/raft-view.ts';
import type { StoryBuilder } from '../story-builder.ts';
import type { StoryRules } from '../story-rules.ts';
import { describeControlPacket } from './describe-control-packet.ts';
import { EnsembleSteps } from './ensemble-steps.ts';
import { projectEnsemble } from './project-ensemble.ts';
import { projectRaft } from './project-raft.ts';
import { RaftSteps } from './raft-steps.ts';

const LOGGED_EVENTS: ReadonlySet<TraceRecord['event']['type']> = new Set([
  // These decide which messages are lost.
  'ProcessKilled',
  'ProcessExited',
  'PoweredOff',
  'PoweredOn',
  'FaultTriggered',

  'RaftRoleChanged',
  'RaftVoteCast',
  'MetadataBatchAppended',
  'MetadataReplayed',
  'MetadataRecordsCommitted',
  'MetadataLogTruncated',
  'MetadataSnapshotFetched',
  'ControllerActivated',
  'BrokerSessionExpired',

  'ZooKeeperSessionExpiring',
  'ZooKeeperSessionClosed',
  'ZooKeeperLeaderEstablished',
  'ZooKeeperQuorumLost',
  'ControllerElected',
  'ControllerResigned',
  'BrokerFailureHandled',
  'LeaderElected',
  'IsrChanged',
]);

export const CONTROLLERS_RULES: StoryRules = {
  describe: describeControlPacket,
  isLogged: (_, { event }) => LOGGED_EVENTS.has(event.type),
  newDetector: ({ focus }, frame, world) =>
    world.scenario.cluster.mode === 'kraft' ? new RaftSteps(frame, world) : new EnsembleSteps(frame, focus),
};

/** Returns what Controllers draws. The builder must follow `CONTROLLERS_RULES`, and have read up to the world's time. */
export function projectControllers(world: World, { changes }: StoryBuilder): RaftView | EnsembleView {
  if (changes instanceof RaftSteps) return projectRaft(world, changes.history);
  assert(changes instanceof EnsembleSteps, 'the story of Controllers');
  return projectEnsemble(world, changes.history);
}
