import { useLayoutEffect, useRef } from 'react';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import type { StoryMessage, StoryView } from '../../../projection/story/story-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { useFrame, usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import type { Point } from '../../layout/geometry.ts';
import { linkOutline } from '../../layout/simple-layout.ts';
import { CargoParts, LabelParts } from './LabelParts.tsx';
import { labelOf, labelText, toneOf } from './message-label.ts';
import { pathOf, placeOf } from './message-place.ts';
import type { MessageRoute, MessageRouter } from './message-route.ts';

const NO_MESSAGES: StoryView['messages'] = [];
const NO_LINKS: StoryView['busyLinks'] = [];
const NO_SIZE = { width: 0, height: 0 };

interface Routed {
  readonly message: StoryMessage;
  readonly route: MessageRoute;
}

/** Draws the story's messages over its positioned parent. Their places are a function of the displayed time. */
export function StoryMessages({ route: router }: { readonly route: MessageRouter }) {
  const messages = usePlayground(({ stageStory }) => stageStory?.messages ?? NO_MESSAGES);
  const busyLinks = usePlayground(({ stageStory }) => stageStory?.busyLinks ?? NO_LINKS);
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const isPaused = !usePlayground(isTimeAdvancing);
  const routed = (list: readonly StoryMessage[]): readonly Routed[] =>
    list.flatMap((message) => {
      const route = router(message);
      return route === undefined ? [] : [{ message, route }];
    });
  return (
    <div className="story-messages">
      <svg aria-hidden="true">
        {routed(busyLinks).map(({ message, route }) => (
          <path key={message.id} className={`busy-link ${toneOf(message)}`} d={linkOutline(route.path)} />
        ))}
      </svg>
      {visible(routed(messages), isStill).map(({ message, route }) => (
        <Message key={message.id} message={message} route={route} isStill={isStill} isPaused={isPaused} />
      ))}
    </div>
  );
}

/** Keeps one message at each place of rest: a lost one, else a labelled one, else the oldest. */
function visible(all: readonly Routed[], isStill: boolean): readonly Routed[] {
  const rank = ({ message }: Routed): number => (message.state === 'lost' ? 0 : message.isLabelled ? 1 : 2);
  const taken = new Set<string>();
  const kept = new Set(
    all
      .toSorted((a, b) => rank(a) - rank(b))
      .filter(({ message, route }) => {
        if (message.state === 'travelling') return message.isLabelled || !isStill;
        if (message.state === 'waiting' && route.seat === undefined) return false;
        const { x, y } = route.seat ?? route.path.at(-1) ?? { x: 0, y: 0 };
        const place = `${Math.round(x)} ${Math.round(y)}`;
        return !taken.has(place) && taken.add(place).has(place);
      }),
  );
  return all.filter((one) => kept.has(one));
}

function Message({ message, route, isStill, isPaused }: Routed & Readonly<Record<'isStill' | 'isPaused', boolean>>) {
  const strings = useStrings().story.messages;
  const { session } = usePage().playground;
  const body = useRef<HTMLDivElement>(null);
  const cargo = useRef<HTMLDivElement>(null);
  const trail = useRef<SVGPathElement>(null);
  const size = useRef(NO_SIZE);
  const { state, isLabelled, isResponse, api } = message;
  const isDot = state === 'travelling' && !isLabelled;
  const isMoving = state === 'travelling' && isLabelled;
  const label = labelOf(message, strings);
  const text = labelText(label);
  const hasText = !isDot && route.isCompact !== true;
  const carried = hasText ? label.cargo : undefined;
  const draw = (nowUs: number): void => {
    if (body.current === null) return;
    const place = placeOf(message, route, nowUs, { size: size.current, hasCargo: carried !== undefined, isStill });
    moveTo(body.current, place.at);
    if (!isMoving) return;
    body.current.dataset['heading'] = place.heading;
    body.current.classList.toggle('unloaded', place.cargoAt !== null);
    trail.current?.setAttribute('stroke-dasharray', `${place.trail.toFixed(1)} 99999`);
    if (cargo.current === null) return;
    cargo.current.hidden = place.cargoAt === null;
    moveTo(cargo.current, place.cargoAt ?? place.at);
  };
  useLayoutEffect(() => {
    const element = body.current;
    const isMeasured = element !== null && !isDot && state !== 'waiting';
    size.current = isMeasured ? { width: element.offsetWidth, height: element.offsetHeight } : NO_SIZE;
  }, [isDot, state, text, hasText]);
  useLayoutEffect(() => draw(session.presentUs()));
  useFrame((nowUs) => (state === 'travelling' ? draw(nowUs) : undefined));
  const name = (isResponse ? strings.response : strings.request)(api);
  const classes = [
    isDot ? 'message-dot' : 'story-message',
    state,
    toneOf(message),
    isResponse ? 'response' : 'request',
  ];
  return (
    <>
      {isMoving ? (
        <svg aria-hidden="true">
          <path ref={trail} className={`message-trail ${toneOf(message)}`} d={linkOutline(pathOf(message, route))} />
        </svg>
      ) : null}
      <div
        ref={body}
        className={[...classes, isLabelled ? 'labelled' : 'quiet', hasText ? '' : 'compact'].join(' ')}
        data-api={name}
        data-message={message.id}
        role="img"
        aria-label={`${name}, ${strings.states[state]}: ${text}`}
        tabIndex={isPaused && !isDot ? 0 : undefined}
      >
        {state === 'travelling' ? null : <Icon name={state === 'lost' ? 'cross' : 'hourglass'} size={13} />}
        {hasText ? <LabelParts label={label} /> : null}
      </div>
      {isMoving && carried !== undefined ? (
        <div ref={cargo} className="dropping-cargo" aria-hidden="true">
          <CargoParts cargo={carried} />
        </div>
      ) : null}
    </>
  );
}

function moveTo({ style }: HTMLElement, { x, y }: Point): void {
  style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px) translate(-50%, -50%)`;
}
