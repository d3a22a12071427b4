import { obstacleToLeader } from '../../../projection/diagnosis/diagnose.ts';
import type { TopicSection } from '../../../projection/lanes/topic-sections.ts';
import { isServing } from '../../../projection/leading-replica.ts';
import { partitionsByKey } from '../../../projection/lookup.ts';
import { memoize } from '../../../projection/memoize.ts';
import type { ProcessView, View } from '../../../projection/view.ts';
import { bottomOf, clamp, rightOf, type Rect } from '../../layout/geometry.ts';
import type { LinkPath } from '../../layout/simple-layout.ts';
import { writerOf } from '../simple/partition-clients.ts';
import { MANY_PARTITIONS } from './lane-sizes.ts';

/** A link between a lane and a client. The ends name elements by their `data-link-end`. */
export interface TopicLink {
  readonly kind: 'produce' | 'fetch';
  readonly key: string;
  readonly client: string;
  /** The client's card, or its group's. */
  readonly card: string;
  /** The card of a share group's member. */
  readonly member?: string;
  /** Where the link turns within its gutter, from 0 to 1. Each member has a place of its own. */
  readonly turn: number;
  readonly isBroken: boolean;
}

/** Returns the links along which records move. The list keeps its identity until it changes. */
export const topicLinksOf = memoize(
  (_run: View['run'], view: View, sections: readonly TopicSection[], focus: string | null): readonly TopicLink[] => {
    const link = (
      kind: TopicLink['kind'],
      key: string,
      { host, process }: { readonly host: string; readonly process: ProcessView | null },
      card: string,
      turn: number,
    ): TopicLink => {
      const partition = partitionsByKey(view.partitions).get(key);
      const isBroken =
        !isServing(process ?? 'running') || partition === undefined || obstacleToLeader(view, partition, host) !== null;
      return { kind, key, client: host, card, turn, isBroken };
    };
    return sections.flatMap(({ topic, role, lanes, readers }) => {
      const keys = lanes.filter(({ problem }) => problem !== 'creating').map(({ key }) => key);
      const producer = role === 'output' ? undefined : writerOf(view, topic);
      const written =
        producer === undefined
          ? []
          : keys
              .filter((key) => producer.leaders.some((known) => known.key === key))
              .map((key) => link('produce', key, producer, 'producer', 0.5));
      const processed = view.consumers
        .filter(
          ({ processor, process }) =>
            processor?.outputTopic === topic && processor.step !== 'fenced' && isServing(process),
        )
        .flatMap((one) => keys.map((key) => link('produce', key, one, `reader ${one.topic} ${one.group}`, 0.5)));
      const read = readers
        .filter(({ isOpen }) => isOpen)
        .flatMap(({ id, members, share }) =>
          members.flatMap((member, i) => {
            const owned = member.partitions.map(({ key }) => key).filter((key) => keys.includes(key));
            const isShown = lanes.length < MANY_PARTITIONS || owned.includes(focus ?? '');
            const ends =
              share === undefined
                ? {}
                : {
                    card: `share-group ${topic} ${id}`,
                    member: `share-member ${member.memberId ?? member.host} ${id}`,
                  };
            return isShown
              ? owned.map((key) => ({
                  ...link('fetch', key, member, `reader ${topic} ${id}`, (i + 1) / (members.length + 1)),
                  ...ends,
                }))
              : [];
          }),
        );
      return [...written, ...processed, ...read];
    });
  },
);

/** The track of an open lane lies below its header. */
function trackY({ y, height }: Rect): number {
  return y + height / 2 + (height > 60 ? 10 : 0);
}

/** Routes a link through the gutter between its cards. It has no path while one end is out of view. */
export function routeLink(
  { kind, key, client, card: cardName, member: memberName = `member ${client}`, turn }: TopicLink,
  ends: ReadonlyMap<string, Rect>,
): LinkPath | undefined {
  const [lane, card] = [ends.get(`lane ${key}`), ends.get(cardName)];
  const member = kind === 'fetch' ? ends.get(memberName) : card;
  if (lane === undefined || card === undefined || member === undefined) return undefined;
  const laneY = trackY(lane);
  const across = (fromX: number, fromY: number, turnX: number, toX: number, toY: number): LinkPath =>
    Math.abs(fromY - toY) < 14
      ? [
          { x: fromX, y: toY },
          { x: toX, y: toY },
        ]
      : [
          { x: fromX, y: fromY },
          { x: turnX, y: fromY },
          { x: turnX, y: toY },
          { x: toX, y: toY },
        ];
  if (rightOf(card) <= lane.x) {
    const first = [...ends].find(([name]) => name.startsWith('lane '))?.[1] ?? lane;
    return across(
      rightOf(card),
      clamp(trackY(first), card.y, bottomOf(card)),
      (rightOf(card) + lane.x) / 2 - 3,
      lane.x,
      laneY,
    );
  }
  if (card.x >= rightOf(lane)) {
    const turnX = rightOf(lane) + 4 + (card.x - rightOf(lane) - 6) * turn;
    if (kind === 'produce')
      return across(card.x, Math.min(laneY, bottomOf(card) - 16), card.x - 10, rightOf(lane), laneY);
    const row = ends.get(`member ${client} ${key}`) ?? member;
    return across(rightOf(lane), laneY, turnX, member.x, row.y + row.height / 2);
  }
  const x = clamp(member.x + member.width / 2, lane.x, rightOf(lane));
  const [upper, lower] = kind === 'fetch' ? [lane, card] : [card, lane];
  return [
    { x, y: bottomOf(upper) },
    { x, y: lower.y },
  ];
}
