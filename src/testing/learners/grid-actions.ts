import { setImmediate } from 'node:timers/promises';
import { pick } from '../../simulation/prng.ts';
import type { Action } from './actions.ts';
import type { Screen } from './screen.ts';

/** The weights that are added to `ACTION_WEIGHTS` in Cluster. */
export const GRID_ACTION_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^move /, 30],
  [/^select /, 12],
  [/^click Add a /, 14],
  [/^click (Fold|Unfold) /, 3],
  [/^click Elect preferred/, 20],
];

/** Presses keys one after the other, on an element of the grid. */
export async function pressKeys(target: Element, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    target.dispatchEvent(new window.KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    await setImmediate();
  }
}

/** Returns the actions of Cluster that have no button: selecting a row, and moving a replica by keyboard. */
export function gridActions({ rows }: Screen): readonly Action[] {
  return rows.flatMap(({ key, cells }): Action[] => [
    { id: `select ${key}`, perform: () => cells[0]?.element.parentElement?.click() },
    ...cells.map(({ brokerId, element }): Action => ({
      id: `move ${key} from broker ${brokerId}`,
      perform: (prng) => {
        const arrow = pick(prng, ['ArrowLeft', 'ArrowRight']);
        return pressKeys(element, 'm', ...Array.from({ length: 1 + prng.below(3) }, () => arrow), 'Enter');
      },
    })),
  ]);
}
