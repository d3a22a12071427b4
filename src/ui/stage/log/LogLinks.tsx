import { useMemo, type RefObject } from 'react';
import { brokerById } from '../../../projection/lookup.ts';
import type { RecordView } from '../../../projection/focus/record-view.ts';
import type { CarriedRecords } from '../../../projection/story/story-view.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, rightOf, type Point } from '../../layout/geometry.ts';
import { useAnchors, type Anchors } from '../shared/use-anchors.ts';
import { linkOutline, type LinkPath } from '../../layout/simple-layout.ts';
import type { MessageRouter } from '../motion/message-route.ts';
import { StoryMessages } from '../motion/StoryMessages.tsx';

interface LogLink {
  readonly kind: 'produce' | 'fetched';
  readonly key: string;
  /** It runs from the client to the log. */
  readonly path: LinkPath;
  /** The outline of its arrowhead, from the end of the path. */
  readonly head?: string;
}

/** Draws the way from the producer to the end of the log and on to the consumer, with the records that travel it. */
export function LogLinks({ area }: { readonly area: RefObject<HTMLElement | null> }) {
  const view = usePlayground((state) => state.view);
  const focus = usePlayground((state) => state.focus);
  const revealed = usePlayground(({ uiState }) => uiState.revealed);
  const anchors = useAnchors(
    area,
    useMemo(() => [focus, revealed], [focus, revealed]),
  );
  const width = anchors.get('')?.width ?? 0;
  const links = view.partitions.flatMap(({ key }) => linksOf(anchors, key));
  const route: MessageRouter = ({ content, client, server, state }) => {
    const isOfClient = [...view.producers, ...view.consumers].some(({ host }) => host === client);
    if (!isOfClient || state !== 'travelling' || !('records' in content) || content.records === null) return undefined;
    const link = links.find(
      ({ kind, key }) =>
        kind === content.kind &&
        brokerById(view, view.partitions.find((one) => one.key === key)?.leader ?? -1)?.host === server,
    );
    if (link === undefined) return undefined;
    const values = valuesIn(content.records, focus?.lanes?.logs.find(({ key }) => key === link.key)?.records ?? []);
    return { path: link.path, range: { left: 0, right: width }, ...(values === null ? {} : { cargoText: values }) };
  };
  return (
    <>
      <svg className="plain-links" aria-hidden="true">
        {links.map(({ kind, key, path, head = '' }) => (
          <path key={kind + key} className={kind} d={linkOutline(path) + head} />
        ))}
      </svg>
      <StoryMessages route={route} />
    </>
  );
}

/** A batch whose values are longer than this shows its range of offsets. */
const MAX_VALUES_LENGTH = 12;

/** Returns the values of a small batch, which tell it from another log's batch at the same offsets. */
function valuesIn({ count, firstOffset }: CarriedRecords, log: readonly RecordView[]): string | null {
  const carried = log.filter(({ offset }) => firstOffset !== null && offset >= firstOffset).slice(0, count);
  const text = carried.map(({ value }) => value).join(', ');
  return count > 1 && carried.length === count && text.length <= MAX_VALUES_LENGTH ? text : null;
}

function linksOf(anchors: Anchors, key: string): readonly LogLink[] {
  const [stage, producer, consumer, log, free] = ['', 'producer', 'consumer', `log ${key}`, `end ${key}`].map((name) =>
    anchors.get(name),
  );
  const links: LogLink[] = [];
  if (stage === undefined || log === undefined || free === undefined) return links;
  if (producer !== undefined) {
    const isBeside = rightOf(producer) < log.x;
    const start = { x: producer.x + producer.width / 2, y: isBeside ? producer.y : bottomOf(producer) };
    const end = { x: rightOf(free) - free.width / (isBeside ? 2 : 8), y: free.y + 12 };
    const y = isBeside ? Math.min(producer.y, log.y) - 44 : bottomOf(producer) + 10;
    links.push({
      kind: 'produce',
      key,
      head: 'm-6 -8l6 8l6 -8',
      path: [start, { x: start.x, y }, { x: end.x, y }, end],
    });
  }
  const keyed = anchors.get('keyed producer');
  if (keyed !== undefined) {
    // The way to a lower log must not cross those above it.
    const [start, end] = [keyed, log].map(({ x, y, height }) => ({ x, y: y + height / 2 })) as [Point, Point];
    const x = log.x / 3;
    links.push({
      kind: 'produce',
      key,
      head: 'm-8 -6l8 6l-8 6',
      path: [start, { x, y: start.y }, { x, y: end.y }, end],
    });
  }
  if (consumer !== undefined) {
    const start = { x: rightOf(consumer), y: consumer.y + consumer.height / 2 };
    const end = { x: rightOf(log), y: free.y + free.height / 2 };
    const x = (rightOf(log) + stage.width) / 2;
    links.push({ kind: 'fetched', key, path: [start, { x, y: start.y }, { x, y: end.y }, end] });
  }
  return links;
}
