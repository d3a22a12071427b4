import type { ZkOperation } from '../../../engine/control-plane/zookeeper/client/contract.ts';
import type { PendingCall } from '../../../engine/control-plane/zookeeper/client/session.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import { mapGet } from '../../../engine/kernel/persistent-map.ts';
import type { Runner } from '../../../engine/machine/runner.ts';
import type { KafkaServerState } from '../../../engine/process/kafka-server-state.ts';
import { errorCode } from '../../../engine/protocol/errors.ts';
import type { RequestFrame, ResponseFrame, WireMessage } from '../../../engine/protocol/wire.ts';
import {
  BROKER_IDS_PATH,
  CONTROLLER_EPOCH_PATH,
  CONTROLLER_PATH,
  decodeLeaderAndIsr,
  statePath,
} from '../../../engine/protocol/znodes.ts';
import { committedTree } from '../../../engine/world/cluster-image.ts';
import type { World } from '../../../engine/world/world-state.ts';
import type { ControlMessage, ZnodeOperation } from '../../quorum/control-message.ts';
import { kafkaServerOf, triggerOf } from '../../quorum/controller-load.ts';
import { topicNameIn } from '../../topic-names.ts';
import type { PartitionKey } from '../../view.ts';

/** A call can have thousands of operations, of which one in this many is drawn. */
const DRAWN_EVERY = 10;
/** The same holds for the transactions of a long call. */
const MAX_DRAWN_BACKLOG = 2;

interface Ends {
  readonly world: World;
  /** The machine that asks, which for Zab is the leader. */
  readonly runner: Runner;
  readonly focus: PartitionKey;
}

/** Describes a message of a ZooKeeper-mode cluster, or returns null if Controllers does not draw it. */
export function describeEnsembleMessage(ends: Ends, message: WireMessage): ControlMessage | null {
  switch (message.kind) {
    case 'request':
      return describeRequest(ends, message);
    case 'response':
      return describeResponse(message);
    case 'zkPing':
      return { type: 'ping' };
    case 'zkConnected':
      return message.timeoutMs === 0 ? { type: 'sessionExpired' } : null;
    case 'zkWatchEvent':
      return { type: 'watch', path: message.path, event: message.event };
    case 'zkRequest': {
      const operation = operationOf(ends, message.xid);
      return operation && { type: 'operation', operation };
    }
    case 'zkReply': {
      const operation = operationOf(ends, message.xid);
      const { error, failedIndex } = message.result;
      // A claim can also fail because its session has expired or the epoch has changed, and the broker then starts over.
      if (operation?.purpose === 'claim' && error !== null && error !== 'NODEEXISTS') return null;
      const isFenced = operation?.isOfController === true && operation.purpose === 'write' && failedIndex === 0;
      return (
        operation && { type: 'result', operation, outcome: error === null ? 'ok' : isFenced ? 'fenced' : 'failed' }
      );
    }
    case 'zabNotification':
      return { type: 'serverVote' };
    case 'zabProposal':
      return isBusy(ends.runner) ? null : { type: 'proposal', zxid: message.transaction.zxid };
    case 'zabAck':
    case 'zabCommit':
      return isBusy(ends.runner) ? null : { type: message.kind === 'zabAck' ? 'ack' : 'commit', zxid: message.zxid };
    default:
      return null;
  }
}

function isBusy({ state: { process } }: Runner): boolean {
  const server = process.state?.kind === 'zooKeeper' ? process.state.state : null;
  return server !== null && server.log.lastZxid - server.tree.lastZxid > MAX_DRAWN_BACKLOG;
}

function describeRequest({ world, focus }: Ends, frame: RequestFrame): ControlMessage | null {
  if (frame.api === 'AlterPartition' || frame.api === 'ControlledShutdown') return { type: 'named' };
  if (frame.api !== 'LeaderAndIsr' && frame.api !== 'UpdateMetadata' && frame.api !== 'StopReplica') return null;
  const epoch = frame.body.controllerEpoch;
  const nodes = committedTree(world)?.nodes;
  const isStale = nodes !== undefined && epoch < Number(mapGet(nodes, CONTROLLER_EPOCH_PATH)?.data ?? 0);
  const [state = null] =
    frame.api !== 'LeaderAndIsr'
      ? []
      : frame.body.topicStates.flatMap(({ topicName, topicId, partitionStates }) => {
          const topic = topicNameIn(world, topicName, topicId);
          return partitionStates
            .filter(({ partitionIndex }) => `${topic}-${partitionIndex}` === focus)
            .map(({ leader, isr }) => ({ leader, isr }));
        });
  return { type: 'instruction', epoch, isStale, state };
}

function describeResponse(frame: ResponseFrame): ControlMessage | null {
  if (frame.api === 'AlterPartition' || frame.api === 'ControlledShutdown') return { type: 'named' };
  if (frame.api !== 'LeaderAndIsr' && frame.api !== 'UpdateMetadata' && frame.api !== 'StopReplica') return null;
  return { type: frame.body.errorCode === errorCode('STALE_CONTROLLER_EPOCH') ? 'staleEpoch' : 'named' };
}

/** A reply does not name its operation, so both directions are looked up in the client's pending calls. */
function operationOf({ runner, focus }: Ends, xid: number): ZnodeOperation | null {
  const server = kafkaServerOf(runner);
  const pending = server?.session.calls.find(({ sent }) => sent.includes(xid));
  if (server === null || pending === undefined) return null;
  const { operations, tag } = pending.call;
  const index = pending.results.length + pending.sent.indexOf(xid);
  const shownIndex = shownIndexOf(pending, focus);
  const isDrawn = index % DRAWN_EVERY === 0 || index === shownIndex || index === operations.length - 1;
  const sent = operations[index];
  const operation = sent === undefined ? undefined : mainOperationOf(sent);
  if (!isDrawn || operation === undefined) return null;
  const written = isStateWrite(operation, focus) && 'data' in operation ? decodeLeaderAndIsr(operation.data) : null;
  const isOfController = server.controller.active !== null && server.controller.current?.awaiting?.tag === tag;
  return {
    purpose: purposeOf(operation, server, tag),
    op: sent?.op ?? '',
    path: operation.path,
    isOfController,
    task: isOfController ? triggerOf(server.controller) : null,
    tag,
    index,
    count: operations.length,
    isShown: index === shownIndex,
    state: written && { leader: written.leader, isr: written.isr },
  };
}

type SingleOperation = Exclude<ZkOperation, { op: 'multi' }>;

/** Returns the operation of a multi that is not its check of the controller epoch. */
function mainOperationOf(operation: ZkOperation): SingleOperation | undefined {
  return operation.op === 'multi' ? operation.operations.find((one) => one.op !== 'check') : operation;
}

function isStateWrite(operation: SingleOperation | undefined, focus: PartitionKey): boolean {
  if (focus === '' || operation === undefined || !('data' in operation)) return false;
  const { topic, partition } = parsePartitionName(focus);
  return operation.path === statePath(topic, partition);
}

const shownIndexes = new WeakMap<object, { readonly focus: PartitionKey; readonly index: number }>();

/** The write to the partition in focus stands for a call, and otherwise its first operation. */
function shownIndexOf({ call }: PendingCall, focus: PartitionKey): number {
  const known = shownIndexes.get(call);
  if (known?.focus === focus) return known.index;
  const index = Math.max(
    0,
    call.operations.findIndex((operation) => isStateWrite(mainOperationOf(operation), focus)),
  );
  shownIndexes.set(call, { focus, index });
  return index;
}

function purposeOf(
  { op, path }: SingleOperation,
  { controller }: KafkaServerState,
  tag: string,
): ZnodeOperation['purpose'] {
  if (op === 'create' && path === CONTROLLER_PATH) return 'claim';
  if (op === 'create' && path.startsWith(`${BROKER_IDS_PATH}/`)) return 'register';
  if (op === 'create' || op === 'setData' || op === 'delete') return 'write';
  const awaiting = controller.current?.awaiting;
  return awaiting?.tag === tag && awaiting.step.type === 'failoverStates' ? 'load' : 'read';
}
