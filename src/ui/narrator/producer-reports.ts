import { partitionNumber } from '../../projection/narration/format.ts';
import { isOfTopics, since, type ApplicationContext, type ApplicationReport } from './application-report.ts';

/** Returns the reports on where records go and how they are acknowledged. */
export function producerReports(context: ApplicationContext): readonly ApplicationReport[] {
  return [addedPartitions, changedAcks, pendingLoss, lostAcknowledgment].flatMap((report) => report(context));
}

function addedPartitions({ view, topics, strings }: ApplicationContext): readonly ApplicationReport[] {
  const entry = view.events.findLast(
    ({ event }) => (event.type === 'PartitionsAdded' || event.type === 'TopicCreated') && topics.includes(event.topic),
  );
  if (entry?.event.type !== 'PartitionsAdded') return [];
  const { topic } = entry.event;
  const count = view.topics.find((row) => row.topic === topic)?.partitionCount ?? 0;
  const lacksSome = (keys: readonly string[]): boolean => {
    const { length } = keys.filter((key) => isOfTopics(key, [topic]));
    return length > 0 && length < count;
  };
  const hasRebalanced = (groupId: string): boolean =>
    view.events.some(({ id, event }) => id > entry.id && event.type === 'GroupAssigned' && event.groupId === groupId);
  const waiting = [
    ...view.producers.filter(({ leaders }) => lacksSome(leaders.map(({ key }) => key))),
    ...view.groups
      .filter(
        ({ groupId, state, members }) =>
          state === 'Stable' && lacksSome(members.flatMap(({ assignment }) => assignment)) && !hasRebalanced(groupId),
      )
      .flatMap(({ members }) => members.filter(({ isLeader }) => isLeader)),
  ].map(({ host }) => host);
  return [
    {
      kind: waiting.length > 0 ? 'state' : 'change',
      ...since(entry),
      headline: strings.expanded(topic, count),
      detail: waiting.length > 0 ? strings.awaitsMetadata(waiting) : strings.expandedDetail,
    },
  ];
}

function changedAcks({ view, topics, strings }: ApplicationContext): readonly ApplicationReport[] {
  const entry = view.events.findLast(({ event }) => event.type === 'ProducerReplaced');
  if (entry?.event.type !== 'ProducerReplaced') return [];
  const { client, acks, previousAcks } = entry.event;
  const isCurrent = view.producers.some(
    (row) => row.host === client && row.acks === acks && topics.includes(row.topic),
  );
  if (acks === previousAcks || !isCurrent) return [];
  const value = acks === -1 ? 'all' : acks;
  return [
    { kind: 'change', ...since(entry), headline: strings.acks(client, value), detail: strings.acksDetail[value] },
  ];
}

function pendingLoss({ view, strings }: ApplicationContext): readonly ApplicationReport[] {
  return view.producers.flatMap(({ host, acks }): readonly ApplicationReport[] => {
    const faults = view.pendingFaults.filter(
      ({ clientId, api, action }) => clientId === host && api === 'Produce' && action === 'dropResponse',
    );
    if (faults.length === 0 || acks === 0) return [];
    const entry = view.events.findLast((one) => one.host === host && one.event.type === 'FaultInjected');
    const count = faults.reduce((sum, fault) => sum + fault.count, 0);
    return entry === undefined
      ? []
      : [{ kind: 'state', ...since(entry), headline: strings.willLose(host, count), detail: strings.willLoseDetail }];
  });
}

function lostAcknowledgment({ view, topics, strings }: ApplicationContext): readonly ApplicationReport[] {
  const lost = view.lostAcknowledgment;
  if (lost === null || !isOfTopics(lost.key, topics)) return [];
  const entry = view.events.findLast(({ atUs, event }) => atUs === lost.atUs && event.type === 'FaultTriggered');
  if (entry === undefined) return [];
  const { client, offset, recordCount, retry } = lost;
  const partition = partitionNumber(lost.key);
  if (retry === null)
    return [
      {
        kind: 'change',
        ...since(entry),
        headline: strings.ackLost(client),
        detail: strings.ackLostDetail(partition, offset),
      },
    ];
  const text =
    retry.offset === offset
      ? { headline: strings.storedOnce(client, recordCount), detail: strings.storedOnceDetail(partition, offset) }
      : {
          headline: strings.storedTwice(client, recordCount),
          detail: strings.storedTwiceDetail(partition, offset, retry.offset),
        };
  return [{ kind: 'outcome', ...since(entry), atUs: retry.atUs, ...text }];
}
