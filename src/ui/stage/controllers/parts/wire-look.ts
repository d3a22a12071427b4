import { isDown } from '../../../../projection/leading-replica.ts';
import { isCut, processOnHost } from '../../../../projection/lookup.ts';
import type { View } from '../../../../projection/view.ts';
import { linkBetween } from '../../../../app/store/selectors.ts';
import type { Wire } from './Wires.tsx';

/** Returns how to draw the link between two machines. */
export function wireLookOf(view: View, a: string, b: string): Wire['look'] {
  if (isCut(view.links, a, b)) return 'cut';
  if ([a, b].some((host) => isDown({ process: processOnHost(view, host) ?? 'off' }))) return 'dead';
  return linkBetween(view, a, b)?.slow === true ? 'slow' : 'live';
}
