import type { StoryMessage } from '../../../projection/story/story-view.ts';
import type { Point } from '../../layout/geometry.ts';
import type { LinkPath } from '../../layout/simple-layout.ts';
import type { MessageLabel } from './message-label.ts';

/** Where a message is drawn, in the coordinates of the element that contains `StoryMessages`. */
export interface MessageRoute {
  /** The link from the machine that asks to the server. Its legs are horizontal or vertical. A response travels it backwards. */
  readonly path: LinkPath;
  /** The centre of the request while it waits. Without a waiting place, a waiting request is not drawn. */
  readonly waitingPlace?: Point;
  /** The slot into which the message's records drop during the last part of the trip. */
  readonly slot?: Point;
  /** The horizontal range that a label stays within, so that it does not cover the buttons of its client. */
  readonly range?: { readonly left: number; readonly right: number };
  /**
   * Set for a lane beside a row of cells, with the side that is away from them. Its label is brief and gives way only to
   * that side, and of two equal labels that overlap, one is drawn.
   */
  readonly lane?: 'above' | 'below';
  /** The label of a message that only this stage knows. */
  readonly label?: MessageLabel;
  /** What is written on its records in place of their offsets. */
  readonly cargoText?: string;
  /** Whether a follower's Fetch names the leader epoch of its last record. */
  readonly showsEpoch?: boolean;
  /** Draws a small token instead of the label, for a gutter that is too narrow. */
  readonly isCompact?: boolean;
  /** Draws a labelled message like any other, where another label takes up its link. */
  readonly isQuiet?: boolean;
}

/** Returns undefined for a message whose link is not drawn. */
export type MessageRouter = (message: StoryMessage) => MessageRoute | undefined;
