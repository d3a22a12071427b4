import { useEffect, useState, type RefObject } from 'react';
import { brokerById } from '../../../projection/lookup.ts';
import { usePlayground } from '../../context/playground-context.tsx';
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
  const [width, setWidth] = useState(0);
  const [links, setLinks] = useState<readonly LogLink[]>([]);
  useEffect(() => {
    const element = area.current;
    if (element === null) return undefined;
    // A new observer reports at once, and again when a slot changes its width.
    const observer = new ResizeObserver(() => {
      setLinks(measureLinks(element));
      setWidth(element.clientWidth);
    });
    for (const one of [element, ...Array.from(element.querySelectorAll('.free'))]) observer.observe(one);
    return () => observer.disconnect();
  }, [area, focus, revealed]);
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

function measureLinks(area: HTMLElement): readonly LogLink[] {
  const origin = area.getBoundingClientRect();
  const boxOf = (element: Element | null): DOMRect | null => {
    const box = element?.getBoundingClientRect();
    return box === undefined ? null : new DOMRect(box.x - origin.x, box.y - origin.y, box.width, box.height);
  };
  const producer = boxOf(area.querySelector('.plain-producer'));
  const consumer = boxOf(area.querySelector('.plain-consumer'));
  return Array.from(area.querySelectorAll<HTMLElement>('[data-log]')).flatMap((card) => {
    const [key, log, free] = [card.dataset['log'] ?? '', boxOf(card), boxOf(card.querySelector('.free'))];
    const links: LogLink[] = [];
    if (log === null || free === null) return links;
    if (producer !== null) {
      const isBeside = producer.right < log.left;
      const start = { x: producer.x + producer.width / 2, y: isBeside ? producer.top : producer.bottom };
      const end = { x: free.right - free.width / (isBeside ? 2 : 8), y: free.top + 12 };
      const y = isBeside ? Math.min(producer.top, log.top) - 44 : producer.bottom + 10;
      links.push({ kind: 'produce', key, path: [start, { x: start.x, y }, { x: end.x, y }, end] });
    }
    if (consumer !== null) {
      const start = { x: consumer.right, y: consumer.y + consumer.height / 2 };
      const end = { x: log.right, y: free.y + free.height / 2 };
      const x = (log.right + origin.width) / 2;
      links.push({ kind: 'fetched', key, path: [start, { x, y: start.y }, { x, y: end.y }, end] });
    }
    return links;
  });
}
