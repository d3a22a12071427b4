import type { HostName } from '../../../engine/kernel/units.ts';
import { obstacleToLeader } from '../../diagnosis/diagnose.ts';
import { isDown, isInitializing } from '../../leading-replica.ts';
import { brokerById, isCut } from '../../lookup.ts';
import type { ConsumerView, ProducerView } from '../../machines-view.ts';
import type { PartitionKey, View } from '../../view.ts';
import { ended, eventSince, lasting, waiting, type Action, type Progress } from './action-story.ts';
import type { ReportText } from './report.ts';

type AnyAction = Action<unknown>;

/**
 * Returns how far a client has got with starting, stopping, or losing or regaining its links. `unharmed` replaces the usual
 * outcome for a client that works.
 */
export function clientProgress(action: AnyAction, host: HostName, unharmed?: ReportText): Progress {
  const { view } = action;
  const { clients } = action.strings;
  const producer = view.producers.find((row) => row.host === host);
  const consumer = view.consumers.find((row) => row.host === host);
  const startFailure = (producer ?? consumer)?.startFailure;
  if (startFailure !== undefined) return ended({ headline: clients.failedToStart(host), detail: startFailure });
  if (producer !== undefined) return producerProgress(action, producer, unharmed);
  if (consumer !== undefined) return consumerProgress(action, consumer, unharmed);
  const status = view.machines.find((row) => row.host === host)?.status;
  if (status === 'starting') return waiting(clients.starting);
  return ended(status === 'running' ? clients.running(host) : clients.notRunning(host));
}

/** Returns whether a client is still running its shutdown. Its process counts as running meanwhile. */
function isClosing({ events }: AnyAction, host: HostName): boolean {
  const last = events.findLast(
    (entry) => entry.host === host && ['ProcessStopping', 'ProcessStarting'].includes(entry.event.type),
  );
  return last?.event.type === 'ProcessStopping';
}

/** Returns the partitions of a topic whose leaders a client cannot reach because of a cut link. */
export function partitionsCutFrom(view: View, { host, topic }: ProducerView | ConsumerView): readonly PartitionKey[] {
  if (view.links.length === 0) return [];
  return view.partitions
    .filter((row) => row.topic === topic && obstacleToLeader(view, row, host) === 'linkCut')
    .map(({ key }) => key);
}

function producerProgress(action: AnyAction, producer: ProducerView, unharmed?: ReportText): Progress {
  const { host, topic, process, acks, acknowledgedCount, inFlightCount, waitingRecordCount, failedCount } = producer;
  const texts = action.strings.clients.producer;
  if (process === 'paused') return ended(texts.paused(host, topic));
  if (isDown(producer)) return ended((process === 'stopped' ? texts.closed : texts.crashed)(host, topic));
  if (isClosing(action, host)) return waiting(texts.closing);
  if (process === 'starting') return waiting(action.strings.clients.starting);
  const cut = partitionsCutFrom(action.view, producer);
  if (cut.length > 0) return lasting(texts.cutOff(host, cut));
  const awaitsFirst = acknowledgedCount + failedCount === 0 && inFlightCount + waitingRecordCount > 0;
  return awaitsFirst && acks !== 0 ? waiting(texts.connecting(topic)) : ended(unharmed ?? texts.ready(host, topic));
}

function consumerProgress(action: AnyAction, consumer: ConsumerView, unharmed?: ReportText): Progress {
  const { view } = action;
  const { host, topic, process, share, positions, member, processor } = consumer;
  const texts = action.strings.clients.consumer;
  const groupId = consumer.group ?? share?.spec.group ?? null;
  const group = [...view.groups, ...view.shareGroups].find((row) => row.groupId === groupId);
  const coordinator = brokerById(view, group?.coordinator ?? null);
  const isListed = coordinator !== undefined && group?.members.some((row) => row.host === host) === true;
  const isCutFromCoordinator = coordinator !== undefined && isCut(view.links, host, coordinator.host);
  const isAway = isDown(consumer) || process === 'paused';
  if (!isAway && isClosing(action, host)) return waiting(texts.closing);
  if (isListed && (isAway || isCutFromCoordinator)) return waiting(texts.expiring(host));
  if (isAway || processor?.step === 'fenced') return ended(texts.stopped(host, topic, groupId));
  if (isCutFromCoordinator) return lasting(texts.withoutCoordinator(host));
  if (process === 'starting') return waiting(action.strings.clients.starting);
  if (isInitializing(consumer)) return waiting(texts.initializing);
  const cut = partitionsCutFrom(view, consumer).filter((key) => positions.some((row) => row.key === key));
  if (cut.length > 0) return lasting(texts.cutOff(host, cut));
  // A consumer that its group has dropped counts itself a member until its next heartbeat is rejected.
  const memberId = share?.memberId ?? member?.memberId;
  const isMember = isListed && group.members.some((row) => row.memberId === memberId);
  const hasJoined = groupId === null || (isMember && (share !== undefined || member?.state === 'STABLE'));
  const isInBatch = (processor?.readValues.length ?? 0) > 0;
  if (!hasJoined) return waiting(isInBatch ? texts.finishing : texts.joining(groupId));
  if (share === undefined && groupId !== null && positions.length === 0) return ended(texts.idle(host));
  if (eventSince(action, 'ConsumerFailed', host) === undefined && positions.some(({ position }) => position === null))
    return waiting(texts.positioning);
  return ended(unharmed ?? texts.reading(host, topic, groupId));
}
