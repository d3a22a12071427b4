import type { RefObject } from 'react';
import type { NetworkClientView, StepName } from '../../../projection/network-view.ts';
import type { StoryMessage } from '../../../projection/story/story-view.ts';
import type { Rect } from '../../layout/geometry.ts';
import { useAnchors } from '../shared/use-anchors.ts';
import { linkOutline, type LinkPath } from '../../layout/simple-layout.ts';
import type { MessageRouter } from '../motion/message-route.ts';
import { StoryMessages } from '../motion/StoryMessages.tsx';
import { linksOf, stepPath, type Boxes, type Edges, type StepLink, messageRoute } from './network-paths.ts';

/** Draws the clients' connections and messages over the cards of its parent. */
export function NetworkLinks({
  area,
  clients,
}: {
  readonly area: RefObject<HTMLElement | null>;
  readonly clients: readonly NetworkClientView[];
}) {
  // The parent passes a new list whenever it has rendered its cards.
  const anchors = useAnchors(area, clients);
  const boxes: Boxes = Object.fromEntries(Array.from(anchors, ([name, box]) => [name, edgesOf(box)]));
  const route: MessageRouter = (message) =>
    message.state === 'lost' ? undefined : messageRoute(boxes, message, stepOf(message));
  return (
    <div className="network-links">
      <svg aria-hidden="true">
        {clients.flatMap((client) =>
          linksOf(client).map((link, i) => {
            const path = stepPath(boxes, client.host, link.step, link.server);
            return path === null ? null : (
              <Link
                key={`${client.host} ${i}`}
                link={link}
                path={link.step === 'metadata' ? path.toReversed() : path}
              />
            );
          }),
        )}
      </svg>
      <StoryMessages route={route} />
    </div>
  );
}

function Link({ link: { status, server }, path }: { readonly link: StepLink; readonly path: LinkPath }) {
  const [before, end] = path.slice(-2);
  if (before === undefined || end === undefined) return null;
  const back = end.x > before.x ? -6 : 6;
  const x = server === null ? end.x : end.x + back;
  return (
    <g className={`link-${status}`}>
      <path d={linkOutline(path)} strokeDasharray={status === 'done' ? undefined : '4 4'} />
      {status === 'done' ? <path d={`M${end.x + back} ${end.y - 4}l${-back} 4l${back} 4`} /> : null}
      {status === 'failed' ? <path d={`M${x - 5} ${end.y - 5}l10 10m0-10l-10 10`} strokeWidth={2.4} /> : null}
    </g>
  );
}

function stepOf({ api, content }: StoryMessage): StepName {
  return api === 'Metadata' ? 'metadata' : content.kind === 'bootstrap' ? 'bootstrap' : 'leader';
}

function edgesOf({ x, y, width, height }: Rect): Edges {
  return { left: Math.round(x), right: Math.round(x + width), top: Math.round(y), bottom: Math.round(y + height) };
}
