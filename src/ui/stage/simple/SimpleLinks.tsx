import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { brokerByHost } from '../../../app/store/selectors.ts';
import { isSlow } from '../../../projection/configs/link-speed.ts';
import { isServing } from '../../../projection/leading-replica.ts';
import { brokerById, isCut, processOnHost, replicaOn } from '../../../projection/lookup.ts';
import { linkSubject } from '../../../projection/story/narration/report-subject.ts';
import type { PartitionView, View } from '../../../projection/view.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { rightOf, type Point } from '../../layout/geometry.ts';
import { linkOutline, pointAlong, type LinkPath, type SimpleCard } from '../../layout/simple-layout.ts';
import { replicaLink, stripLink, type Requester } from '../../layout/simple-links.ts';
import { externalCards } from '../shared/external-status.ts';
import { readerOf, writerOf } from './partition-clients.ts';
import { sessionStatusOf } from './session-status.ts';
import type { ReplicaScene } from './use-replica-scene.ts';
import { useSubject } from '../shared/use-subject.ts';

interface LinksProps {
  readonly scene: ReplicaScene;
  readonly partition: PartitionView | null;
  readonly hasStrip: boolean;
}

/** Draws the link of each requester to the broker that it takes for the leader, and of each broker to the strip. */
export const SimpleLinks = memo(function SimpleLinks({ scene, partition, hasStrip }: LinksProps) {
  const { layout } = scene;
  const requesters: readonly Requester[] = [
    ...(scene.hasProducer ? (['producer'] as const) : []),
    ...(scene.hasConsumer ? (['consumer'] as const) : []),
    ...layout.cards.filter(({ hasReplica }) => hasReplica),
  ];
  return (
    <svg className="simple-overlay" width={layout.width} height={layout.height} aria-hidden="true">
      {partition === null
        ? null
        : requesters.map((from) => (
            <RecordsLink
              key={typeof from === 'string' ? from : `@${from.host}`}
              scene={scene}
              partition={partition}
              from={from}
            />
          ))}
      {hasStrip && layout.form !== 'narrow'
        ? layout.cards.map((card) => <ControlLinks key={card.host} scene={scene} card={card} />)
        : null}
    </svg>
  );
});

function RecordsLink({
  scene,
  partition,
  from,
}: {
  readonly scene: ReplicaScene;
  readonly partition: PartitionView;
  readonly from: Requester;
}) {
  const { client, server, isBroken, isDelayed } = usePlayground(
    useShallow(({ view, stageStory }) => {
      const ends = endsOf(view, partition, from);
      const host = brokerById(view, ends?.brokerId ?? null)?.host;
      if (ends === undefined || host === undefined || host === ends.client)
        return { client: '', server: undefined, isBroken: false, isDelayed: false };
      const isSilent = [ends.client, host].some((one) => !isServing(processOnHost(view, one) ?? 'running'));
      const isCutOff = isSilent || isCut(view.links, ends.client, host);
      // A message to another broker starts on the same row, and must not seem to pass through the cross.
      const asksAnother = stageStory?.messages.some(
        (one) => one.isLabelled && one.content.link === 'metadata' && one.client === ends.client && one.server !== host,
      );
      return {
        client: ends.client,
        server: isCutOff && asksAnother === true ? undefined : host,
        isBroken: isCutOff,
        isDelayed: isSlow(view, { from: ends.client, to: host }),
      };
    }),
  );
  const subject = useSubject(linkSubject(client, server ?? ''));
  const to = scene.layout.cards.find(({ host }) => host === server);
  if (to === undefined) return null;
  const { path, waitingPlace, isFromLeft } = replicaLink(scene.layout, scene.rows, from, to);
  const isOnRow = to.isLeader && scene.layout.form !== 'narrow';
  const cross = isOnRow ? { x: isFromLeft ? to.x - 9 : rightOf(to) + 18, y: waitingPlace.y } : pointAlong(path, 0.04);
  const kind = isDelayed ? 'slow' : from === 'producer' ? 'produce' : 'fetch';
  return <Link kind={kind} path={path} cross={isBroken ? cross : null} subject={subject} />;
}

/** Returns the machine at the start of a link, and the broker to which it sends its requests for the partition. */
function endsOf(
  view: View,
  { key, topic, leader }: PartitionView,
  from: Requester,
): { readonly client: string; readonly brokerId: number | null } | undefined {
  if (typeof from !== 'string')
    return { client: from.host, brokerId: replicaOn(brokerByHost(view, from.host) ?? undefined, key)?.leader ?? null };
  const [writer, reader] = [writerOf(view, topic), readerOf(view, key)];
  if (from === 'producer' && writer?.topic === topic)
    return { client: writer.host, brokerId: writer.leaders.find((row) => row.key === key)?.leader ?? leader };
  if (from === 'consumer' && reader?.topic === topic) {
    const position = reader.positions.find((row) => row.key === key);
    return { client: reader.host, brokerId: position?.readReplica ?? position?.leader ?? leader };
  }
  const external = externalCards(view.externals, from).find(
    (client) => client.connectionCount > 0 && client[from === 'producer' ? 'produced' : 'fetched']?.topic === topic,
  );
  return external === undefined ? undefined : { client: external.host, brokerId: leader };
}

function ControlLinks({ scene: { layout }, card }: { readonly scene: ReplicaScene; readonly card: SimpleCard }) {
  const status = usePlayground(({ view }) => {
    const broker = brokerByHost(view, card.host);
    return broker === null ? null : sessionStatusOf(view, broker);
  });
  const isConnected = usePlayground(({ view }) => {
    const process = processOnHost(view, card.host) ?? 'off';
    return process === 'starting' || isServing(process);
  });
  const fetchesMetadata = usePlayground(({ view }) => view.run.mode === 'kraft');
  if (status === null) return null;
  const path = stripLink(layout, card, 'session');
  const isBroken = !isConnected || status === 'silent' || status === 'expired';
  return (
    <>
      <Link kind="control" path={path} cross={isBroken ? pointAlong(path, 0.58) : null} />
      {fetchesMetadata && !isBroken ? (
        <Link kind="control" path={stripLink(layout, card, 'controller')} cross={null} />
      ) : null}
    </>
  );
}

/** Draws a link, which is dashed and has a cross while nothing gets through. */
function Link({
  kind,
  path,
  cross,
  subject,
}: {
  readonly kind: string;
  readonly path: LinkPath;
  readonly cross: Point | null;
  readonly subject?: '' | undefined;
}) {
  return (
    <g className={`simple-link ${cross === null ? kind : 'broken'}`}>
      <path d={linkOutline(path)} />
      {cross === null ? null : (
        <path className="cross" data-subject={subject} d={`M${cross.x - 4} ${cross.y - 4}l8 8m0 -8l-8 8`} />
      )}
    </g>
  );
}
