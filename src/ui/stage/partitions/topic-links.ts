import { obstacleToLeader } from '../../../projection/diagnosis/diagnose.ts';
import type { CoordinatedTransaction } from '../../../projection/focus/lanes-view.ts';
import type { Member } from '../../../projection/lanes/readers.ts';
import type { ShownReader, TopicSection } from '../../../projection/lanes/topic-sections.ts';
import { isServing } from '../../../projection/leading-replica.ts';
import { brokerById, isCut, partitionsByKey } from '../../../projection/lookup.ts';
import { memoize } from '../../../projection/memoize.ts';
import type { ProcessView, View } from '../../../projection/view.ts';
import { writerOf } from '../simple/partition-clients.ts';
import { MANY_PARTITIONS } from './lane-sizes.ts';

/** A link from a client to a lane or a coordinator. The ends name elements by their `data-link-end`. */
export interface TopicLink {
  /** A transaction coordinator writes its markers over a `marker` link. */
  readonly kind: 'produce' | 'fetch' | 'group' | 'transaction' | 'marker';
  readonly client: string;
  /** The broker at the other end, or null if there is none. */
  readonly server: string | null;
  readonly from: string;
  readonly to: string;
  /** The partition of a link to a lane. */
  readonly key: string | null;
  /** A link that is not drawn still carries messages, such as a Fetch that was sent before a rebalance. */
  readonly line: 'solid' | 'broken' | 'none';
}

interface Client {
  readonly host: string;
  readonly process: ProcessView | null;
}

/** Returns the links along which messages travel. The list keeps its identity until it changes. */
export const topicLinksOf = memoize(
  (
    _run: View['run'],
    view: View,
    sections: readonly TopicSection[],
    transactions: readonly CoordinatedTransaction[],
    focus: string | null,
  ): readonly TopicLink[] => [
    ...sections.flatMap((section) => [
      ...produceLinks(view, section),
      ...section.readers.filter(({ isOpen }) => isOpen).flatMap((reader) => readerLinks(view, section, reader, focus)),
    ]),
    ...transactions.flatMap((transaction) => transactionLinks(view, sections, transaction)),
  ],
);

function laneLink(
  view: View,
  key: string,
  { host, process }: Client,
): Pick<TopicLink, 'key' | 'client' | 'server' | 'to' | 'line'> {
  const partition = partitionsByKey(view.partitions).get(key);
  const isBroken =
    !isServing(process ?? 'running') || partition === undefined || obstacleToLeader(view, partition, host) !== null;
  const server = brokerById(view, partition?.leader ?? null)?.host ?? null;
  return { key, client: host, server, to: `lane ${key}`, line: isBroken ? 'broken' : 'solid' };
}

function coordinatorLine({ links }: View, { host, process }: Client, server: string | null): TopicLink['line'] {
  return server === null || !isServing(process ?? 'running') || isCut(links, host, server) ? 'broken' : 'solid';
}

function keysOf({ lanes }: TopicSection): readonly string[] {
  return lanes.filter(({ problem }) => problem !== 'creating').map(({ key }) => key);
}

function produceLinks(view: View, section: TopicSection): readonly TopicLink[] {
  const producer = section.role === 'output' ? undefined : writerOf(view, section.topic);
  const processors = view.consumers.filter(({ processor }) => processor?.outputTopic === section.topic);
  return keysOf(section).flatMap((key): readonly TopicLink[] => [
    ...(producer?.leaders.some((known) => known.key === key) === true
      ? [{ ...laneLink(view, key, producer), kind: 'produce', from: 'producer' } as const]
      : []),
    ...processors.map((one): TopicLink => ({
      ...laneLink(view, key, one),
      kind: 'produce',
      from: `member ${one.host}`,
      ...(one.processor?.step === 'fenced' || !isServing(one.process) ? { line: 'none' } : {}),
    })),
  ]);
}

function readerLinks(
  view: View,
  section: TopicSection,
  { id, members, share, coordinator }: ShownReader,
  focus: string | null,
): readonly TopicLink[] {
  const keys = keysOf(section);
  const isCrowded = keys.length >= MANY_PARTITIONS;
  const endOf = ({ memberId, host }: Member): string =>
    share === undefined ? `member ${host}` : `share-member ${memberId ?? host} ${id}`;
  return members.flatMap((member) => {
    const owned = member.partitions.map(({ key }) => key);
    const fetches = keys
      .filter((key) => !isCrowded || (owned.includes(key) && owned.includes(focus ?? '')))
      .map((key): TopicLink => ({
        ...laneLink(view, key, member),
        kind: 'fetch',
        from: endOf(member),
        ...(owned.includes(key) ? {} : { line: 'none' }),
      }));
    if (coordinator === null) return fetches;
    const isListed = coordinator.members.some(({ host, memberId }) => host === member.host && memberId !== null);
    const group: TopicLink = {
      kind: 'group',
      client: member.host,
      server: coordinator.host,
      from: endOf(member),
      to: `coordinator ${section.topic} ${id}`,
      key: null,
      line: isListed || member.status === 'joining' ? coordinatorLine(view, member, coordinator.host) : 'none',
    };
    // A joining member is still looking for its coordinator, which is no failure.
    return [...fetches, coordinator.host === null ? { ...group, line: 'none' } : group];
  });
}

function transactionLinks(
  view: View,
  sections: readonly TopicSection[],
  { transactionalId, brokerId, clients }: CoordinatedTransaction,
): readonly TopicLink[] {
  const card = `transaction ${transactionalId}`;
  const server = brokerById(view, brokerId)?.host ?? '';
  const writer = writerOf(view, sections[0]?.topic);
  const requests = [...view.consumers, ...(writer === undefined ? [] : [writer])]
    .filter(({ host }) => clients.includes(host))
    .map((one): TopicLink => ({
      kind: 'transaction',
      client: one.host,
      server,
      from: one === writer ? 'producer' : `member ${one.host}`,
      to: card,
      key: null,
      line: coordinatorLine(view, one, server),
    }));
  const markers = sections
    .slice(-1)
    .flatMap(keysOf)
    .map((key): TopicLink => ({ ...laneLink(view, key, { host: server, process: null }), kind: 'marker', from: card }));
  return [...requests, ...markers];
}

/** Returns the transactions whose clients write to a topic on the stage. The list keeps its identity until it changes. */
export const shownTransactionsOf = memoize(
  (
    _run: View['run'],
    view: View,
    sections: readonly TopicSection[],
    all: readonly CoordinatedTransaction[] | undefined,
  ): readonly CoordinatedTransaction[] => {
    const writers = sections.flatMap(({ topic }) => [
      writerOf(view, topic)?.topic === topic ? writerOf(view, topic)?.host : undefined,
      ...view.consumers.filter(({ processor }) => processor?.outputTopic === topic).map(({ host }) => host),
    ]);
    return (all ?? []).filter(({ clients }) => clients.some((host) => writers.includes(host))).slice(0, 2);
  },
);
