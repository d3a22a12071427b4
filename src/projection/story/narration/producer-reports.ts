import { partitionNumber } from '../../narration/format.ts';
import { isOfTopics, since, OUTCOME, RESULT, WAIT, type ApplicationContext, type Report } from './report.ts';

/** Returns the reports on where records go and how they are acknowledged. */
export function producerReports(context: ApplicationContext): readonly Report[] {
  return [addedPartitions, changedSettings, pendingLoss, lostAcknowledgment].flatMap((report) => report(context));
}

/** The request, the clients' metadata and the rebalance that follow one click share one headline. */
function addedPartitions({ view, story, topics, strings }: ApplicationContext): readonly Report[] {
  const isLatestAction = story?.cause?.type === 'createPartitions';
  const { growth } = view.commands;
  const isPending =
    isLatestAction &&
    view.topics.some(
      (row) => row.topic === growth?.topic && topics.includes(row.topic) && row.partitionCount < growth.totalCount,
    ) &&
    !view.events.some(({ event }) => event.type === 'CommandRefused' && event.commandId === growth?.commandId);
  if (isPending && growth !== null) {
    const headline = strings.expanding(growth.topic);
    return [
      {
        role: 'cause',
        priority: 'summary',
        atUs: view.nowUs,
        question: null,
        headline,
        detail: strings.expandedDetail,
      },
    ];
  }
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
  const groupIds = view.consumers.flatMap((row) => (row.topic === topic ? (row.group ?? []) : []));
  const rebalancing = view.groups.find(
    ({ groupId, state }) => groupIds.includes(groupId) && state.endsWith('Rebalance'),
  );
  const report = { ...since(entry), headline: strings.expanded(topic, count) };
  const rank = isLatestAction ? ({ priority: 'summary' } as const) : {};
  if (waiting.length > 0) return [{ ...WAIT, ...report, ...rank, detail: strings.awaitsMetadata(waiting) }];
  if (isLatestAction && rebalancing !== undefined)
    return [{ ...WAIT, ...report, ...rank, detail: strings.expandedRebalance(rebalancing.groupId) }];
  const assigned = isLatestAction
    ? view.events.find(({ id, event }) => id > entry.id && event.type === 'GroupAssigned')
    : undefined;
  return [{ ...OUTCOME, ...report, ...rank, atUs: (assigned ?? entry).atUs, detail: strings.expandedDetail }];
}

function changedSettings({ view, topics, strings }: ApplicationContext): readonly Report[] {
  const entry = view.events.findLast(({ event }) => event.type === 'ProducerReplaced');
  if (entry?.event.type !== 'ProducerReplaced') return [];
  const { client, acks, previousAcks } = entry.event;
  const producer = view.producers.find((row) => row.host === client && row.acks === acks && topics.includes(row.topic));
  if (producer === undefined) return [];
  if (acks === previousAcks) {
    const detail = strings.idempotence[producer.idempotent ? 'on' : 'off'];
    return [{ ...OUTCOME, ...since(entry), headline: strings.reconfigured(client), detail }];
  }
  const value = acks === -1 ? 'all' : acks;
  return [{ ...OUTCOME, ...since(entry), headline: strings.acks(client, value), detail: strings.acksDetail[value] }];
}

function pendingLoss({ view, strings }: ApplicationContext): readonly Report[] {
  return view.producers.flatMap(({ host, acks }): readonly Report[] => {
    const faults = view.pendingFaults.filter(
      ({ clientId, api, action }) => clientId === host && api === 'Produce' && action === 'dropResponse',
    );
    if (faults.length === 0 || acks === 0) return [];
    const entry = view.events.findLast((one) => one.host === host && one.event.type === 'FaultInjected');
    const count = faults.reduce((sum, fault) => sum + fault.count, 0);
    return entry === undefined
      ? []
      : [
          {
            ...WAIT,
            ...since(entry),
            about: [{ kind: 'machine', host }],
            headline: strings.willLose(host, count),
            detail: strings.willLoseDetail,
          },
        ];
  });
}

function lostAcknowledgment({ view, topics, strings }: ApplicationContext): readonly Report[] {
  const lost = view.lostAcknowledgment;
  if (lost === null || !isOfTopics(lost.key, topics)) return [];
  const entry = view.events.findLast(({ atUs, event }) => atUs === lost.atUs && event.type === 'FaultTriggered');
  if (entry === undefined) return [];
  const { client, offset, recordCount, duplicateCount, retry } = lost;
  const partition = partitionNumber(lost.key);
  const about = [
    { kind: 'partition', key: lost.key },
    { kind: 'record', key: lost.key, offset },
  ] as const;
  if (retry === null)
    return [
      {
        role: 'cause',
        priority: 'result',
        ...since(entry),
        about,
        headline: strings.ackLost(client),
        detail: strings.ackLostDetail(partition, offset),
      },
    ];
  const text =
    retry.offset === offset
      ? { headline: strings.storedOnce(client, recordCount), detail: strings.storedOnceDetail(partition, offset) }
      : {
          headline: strings.storedTwice(client, Math.max(recordCount, duplicateCount)),
          detail: strings.storedTwiceDetail(partition, offset, retry.offset),
        };
  return [{ ...RESULT, ...since(entry), atUs: retry.atUs, about, ...text }];
}
