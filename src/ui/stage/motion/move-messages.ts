import type { StoryMessage } from '../../../projection/story/story-view.ts';
import { clamp, type Point } from '../../layout/geometry.ts';
import { clearOf, covers, type LabelBox } from './avoid-overlap.ts';
import { isHorizontal, legsOf, pathOf, placeOf, type Leg } from './message-place.ts';
import type { MessageRoute } from './message-route.ts';

/** A message and the elements that draw it. */
export interface DrawnMessage {
  readonly message: StoryMessage;
  readonly route: MessageRoute;
  readonly body: HTMLElement;
  /** The size of its label, or zero for a dot. */
  readonly size: { readonly width: number; readonly height: number };
  readonly text: string;
  /** It has one child for each leg of the link. */
  readonly trail: HTMLElement | null;
  readonly cargo: HTMLElement | null;
}

/** Moves the elements to where their messages are at a time. A label that would cover an earlier one gives way. */
export function moveMessages(drawn: readonly DrawnMessage[], nowUs: number, isStill: boolean): void {
  const labels: (LabelBox & { readonly text: string })[] = [];
  for (const { message, route, body, size, text, trail, cargo } of drawn.toSorted(byPrecedence)) {
    const place = placeOf(message, route, nowUs, { size, hasCargo: cargo !== null, isStill });
    const isBackground = precedence(message) === BACKGROUND;
    const own = { ...size, at: place.at };
    const isRepeat =
      route.lane !== undefined && !isBackground && labels.some((label) => label.text === text && covers(label, own));
    const at = isBackground || isRepeat || message.state === 'waiting' ? place.at : clearOf(own, labels, route.lane);
    const box = { ...size, at, text };
    moveTo(body, at);
    const isCovered =
      isRepeat || (isBackground && message.state === 'waiting' && labels.some((label) => covers(label, box)));
    body.classList.toggle('covered', isCovered);
    if (!isBackground && !isRepeat) labels.push(box);
    if (trail === null) continue;
    // Even an unchanged attribute makes the browser compute styles again.
    if (body.dataset['heading'] !== place.heading) body.dataset['heading'] = place.heading;
    body.classList.toggle('unloaded', place.cargoAt !== null);
    stretchTrail(trail, legsOf(pathOf(message, route)), place.trail);
    if (cargo === null) continue;
    cargo.toggleAttribute('hidden', place.cargoAt === null);
    moveTo(cargo, place.cargoAt ?? at);
  }
}

const BACKGROUND = 3;

function precedence({ state, isLabelled }: StoryMessage): number {
  if (state === 'lost') return 1;
  return !isLabelled ? BACKGROUND : state === 'waiting' ? 0 : 2;
}

function byPrecedence({ message: a }: DrawnMessage, { message: b }: DrawnMessage): number {
  return precedence(a) - precedence(b) || a.sentUs - b.sentUs || (a.id < b.id ? -1 : 1);
}

function moveTo({ style }: HTMLElement, { x, y }: Point): void {
  style.transform = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px) translate(-50%, -50%)`;
}

/** Shows the first `length` pixels of a link. Only transforms change, so nothing is painted again. */
function stretchTrail(trail: HTMLElement, legs: readonly Leg[], length: number): void {
  let left = length;
  legs.forEach((leg, i) => {
    const share = clamp(left / leg.length, 0, 1).toFixed(3);
    (trail.children[i] as HTMLElement | undefined)?.style.setProperty(
      'transform',
      `scale${isHorizontal(leg) ? 'X' : 'Y'}(${share})`,
    );
    left -= leg.length;
  });
}
