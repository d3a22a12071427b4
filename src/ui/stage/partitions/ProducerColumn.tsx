import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { focusPartition, isTimeAdvancing } from '../../../app/store/selectors.ts';
import { messageRouteOf } from '../../../projection/lanes/message-route.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useSend } from '../../menus/use-send.ts';
import { hasEnded } from '../../messages/message-steps.ts';
import { MessageCard } from '../../messages/MessageCard.tsx';
import { toggleSamples } from '../../messages/producer-commands.ts';
import { ExternalCards } from '../simple/ExternalCards.tsx';
import { writerOf } from '../simple/partition-clients.ts';
import { ProducerCard, ProducerProgress } from '../simple/ProducerCard.tsx';
import { latestFailureOf, type ShareGroupView } from '../../../projection/share-groups-view.ts';
import { Deliveries } from './lazy-share-parts.ts';
import { useGuard } from '../../components/use-guard.ts';

/** Shows the producer with its send box, and what became of the user's message. */
export const ProducerColumn = memo(function ProducerColumn({
  topic,
  shareGroup,
}: {
  readonly topic: string;
  readonly shareGroup: ShareGroupView | undefined;
}) {
  const partition = usePlayground(
    (state) => [focusPartition(state), ...state.view.partitions].find((row) => row?.topic === topic) ?? null,
  );
  return (
    <div className="producer-column" data-scrolls>
      <ProducerCard partition={partition} topicNotes={<ProducerNotes topic={topic} />} />
      <ExternalCards side="producer" />
      {shareGroup === undefined ? null : <Deliveries group={shareGroup} />}
      <div className="topic-progress">
        <ProducerProgress partition={partition}>
          <MessageOutcome shareGroup={shareGroup} />
        </ProducerProgress>
      </div>
    </div>
  );
});

function ProducerNotes({ topic }: { readonly topic: string }) {
  const guard = useGuard();
  const { simple, partitions } = useStrings().stage;
  const { producer } = partitions;
  const send = useSend();
  const host = usePlayground(({ view }) => writerOf(view, topic)?.host ?? '');
  const isOwnTopic = usePlayground(({ view }) => writerOf(view, topic)?.topic === topic);
  const samples = usePlayground(({ focus }) =>
    focus?.lanes?.samples.find((row) => row.host === host && row.recordsPerSecond > 0),
  );
  const rate = usePlayground(({ focus }) => focus?.buffers[host]?.recordsPerSecond ?? 0);
  const stale = usePlayground(({ focus }) =>
    focus?.lanes?.staleMetadata.find((row) => row.host === host && row.topic === topic),
  );
  const losesAcknowledgment = usePlayground(({ view }) =>
    view.pendingFaults.some(
      ({ api, action, clientId }) => api === 'Produce' && action === 'dropResponse' && clientId === host,
    ),
  );
  return (
    <>
      {samples === undefined || !isOwnTopic || (rate === 0 && !samples.isPaused) ? null : (
        <p className="note sample-rate">
          <span className="when-tall">
            {samples.isPaused ? producer.samplesPaused : simple.alsoSends(samples.recordsPerSecond)}
          </span>
          <button
            type="button"
            className="btn mini"
            {...guard('clients')}
            onClick={() => send([toggleSamples(samples)])}
          >
            {samples.isPaused ? producer.resumeSamples : producer.pauseSamples}
          </button>
        </p>
      )}
      {stale === undefined ? null : (
        <p className="note stale">{`${partitions.staleMetadata(stale.partitionCount)} ${partitions.metadataRefresh(stale.secondsLeft)}`}</p>
      )}
      {losesAcknowledgment ? <p className="note bad">{producer.willLoseAcknowledgment}</p> : null}
    </>
  );
}

function MessageOutcome({ shareGroup }: { readonly shareGroup: ShareGroupView | undefined }) {
  const { messages, partitions } = useStrings().stage;
  const message = usePlayground(({ focus }) => focus?.message ?? null);
  const route = usePlayground(useShallow(({ view, focus }) => messageRouteOf(view, focus)));
  const key = `${message?.topic}-${route?.partition}`;
  const processedBy = usePlayground((state) => processorsOf(state, key, route?.offset ?? -1));
  const committedBy = usePlayground(({ view }) =>
    view.groups
      .filter(({ offsets }) =>
        offsets.some((row) => row.key === key && (row.committedOffset ?? 0) > (route?.offset ?? Infinity)),
      )
      .map(({ groupId }) => groupId)
      .join(', '),
  );
  const firstOffset = usePlayground(
    ({ focus }) =>
      focus?.lanes?.logs.find((log) => log.key === key)?.records.find((one) => one.offset === route?.offset)?.copyOf,
  );
  const isPaused = usePlayground((state) => !isTimeAdvancing(state));
  if (message === null || route === null) return null;
  const failed = latestFailureOf(shareGroup?.partitions ?? []);
  // The card of its deliveries shows what happened to a poison record.
  if (failed?.partition.key === key && failed.event.firstOffset === route.offset) return null;
  const texts = partitions.message;
  const { partition, offset, reason } = route;
  return (
    <MessageCard message={message}>
      <div aria-live="polite">
        {hasEnded(message.delivery.fate) ? null : partition === null || offset === null ? (
          <p className="note">
            {texts.notAcknowledged} {isPaused ? messages.paused : ''}
          </p>
        ) : (
          <p className="fact">
            <span>{texts.storedIn}</span> <b>{texts.place(partition, offset)}</b>
          </p>
        )}
        {firstOffset === undefined ? null : <p className="note bad">{texts.alsoStored(firstOffset)}</p>}
        {processedBy === '' || route.isLost ? null : (
          <p className="fact">
            <span>{texts.processedBy}</span> <b>{processedBy}</b>
          </p>
        )}
        {processedBy === '' || committedBy === '' || route.isLost ? null : (
          <p className="fact">
            <span>{texts.committedBy}</span> <b>{committedBy}</b>
          </p>
        )}
      </div>
      {reason === 'fewerPartitions' || reason === 'none' ? null : (
        <p className={reason === 'hash' ? 'note when-tall' : 'note'}>{texts.reasons[reason]}</p>
      )}
    </MessageCard>
  );
}

function processorsOf({ view }: PlaygroundState, key: string, offset: number): string {
  const accepted = view.shareGroups
    .flatMap(({ partitions }) => partitions.find((row) => row.key === key)?.records ?? [])
    .filter(({ cause }) => cause === 'accept');
  return [
    ...view.processing.flatMap(({ partitions }) => partitions.find((row) => row.key === key)?.recent ?? []),
    ...accepted,
  ]
    .filter(({ from, end }) => from <= offset && offset < end)
    .map(({ client }) => client)
    .join(', ');
}
