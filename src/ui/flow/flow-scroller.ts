import type { FlowLayout } from '../layout/flow-layout.ts';

/** The layout and viewport of the flow. */
export interface FlowViewport {
  readonly layout: FlowLayout;
  readonly height: number;
  readonly aheadPixels: number;
  /** The time at which the flow is held, or null to follow the current time. */
  readonly heldUs: number | null;
}

/** The action that a user's scroll implies. */
export type ScrollAction = 'nothing' | 'hold' | 'follow' | 'earlier';

/** Scroll positions within this many pixels count as equal. */
const SLACK = 3;
/** The share of the viewport that one page scrolls. The rest stays visible for context. */
const PAGE_FRACTION = 0.8;

/**
 * Manages the flow's scroll position. It follows the current time, or keeps the user's position when content above it
 * changes.
 */
export class FlowScroller {
  private box: HTMLElement | null = null;
  private lastViewport: FlowViewport | null = null;
  /** The last programmatic scroll position, used to detect scrolling by the user. */
  private placed = 0;
  /** The time at the top edge. */
  private topUs = 0;

  attach(box: HTMLElement | null): void {
    this.box = box;
  }

  /** Applies a new layout and keeps the visible content in place. */
  take(lastViewport: FlowViewport, nowUs: number): void {
    const { topUs } = this;
    this.lastViewport = lastViewport;
    if (lastViewport.heldUs === null) this.follow(nowUs);
    else this.put(lastViewport.layout.scale.yOf(topUs));
  }

  /** Keeps the current time visible, unless the user has scrolled and the scroll event is still pending. */
  follow(nowUs: number): void {
    const { box, lastViewport } = this;
    if (box === null || lastViewport === null || lastViewport.heldUs !== null) return;
    if (Math.abs(box.scrollTop - this.placed) >= SLACK && !isAtEnd(box)) return;
    this.put(lastViewport.layout.scale.yOf(nowUs) + lastViewport.aheadPixels - lastViewport.height);
  }

  /** Scrolls a message into view. Returns true if it had to scroll away from the current time. */
  reveal(id: number): boolean {
    const { box, lastViewport } = this;
    const line = lastViewport?.layout.lines.find(({ message }) => message.id === id);
    if (box === null || lastViewport === null || line === undefined) return false;
    if (line.from.y >= box.scrollTop + 8 && line.from.y <= box.scrollTop + lastViewport.height) return false;
    this.leaveLiveMode(lastViewport);
    this.put(line.from.y - lastViewport.height / 3);
    return true;
  }

  /** Scrolls back one page. Returns true if less than a page remains above. */
  pageBack(): boolean {
    const { box, lastViewport } = this;
    if (box === null || lastViewport === null) return false;
    this.leaveLiveMode(lastViewport);
    this.put(box.scrollTop - lastViewport.height * PAGE_FRACTION);
    return box.scrollTop < lastViewport.height;
  }

  /** Handles a scroll event. */
  scrolled(): ScrollAction {
    const { box, lastViewport } = this;
    if (box === null || lastViewport === null || Math.abs(box.scrollTop - this.placed) < SLACK) return 'nothing';
    const isDown = box.scrollTop > this.placed;
    this.placed = box.scrollTop;
    this.topUs = lastViewport.layout.scale.timeAt(box.scrollTop);
    // The browser also scrolls when the content shrinks.
    if (isAtEnd(box)) return isDown && lastViewport.heldUs !== null ? 'follow' : 'nothing';
    if (isDown) return 'nothing';
    if (lastViewport.heldUs === null) {
      this.leaveLiveMode(lastViewport);
      return 'hold';
    }
    return box.scrollTop < lastViewport.height / 4 ? 'earlier' : 'nothing';
  }

  /** Stops following immediately, before React provides the held time. */
  private leaveLiveMode(lastViewport: FlowViewport): void {
    if (lastViewport.heldUs === null) this.lastViewport = { ...lastViewport, heldUs: Infinity };
  }

  private put(top: number): void {
    const { box, lastViewport } = this;
    if (box === null || lastViewport === null) return;
    const whole = Math.max(0, Math.round(top));
    if (Math.abs(box.scrollTop - whole) >= 1) box.scrollTop = whole;
    this.placed = box.scrollTop;
    this.topUs = lastViewport.layout.scale.timeAt(box.scrollTop);
  }
}

function isAtEnd({ scrollTop, clientHeight, scrollHeight }: HTMLElement): boolean {
  return scrollTop + clientHeight >= scrollHeight - SLACK;
}
