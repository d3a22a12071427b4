import type { ReactNode } from 'react';
import type { Size } from '../../interactions/use-size.ts';

/** What the drawing of any level is given. */
export interface DrawingProps {
  readonly size: Size;
  readonly isEmbedded: boolean;
  /** The menu of the level's subject, where the top bar has no room for it. */
  readonly subject?: ReactNode;
}
