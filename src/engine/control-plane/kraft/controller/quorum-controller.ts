import {
  type QuorumControllerConfig,
  type ControllerOperation,
  writeRecord,
  type QuorumControllerEffect,
  type ActiveController,
  type BrokerSession,
  QUORUM_CONTROLLER,
  nextRecordOffset,
} from './controller-state.ts';
import { newRecord } from '../records/metadata-record.ts';
import { balanceLeaders, electUncleanLeaders, alterPartitions, electRequestedLeaders } from './partitions.ts';
import { type RaftState, leaderHighWatermark, type RespondEffect, asControllerEpoch } from '../raft/raft-state.ts';
import type { Scope } from '../../../kernel/scope.ts';
import type { MetadataImage } from '../image/metadata-image.ts';
import { emptyMap, mapMin } from '../../../kernel/persistent-map.ts';
import { writeBootstrapRecords, updateFeatureLevels } from './feature-control.ts';
import {
  startBrokerSessions,
  fenceStaleBrokers,
  registerBroker,
  processHeartbeat,
  unregisterBroker,
  registerController,
  assignReplicasToDirs,
  allocateProducerIdBlock,
} from './brokers.ts';
import { required, assert } from '../../../kernel/assert.ts';
import { msToUs, type InstantUs, US_PER_MS } from '../../../kernel/units.ts';
import type { RequestFrame } from '../../../protocol/wire.ts';
import type { ResponseBodies, ApiName } from '../../../protocol/generated/apis.ts';
import { alterReassignments, listOngoingReassignments } from './reassignments.ts';
import { createRequestedTopics, createRequestedPartitions, deleteRequestedTopics } from './topics.ts';
import { alterRequestedConfigs } from './configs.ts';
import type { ApiOf } from '../../../protocol/api-handlers.ts';
import { unregisterController } from './unregister-controller.ts';
import { alterRequestedQuotas } from './client-quotas.ts';

const FENCE_TIMER = 'maybeFenceStaleBroker';
/** Kafka looks for expired sessions this many times per session timeout. */
const SESSION_CHECKS_PER_TIMEOUT = 8;

/** The periodic tasks by their names in Kafka (PeriodicTaskControlManager). */
const PERIODIC_TASKS: Readonly<
  Record<
    string,
    {
      readonly period: keyof QuorumControllerConfig & `${string}IntervalMs`;
      readonly run: (operation: ControllerOperation) => void;
    }
  >
> = {
  writeNoOpRecord: { period: 'noOpIntervalMs', run: (operation) => writeRecord(operation, newRecord('NoOpRecord')) },
  electPreferred: { period: 'preferredElectionIntervalMs', run: balanceLeaders },
  electUnclean: { period: 'uncleanElectionIntervalMs', run: electUncleanLeaders },
};

/** The parts of its node that the controller reads. */
export interface ControllerNode {
  readonly config: QuorumControllerConfig;
  readonly raft: RaftState;
  readonly scope: Scope<QuorumControllerEffect>;
}

/**
 * Follows the Raft client after each of its steps. The controller becomes active once its node leads and has replayed
 * everything before its own epoch, responds to the requests whose records are committed, and stands by again when the
 * leadership ends (QuorumController.claim, renounce).
 */
export function followRaftState(
  active: ActiveController | null,
  node: ControllerNode,
  committed: MetadataImage,
): ActiveController | null {
  const { raft, scope } = node;
  const leads = leaderHighWatermark(raft) >= 0;
  if (active === null) return leads ? activate(node, committed) : null;
  if (!leads || asControllerEpoch(raft.epoch) !== active.epoch) {
    for (const { response } of active.deferred)
      scope.effects.push({ type: 'notController', requestId: response.requestId });
    scope.effects.push({
      type: 'trace',
      event: { type: 'ControllerDeactivated', nodeId: node.config.nodeId, controllerEpoch: active.epoch },
    });
    return followRaftState(null, node, committed);
  }
  const due = active.deferred.filter(({ endOffset }) => endOffset <= raft.highWatermark);
  for (const { response } of due) scope.effects.push(response);
  return due.length === 0 ? active : { ...active, deferred: active.deferred.slice(due.length) };
}

function activate(node: ControllerNode, image: MetadataImage): ActiveController {
  const epoch = asControllerEpoch(node.raft.epoch);
  node.scope.effects.push({
    type: 'trace',
    event: { type: 'ControllerActivated', nodeId: node.config.nodeId, controllerEpoch: epoch },
  });
  for (const name of Object.keys(PERIODIC_TASKS)) scheduleTask(node, name);
  const active = {
    epoch,
    image,
    writtenOffset: 0,
    deferred: [],
    sessions: emptyMap<BrokerSession>(),
    checksSessions: false,
  };
  return runOperation(active, node, (operation) => {
    if (image.features.size === 0) writeBootstrapRecords(operation);
    startBrokerSessions(operation);
    return null;
  });
}

function scheduleTask({ config, scope }: ControllerNode, name: string): void {
  const periodMs = config[required(PERIODIC_TASKS[name], 'a periodic task').period];
  if (periodMs > 0)
    scope.effects.push({
      type: 'setTimer',
      owner: QUORUM_CONTROLLER,
      name,
      atUs: scope.context.nowUs + msToUs(periodMs),
    });
}

export function onQuorumControllerTimer(
  active: ActiveController,
  node: ControllerNode,
  name: string,
): ActiveController {
  const isFencing = name === FENCE_TIMER;
  if (!isFencing) scheduleTask(node, name);
  return runOperation(isFencing ? { ...active, checksSessions: false } : active, node, (operation) => {
    (PERIODIC_TASKS[name]?.run ?? fenceStaleBrokers)(operation);
    return null;
  });
}

export function onQuorumControllerRequest(
  active: ActiveController,
  node: ControllerNode,
  { requestId, frame }: { readonly requestId: number; readonly frame: RequestFrame },
): ActiveController {
  // TypeScript cannot correlate the API with its response.
  return runOperation(
    active,
    node,
    (operation) =>
      ({ type: 'respond', requestId, api: frame.api, body: handleRequest(operation, frame) }) as RespondEffect,
  );
}

/**
 * Runs one event and appends its records as a unit. Its response waits until those and all earlier records are committed,
 * because even a refusal may depend on records that a new leader could discard.
 */
function runOperation(
  active: ActiveController,
  node: ControllerNode,
  run: (operation: ControllerOperation) => RespondEffect | null,
): ActiveController {
  const { raft, scope, config } = node;
  const operation: ControllerOperation = {
    config,
    raft,
    scope,
    image: active.image,
    sessions: active.sessions,
    records: [],
  };
  const response = run(operation);
  const { image, sessions, records } = operation;
  const writtenOffset = records.length === 0 ? active.writtenOffset : nextRecordOffset(operation);
  // The records come before any change of the voters, because their offsets are already decided.
  if (records.length > 0) scope.effects.unshift({ type: 'appendRecords', records });
  let { deferred } = active;
  if (response !== null && writtenOffset > raft.highWatermark)
    deferred = [...deferred, { endOffset: writtenOffset, response }];
  else if (response !== null) scope.effects.push(response);
  return {
    epoch: active.epoch,
    image,
    writtenOffset,
    deferred,
    sessions,
    checksSessions: active.checksSessions || scheduleFencing(node, sessions),
  };
}

/** Sets the timer for the first periodic check at which a session can have expired. Returns false if there is no session. */
function scheduleFencing({ config, scope }: ControllerNode, sessions: ActiveController['sessions']): boolean {
  const expiresUs = mapMin(sessions, (session) => session.expiresUs ?? Infinity);
  if (expiresUs === Infinity) return false;
  scope.effects.push({
    type: 'setTimer',
    owner: QUORUM_CONTROLLER,
    name: FENCE_TIMER,
    atUs: fencingTimeUs(config, expiresUs),
  });
  return true;
}

/** Returns the time of the check that finds a session expired. */
export function fencingTimeUs({ sessionTimeoutMs }: QuorumControllerConfig, expiresUs: InstantUs): InstantUs {
  const periodUs = Math.max(US_PER_MS, msToUs(sessionTimeoutMs / SESSION_CHECKS_PER_TIMEOUT));
  return Math.ceil(expiresUs / periodUs) * periodUs;
}

function handleRequest(operation: ControllerOperation, frame: RequestFrame): ResponseBodies[ApiName] {
  switch (frame.api) {
    case 'BrokerRegistration':
      return registerBroker(operation, frame.body);
    case 'BrokerHeartbeat':
      return processHeartbeat(operation, frame.body);
    case 'UnregisterBroker':
      return unregisterBroker(operation, frame.body);
    case 'UnregisterController':
      return unregisterController(operation, frame.body);
    case 'ControllerRegistration':
      return registerController(operation, frame.body);
    case 'AssignReplicasToDirs':
      return assignReplicasToDirs(operation, frame.body);
    case 'AllocateProducerIds':
      return allocateProducerIdBlock(operation, frame.body);
    case 'AlterPartition':
      return alterPartitions(operation, frame.body);
    case 'ElectLeaders':
      return electRequestedLeaders(operation, frame.body);
    case 'AlterPartitionReassignments':
      return alterReassignments(operation, frame.body);
    case 'ListPartitionReassignments':
      return listOngoingReassignments(operation, frame.body);
    case 'CreateTopics':
      return createRequestedTopics(operation, frame.body);
    case 'CreatePartitions':
      return createRequestedPartitions(operation, frame.body);
    case 'DeleteTopics':
      return deleteRequestedTopics(operation, frame.body);
    case 'IncrementalAlterConfigs':
    case 'AlterConfigs':
      return alterRequestedConfigs(operation, frame);
    case 'AlterClientQuotas':
      return alterRequestedQuotas(operation, frame.body);
    case 'UpdateFeatures':
      return updateFeatureLevels(operation, frame.body);
    default:
      // The controller's listener unwraps envelopes, and only ZooKeeper mode has ControlledShutdown.
      frame.api satisfies
        | Exclude<ApiName, ApiOf<'quorumController' | 'controller' | 'topicAdmin'>>
        | 'Envelope'
        | 'ControlledShutdown';
      assert(false, `a request for the quorum controller, got ${frame.api}`);
  }
}
