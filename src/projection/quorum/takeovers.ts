import type { InstantUs } from '../../engine/kernel/units.ts';
import { memoize } from '../memoize.ts';
import type { EventView } from '../view.ts';

const allTakeoversIn = memoize((events: readonly EventView[]): readonly InstantUs[] =>
  events
    .flatMap(({ atUs, event: { type } }) =>
      type === 'ControllerElected' || type === 'ControllerActivated' ? atUs : [],
    )
    .slice(1),
);

/**
 * Returns when a controller replaced another: for the first time, and for the latest three. A served cluster can replay
 * only the history from `startUs` on.
 */
export function takeoversIn(events: readonly EventView[], startUs: InstantUs = 0): readonly InstantUs[] {
  return allTakeoversIn(events)
    .filter((atUs) => atUs > startUs)
    .filter((_, i, all) => i === 0 || i >= all.length - 3);
}
