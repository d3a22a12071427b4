import { parsePartitionName } from '../../engine/kernel/partition-name.ts';
import { mapGet } from '../../engine/kernel/persistent-map.ts';
import type { BrokerId } from '../../engine/kernel/units.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import type { RequestFrame, RequestFrameOf, ResponseFrame } from '../../engine/protocol/wire.ts';
import { decodeLeaderAndIsr, statePath } from '../../engine/protocol/znodes.ts';
import type { ZooKeeperMessage } from '../../engine/protocol/zookeeper-messages.ts';
import { isMetadataFetch } from '../metadata-fetch.ts';
import { topicNameIn } from '../topic-names.ts';
import { partOf, type MessageEnds, type MessagePart } from './message-part.ts';
import type { Runner } from '../../engine/machine/runner.ts';
import { findPartition } from '../../engine/broker/metadata/metadata-cache.ts';

/** Describes a message between a broker and the controller, as far as it concerns the partition in focus. */
export function describeControl(ends: MessageEnds, frame: RequestFrame | ResponseFrame): readonly MessagePart[] {
  const isFocus = (name: string, topicId: string, index: number): boolean =>
    `${topicNameIn(ends.world, name, topicId)}-${index}` === ends.watch.focus;
  if (frame.api === 'Fetch' && isMetadataFetch(frame))
    return [partOf({ link: 'controller', kind: frame.kind === 'request' ? 'fetchMetadata' : 'other' })];
  if (frame.kind === 'response')
    return frame.api !== 'AlterPartition'
      ? []
      : frame.body.topics.flatMap(({ topicName, topicId, partitions }) =>
          partitions
            .filter(({ partitionIndex }) => isFocus(topicName, topicId, partitionIndex))
            .map(({ leaderId, isr, errorCode }) => statePart('session', leaderId, isr, errorCode)),
        );
  switch (frame.api) {
    case 'BrokerHeartbeat':
      return [partOf({ link: 'session', kind: 'heartbeat' })];
    case 'BrokerRegistration':
      return [partOf({ link: 'session', kind: 'register' })];
    case 'ControlledShutdown':
      return [partOf({ link: 'session', kind: 'other' })];
    case 'AlterPartition':
      return frame.body.topics.flatMap(({ topicName, topicId, partitions }) =>
        partitions
          .filter(({ partitionIndex }) => isFocus(topicName, topicId, partitionIndex))
          .map(({ newIsr, newIsrWithEpochs }) =>
            isrRequest(ends, newIsr.length > 0 ? newIsr : newIsrWithEpochs.map(({ brokerId }) => brokerId)),
          ),
      );
    case 'LeaderAndIsr':
      return [
        ...(ends.watch.stage === 'cluster' ? [leadersPart(ends, frame)] : []),
        ...frame.body.topicStates.flatMap(({ topicName, topicId, partitionStates }) =>
          partitionStates
            .filter(({ partitionIndex }) => isFocus(topicName, topicId, partitionIndex))
            .map(({ leader, isr }) => statePart('controller', leader, isr)),
        ),
      ];
    default:
      return [];
  }
}

/** Describes a message between a broker and ZooKeeper. */
export function describeZooKeeper({ watch, client }: MessageEnds, message: ZooKeeperMessage): readonly MessagePart[] {
  if (message.kind === 'zkPing') return [partOf({ link: 'session', kind: 'heartbeat' })];
  if (message.kind === 'zkWatchEvent' && message.path === '/brokers/ids')
    return [partOf({ link: 'session', kind: 'brokersChanged' })];
  if (message.kind !== 'zkRequest') return [];
  const { topic, partition } = parsePartitionName(watch.focus);
  const { operation } = message;
  return (operation.op === 'multi' ? operation.operations : [operation]).flatMap((one) => {
    if (one.op === 'create' && one.path.startsWith('/brokers/ids/'))
      return [partOf({ link: 'session', kind: 'register' })];
    const state = one.op === 'setData' && one.path === statePath(topic, partition) && decodeLeaderAndIsr(one.data);
    if (state === false || state === null) return [];
    const { leader, isr } = state;
    const isNewLeader = leader !== knownLeader(client, watch.focus);
    return [partOf({ link: 'session', kind: 'partitionState', leader, isr, isNewLeader })];
  });
}

/** Lists every leadership in the request, of which `ChangeDetector` keeps those that are new. */
function leadersPart({ world }: MessageEnds, { body }: RequestFrameOf<'LeaderAndIsr'>): MessagePart {
  const elections = body.topicStates.flatMap(({ topicName, topicId, partitionStates }) =>
    partitionStates.map(
      (state) => `${topicNameIn(world, topicName, topicId)}-${state.partitionIndex} ${state.leaderEpoch}`,
    ),
  );
  return partOf({ link: 'controller', kind: 'newLeaders', elections });
}

function statePart(
  link: 'controller' | 'session',
  leader: BrokerId,
  isr: readonly BrokerId[],
  errorCode = 0,
): MessagePart {
  return partOf({ link, kind: 'partitionState', leader, isr, isNewLeader: false }, null, errorCode);
}

function knownLeader({ state }: Runner, key: string): BrokerId | undefined {
  const broker = brokerInProcess(state.process.state);
  const { topic, partition } = parsePartitionName(key);
  return broker === null ? undefined : findPartition(broker.metadata, topic, partition)?.leader;
}

function isrRequest({ client, watch }: MessageEnds, isr: readonly BrokerId[]): MessagePart {
  const broker = brokerInProcess(client.state.process.state);
  const role = (broker === null ? undefined : mapGet(broker.partitions, watch.focus))?.role;
  const before = role?.kind === 'leader' ? role.committedIsr : isr;
  const added = isr.filter((id) => !before.includes(id));
  const removed = before.filter((id) => !isr.includes(id));
  // The leader may have learned of the same change from the controller before its request left.
  if (added.length + removed.length === 0) return partOf({ link: 'session', kind: 'other' });
  return partOf({ link: 'session', kind: 'alterIsr', isr, added, removed });
}
