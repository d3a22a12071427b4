import type { StoryMessage } from '../../../projection/story/story-view.ts';
import type { Point } from '../../layout/geometry.ts';
import { clearOf, covers, type LabelBox } from './avoid-overlap.ts';
import { placeOf } from './message-place.ts';
import type { MessageRoute } from './message-route.ts';

/** A message and the elements that draw it. */
export interface DrawnMessage {
  readonly message: StoryMessage;
  readonly route: MessageRoute;
  readonly body: HTMLElement;
  /** The size of its label, or zero for a dot. */
  readonly size: { readonly width: number; readonly height: number };
  readonly text: string;
  readonly trail: SVGPathElement | null;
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
    body.dataset['heading'] = place.heading;
    body.classList.toggle('unloaded', place.cargoAt !== null);
    trail.setAttribute('stroke-dasharray', `${place.trail.toFixed(1)} 99999`);
    if (cargo === null) continue;
    cargo.hidden = place.cargoAt === null;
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
