import { memo, useMemo } from 'react';
import {
  type LinkPath,
  type SimpleLayout,
  replicationLink,
  produceLink,
  fetchLink,
} from '../../layout/simple-layout.ts';
import type { PartitionView, View } from '../../../projection/view.ts';
import { useStrings, usePlayground, usePage } from '../../context/playground-context.tsx';
import { readerOf } from './partition-clients.ts';
import type { Point } from '../../layout/geometry.ts';
import { LinkShape, Packets, type MovingRecords } from './LinkParts.tsx';
import { isServing } from '../../../projection/leading-replica.ts';
import { isCut } from '../../../projection/lookup.ts';
import { externalCards } from '../shared/external-status.ts';

interface Link {
  readonly kind: 'produce' | 'replication' | 'fetch';
  readonly from: string;
  readonly to: string;
  readonly path: LinkPath;
}

interface LinksProps {
  readonly layout: SimpleLayout;
  readonly partition: PartitionView;
  readonly hasProducer: boolean;
  readonly hasConsumer: boolean;
}

/** Draws the network links that carry the partition's records, and the records in flight on them. */
export const SimpleLinks = memo(function SimpleLinks({ layout, partition, hasProducer, hasConsumer }: LinksProps) {
  const { simple } = useStrings().stage;
  const { store } = usePage().playground;
  const leaderHost = usePlayground(
    ({ view }) => view.brokers.find(({ brokerId }) => brokerId === partition.leader)?.host,
  );
  const producer = usePlayground(
    ({ view }) =>
      view.producers.find(({ topic }) => hasProducer && topic === partition.topic)?.host ??
      externalCards(view.externals, 'producer').find(
        ({ produced, connectionCount }) => hasProducer && connectionCount > 0 && produced?.topic === partition.topic,
      )?.host,
  );
  const consumer = usePlayground(({ view }) =>
    hasConsumer
      ? (
          readerOf(view, partition.key) ??
          externalCards(view.externals, 'consumer').find(
            ({ fetched, connectionCount }) => connectionCount > 0 && fetched?.topic === partition.topic,
          )
        )?.host
      : undefined,
  );
  const followerHost = usePlayground(({ view }) => {
    const { readReplica } = readerOf(view, partition.key)?.positions.find(({ key }) => key === partition.key) ?? {};
    return view.brokers.find(({ brokerId }) => brokerId === readReplica)?.host;
  });
  const links = useMemo(
    () => linksOf(layout, { leaderHost, followerHost, producer, consumer }),
    [layout, leaderHost, followerHost, producer, consumer],
  );
  const labelOf = (kind: Link['kind']) => {
    // The label of the replication lane goes on its shortest link, where no other link turns off.
    const corners = links.filter((link) => link.kind === kind).map(({ path }) => path.slice(1, 3));
    const [from, to] = corners.toSorted((a, b) => spanOf(a) - spanOf(b))[0] ?? [];
    if (from === undefined || to === undefined || spanOf([from, to]) < 110) return null;
    const x = kind === 'fetch' ? to.x - 44 : (from.x + to.x) / 2;
    return (
      <text x={x} y={to.y + 4} className="link-label">
        {simple.links[kind]}
      </text>
    );
  };
  return (
    <>
      {links.map((link) => (
        <LinkLine key={`${link.from} ${link.to}`} link={link} />
      ))}
      <Packets inFlight={() => recordsInFlight(store.getState().view, links)} />
      {labelOf('replication')}
      {labelOf('fetch')}
    </>
  );
});

function spanOf([from, to]: readonly Point[]): number {
  return Math.abs((to?.x ?? 0) - (from?.x ?? 0));
}

function linksOf(
  layout: SimpleLayout,
  hosts: Readonly<Record<'leaderHost' | 'followerHost' | 'producer' | 'consumer', string | undefined>>,
): Link[] {
  const { cards, lanes } = layout;
  const leader = cards.find(({ host }) => host === hosts.leaderHost);
  if (leader === undefined || lanes === null) return [];
  const links = cards
    .filter((card) => card.hasReplica && card !== leader)
    .map((card): Link => ({
      kind: 'replication',
      from: leader.host,
      to: card.host,
      path: replicationLink(lanes.replication, leader, card),
    }));
  if (hosts.producer !== undefined)
    links.push({ kind: 'produce', from: hosts.producer, to: leader.host, path: produceLink(layout, leader) });
  const source = cards.find(({ host }) => host === hosts.followerHost) ?? leader;
  if (hosts.consumer !== undefined)
    links.push({
      kind: 'fetch',
      from: source.host,
      to: hosts.consumer,
      path: fetchLink(layout, lanes.clients, source),
    });
  return links;
}

function LinkLine({ link: { kind, from, to, path } }: { readonly link: Link }) {
  const isBroken = usePlayground(
    ({ view }) =>
      isCut(view.links, from, to) ||
      [view.brokers, view.producers, view.consumers].some((rows) =>
        rows.some(({ host, process }) => (host === from || host === to) && !isServing(process)),
      ),
  );
  return <LinkShape kind={kind} path={path} isBroken={isBroken} />;
}

/** More dots than this on one link could not be told apart. */
const MAX_PACKETS = 40;

function recordsInFlight({ messages }: View, links: readonly Link[]): readonly MovingRecords[] {
  return messages
    .filter(({ kind, answer, held }) => !held && (kind === 'data' || (kind === 'produce' && !answer)))
    .slice(0, MAX_PACKETS)
    .map(({ kind, from, to, sentUs, arrivesUs }) => ({
      kind,
      sentUs,
      arrivesUs,
      path: links.find((one) => one.from === from && one.to === to)?.path,
    }));
}
