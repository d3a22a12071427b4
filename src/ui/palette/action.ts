import type { MenuItem } from '../menus/menu-items.ts';
import { SHORTCUTS, type ShortcutId } from '../shortcuts/shortcuts.ts';

/** One line of the palette. */
export interface PaletteAction extends MenuItem {
  /** What it is about: `Broker 1`, `orders-0`, `Panels`. */
  readonly about: string;
  readonly keys: readonly string[];
  /** Absent: it is done by a press. Else the command line that is begun by it. */
  readonly line?: string;
  /** Other words that find it; they are not shown. */
  readonly also?: string;
}

/** An action before it is known what it is about. */
export type Made = Omit<PaletteAction, 'hint' | 'about' | 'keys'> & {
  readonly hint?: string;
  readonly shortcut?: ShortcutId;
};

export function about(subject: string, made: readonly Made[]): readonly PaletteAction[] {
  return made.map((item) => ({
    ...item,
    id: `${subject} ${item.id}`,
    about: subject,
    hint: item.hint ?? '',
    keys: SHORTCUTS.find((one) => one.id === item.shortcut)?.keys.slice(0, 1) ?? [],
  }));
}
