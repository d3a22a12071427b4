import type { InstantUs } from '../../engine/kernel/units.ts';
import { memoize } from '../memoize.ts';
import type { EventView } from '../view.ts';

/** Returns when a controller replaced another: for the first time, and for the latest three. */
export const takeoversIn = memoize((events: readonly EventView[]): readonly InstantUs[] =>
  events
    .flatMap(({ atUs, event: { type } }) =>
      type === 'ControllerElected' || type === 'ControllerActivated' ? atUs : [],
    )
    .slice(1)
    .filter((_, i, all) => i === 0 || i >= all.length - 3),
);
