import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { replicaOn } from '../../lookup.ts';
import { partitionOf } from '../../narration/event-subject.ts';
import { messagesSince, type NarrationInput, type ReportText } from './report.ts';
import type { Situation } from './situation.ts';

type Of<Kind> = Situation & { readonly kind: Kind };

/** Returns the lines that replace a situation's own, because the story has reached a later step of it. */
export function describeFailoverStep(input: NarrationInput, situation: Situation): Partial<ReportText> {
  const { story, strings, grid, partition } = input;
  if (story === null || (grid !== undefined && grid.selected?.key !== partition?.key)) return {};
  if (situation.kind === 'elected') return afterElection(input, situation);
  if (situation.kind === 'catchingUp') return whileCatchingUp(input, situation);
  if (situation.kind !== 'waiting' || situation.isrBlockedBy !== null) return {};
  // A session can expire while the leader's own request is on its way, which is then rejected.
  const expired = situation.brokerIds.filter((id) => !input.view.metadata.liveBrokers.includes(id));
  if (expired.length > 0) return { detail: strings.steps.controllerRemoves(expired) };
  const removed = requestedChange(input, 0).removed.filter((id) => situation.brokerIds.includes(id));
  return removed.length === 0 ? {} : { detail: strings.steps.asksToRemove(removed) };
}

/** Returns the latest change of the ISR that the leader has requested since a time. */
function requestedChange(
  { story }: NarrationInput,
  sinceUs: number,
): Readonly<Record<'added' | 'removed', readonly number[]>> {
  const changes = messagesSince(story, sinceUs).flatMap(({ content }) => (content.kind === 'alterIsr' ? content : []));
  return changes.at(-1) ?? { added: [], removed: [] };
}

function afterElection(
  { view, story, strings }: NarrationInput,
  { key, brokerId, strategy, atUs, hasLoss }: Of<'elected'>,
): Partial<ReportText> {
  // After an election that may have lost records, the warning matters more than the clients.
  if (strategy === 'unclean' || strategy === 'lastKnownLeader') return {};
  // A diverged log is about to take the headline.
  if (
    view.brokers.some(
      (broker) => broker.process === 'running' && (replicaOn(broker, key)?.divergedFrom ?? null) !== null,
    )
  )
    return {};
  const messages = messagesSince(story, atUs);
  const producer = view.producers.find(
    ({ host, leaders, process }) =>
      process === 'running' &&
      leaders.some((one) => one.key === key && one.leader === brokerId) &&
      messages.some(
        ({ client, content, arrivesUs }) =>
          client === host && content.kind === 'leaderIs' && content.leader === brokerId && arrivesUs < view.nowUs,
      ),
  );
  if (producer === undefined) return {};
  const carriesMine = messages.some(
    ({ server, content }) =>
      server === brokerHost(brokerId) && content.kind === 'produce' && content.records.shown?.isMine === true,
  );
  return {
    headline: strings.steps.foundLeader(producer.name, brokerId),
    detail: [
      strings.steps.foundLeaderDetail[carriesMine ? 'yours' : 'waiting'],
      ...(hasLoss ? [] : [strings.situation.nothingLost]),
    ].join(' '),
  };
}

function whileCatchingUp(
  input: NarrationInput,
  { key, brokerId, atUs }: Of<'catchingUp' | 'rejoined'>,
): Partial<ReportText> {
  const { view, strings } = input;
  // The request is too brief for a headline of its own.
  const request = requestedChange(input, atUs).added.includes(brokerId)
    ? { detail: strings.steps.asksToAdd(brokerId) }
    : {};
  const event = view.events.findLast(
    (entry) =>
      entry.atUs >= atUs &&
      entry.event.type === 'LogTruncated' &&
      entry.event.brokerId === brokerId &&
      partitionOf(entry) === key,
  )?.event;
  if (event?.type !== 'LogTruncated' || event.reason !== 'divergingEpoch' || event.to >= event.from) return request;
  return {
    headline: strings.steps.truncated(brokerId, event.from - event.to),
    detail: strings.steps.truncatedDetail(event.to),
    ...request,
  };
}
