import { useLayoutEffect, useRef, useState, type CSSProperties } from 'react';
import { isTimeAdvancing } from '../../../app/store/selectors.ts';
import type { StoryMessage, StoryView } from '../../../projection/story/story-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { useFrame, usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import { linkOutline } from '../../layout/simple-layout.ts';
import { CargoParts, LabelParts } from './LabelParts.tsx';
import { briefLabel, labelOf, labelText, toneOf, withLastEpoch } from './message-label.ts';
import { legsOf, pathOf, type Leg } from './message-place.ts';
import type { MessageRoute, MessageRouter } from './message-route.ts';
import { moveMessages, type DrawnMessage } from './move-messages.ts';
import { useHasOnlyTaughtTerms } from '../../glossary/use-has-only-taught-terms.ts';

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
  const { session } = usePage().playground;
  const [drawn] = useState(() => new Map<string, DrawnMessage>());
  const move = (nowUs: number): void => moveMessages([...drawn.values()], nowUs, isStill);
  useLayoutEffect(() => move(session.presentUs()));
  useFrame((nowUs) => (!isStill && messages.some(({ state }) => state === 'travelling') ? move(nowUs) : undefined));
  const routed = (list: readonly StoryMessage[]): readonly Routed[] =>
    list.flatMap((message) => {
      const route = router(message);
      if (route === undefined) return [];
      return [{ message: route.isQuiet === true ? { ...message, isLabelled: false } : message, route }];
    });
  return (
    <div className="story-messages">
      <svg aria-hidden="true">
        {routed(busyLinks).map(({ message, route }) => (
          <path key={message.id} className={`busy-link ${toneOf(message)}`} d={linkOutline(route.path)} />
        ))}
      </svg>
      {visible(routed(messages), isStill).map(({ message, route }) => (
        <Message key={message.id} message={message} route={route} drawn={drawn} isPaused={isPaused} />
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
        if (message.state === 'waiting' && route.waitingPlace === undefined) return false;
        const { x, y } = route.waitingPlace ?? route.path.at(-1) ?? { x: 0, y: 0 };
        const place = `${Math.round(x)} ${Math.round(y)}`;
        return !taken.has(place) && taken.add(place).has(place);
      }),
  );
  return all.filter((one) => kept.has(one));
}

interface MessageProps extends Routed {
  /** The message enters its elements here, for the layer to move them. */
  readonly drawn: Map<string, DrawnMessage>;
  readonly isPaused: boolean;
}

function Message({ message, route, drawn, isPaused }: MessageProps) {
  const strings = useStrings().story.messages;
  const body = useRef<HTMLDivElement>(null);
  const cargo = useRef<HTMLDivElement>(null);
  const trail = useRef<HTMLDivElement>(null);
  const size = useRef(NO_SIZE);
  const { state, isLabelled, isResponse, api } = message;
  const isDot = state === 'travelling' && !isLabelled;
  const isMoving = state === 'travelling' && isLabelled;
  const plain = labelOf(message, strings, route.cargoText);
  const full = route.showsEpoch === true ? withLastEpoch(plain, message, strings) : plain;
  const label = route.label ?? (route.lane === undefined ? full : briefLabel(full));
  const text = labelText(label);
  const hasOnlyTaughtTerms = useHasOnlyTaughtTerms();
  const hasText = !isDot && route.isCompact !== true && hasOnlyTaughtTerms(label.text);
  const carried = hasText ? label.cargo : undefined;
  useLayoutEffect(() => {
    const element = body.current;
    const isMeasured = element !== null && !isDot;
    size.current = isMeasured ? { width: element.offsetWidth, height: element.offsetHeight } : NO_SIZE;
  }, [isDot, state, isLabelled, text, hasText]);
  useLayoutEffect(() => {
    if (body.current === null) return undefined;
    const elements = { body: body.current, trail: trail.current, cargo: cargo.current };
    drawn.set(message.id, { message, route, size: size.current, text, ...elements });
    return () => void drawn.delete(message.id);
  });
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
        <div ref={trail} className={`message-trail ${toneOf(message)}`}>
          {legsOf(pathOf(message, route)).map((leg, i) => (
            <i key={i} style={legStyle(leg)} />
          ))}
        </div>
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

const TRAIL_WIDTH = 3;

/** Returns the box of a leg of a trail, which grows from the leg's start. */
function legStyle({ from, to }: Leg): CSSProperties {
  return {
    left: Math.min(from.x, to.x) - TRAIL_WIDTH / 2,
    top: Math.min(from.y, to.y) - TRAIL_WIDTH / 2,
    width: Math.abs(to.x - from.x) + TRAIL_WIDTH,
    height: Math.abs(to.y - from.y) + TRAIL_WIDTH,
    transformOrigin: `${from.x > to.x ? 'right' : 'left'} ${from.y > to.y ? 'bottom' : 'top'}`,
  };
}
