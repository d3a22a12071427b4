import { useMemo, type RefObject } from 'react';
import { brokerById } from '../../../projection/lookup.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, rightOf } from '../../layout/geometry.ts';
import { useAnchors, type Anchors } from '../shared/use-anchors.ts';
import { linkOutline, type LinkPath } from '../../layout/simple-layout.ts';
import type { MessageRouter } from '../motion/message-route.ts';
import { StoryMessages } from '../motion/StoryMessages.tsx';

interface LogLink {
  readonly kind: 'produce' | 'fetched';
  readonly key: string;
  /** It runs from the client to the log. */
  readonly path: LinkPath;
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
    return link === undefined ? undefined : { path: link.path, range: { left: 0, right: width } };
  };
  return (
    <>
      <svg className="plain-links" aria-hidden="true">
        {links.map(({ kind, key, path }) => (
          <path
            key={kind + key}
            className={kind}
            d={linkOutline(path) + (kind === 'produce' ? 'm-6 -8l6 8l6 -8' : '')}
          />
        ))}
      </svg>
      <StoryMessages route={route} />
    </>
  );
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
    links.push({ kind: 'produce', key, path: [start, { x: start.x, y }, { x: end.x, y }, end] });
  }
  if (consumer !== undefined) {
    const start = { x: rightOf(consumer), y: consumer.y + consumer.height / 2 };
    const end = { x: rightOf(log), y: free.y + free.height / 2 };
    const x = (rightOf(log) + stage.width) / 2;
    links.push({ kind: 'fetched', key, path: [start, { x, y: start.y }, { x, y: end.y }, end] });
  }
  return links;
}
