import type { FlowLayout } from '../layout/flow-layout.ts';

/** How the flow stands in its box. */
export interface FlowStand {
  readonly layout: FlowLayout;
  readonly height: number;
  readonly aheadPixels: number;
  /** The moment at which the flow stands; null: it follows the present. */
  readonly heldUs: number | null;
}

/** What the reader's own scrolling means. */
export type Scrolled = 'nothing' | 'hold' | 'follow' | 'earlier';

/** Pixels within which a place counts as the same. */
const SLACK = 3;
/** The rest stays in sight, for the eye to hold on to. */
const PAGE_PART = 0.8;

/** Where the flow is scrolled to: at the present, or where the reader put it, whatever is folded or added above. */
export class FlowScroller {
  private box: HTMLElement | null = null;
  private stand: FlowStand | null = null;
  /** Where the drawing was put last, to tell the reader's scrolling from that. */
  private placed = 0;
  /** The moment at the upper edge. */
  private topUs = 0;

  attach(box: HTMLElement | null): void {
    this.box = box;
  }

  /** The drawing is another one: what the reader looks at keeps its place. */
  take(stand: FlowStand, nowUs: number): void {
    const { topUs } = this;
    this.stand = stand;
    if (stand.heldUs === null) this.follow(nowUs);
    else this.put(stand.layout.scale.yOf(topUs));
  }

  /** Keeps the present in sight, unless the reader has just scrolled and the page has yet to say so. */
  follow(nowUs: number): void {
    const { box, stand } = this;
    if (box === null || stand === null || stand.heldUs !== null) return;
    if (Math.abs(box.scrollTop - this.placed) >= SLACK && !isAtEnd(box)) return;
    this.put(stand.layout.scale.yOf(nowUs) + stand.aheadPixels - stand.height);
  }

  /** Brings a message into sight; true when that took the flow away from the present. */
  reveal(id: number): boolean {
    const { box, stand } = this;
    const line = stand?.layout.lines.find(({ message }) => message.id === id);
    if (box === null || stand === null || line === undefined) return false;
    if (line.from.y >= box.scrollTop + 8 && line.from.y <= box.scrollTop + stand.height) return false;
    this.leavePresent(stand);
    this.put(line.from.y - stand.height / 3);
    return true;
  }

  /** Goes back by most of what is in sight; true when less than that is left above. */
  pageBack(): boolean {
    const { box, stand } = this;
    if (box === null || stand === null) return false;
    this.leavePresent(stand);
    this.put(box.scrollTop - stand.height * PAGE_PART);
    return box.scrollTop < stand.height;
  }

  /** The box says that it was scrolled. */
  scrolled(): Scrolled {
    const { box, stand } = this;
    if (box === null || stand === null || Math.abs(box.scrollTop - this.placed) < SLACK) return 'nothing';
    const isDown = box.scrollTop > this.placed;
    this.placed = box.scrollTop;
    this.topUs = stand.layout.scale.timeAt(box.scrollTop);
    // A drawing that got shorter moves by itself.
    if (isAtEnd(box)) return isDown && stand.heldUs !== null ? 'follow' : 'nothing';
    if (isDown) return 'nothing';
    if (stand.heldUs === null) {
      this.leavePresent(stand);
      return 'hold';
    }
    return box.scrollTop < stand.height / 4 ? 'earlier' : 'nothing';
  }

  /** At once, though the page has yet to say at which moment the flow stands. */
  private leavePresent(stand: FlowStand): void {
    if (stand.heldUs === null) this.stand = { ...stand, heldUs: Infinity };
  }

  private put(top: number): void {
    const { box, stand } = this;
    if (box === null || stand === null) return;
    const whole = Math.max(0, Math.round(top));
    if (Math.abs(box.scrollTop - whole) >= 1) box.scrollTop = whole;
    this.placed = box.scrollTop;
    this.topUs = stand.layout.scale.timeAt(box.scrollTop);
  }
}

function isAtEnd({ scrollTop, clientHeight, scrollHeight }: HTMLElement): boolean {
  return scrollTop + clientHeight >= scrollHeight - SLACK;
}
