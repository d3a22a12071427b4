import type { MenuItem } from '../menus/menu-entries.ts';
import { SHORTCUTS, type ShortcutId } from '../shortcuts/shortcuts.ts';

/** An entry in the command palette. */
export interface PaletteAction extends MenuItem {
  /** The action's subject, such as `Broker 1`, `orders-0` or `Panels`. */
  readonly about: string;
  readonly hint: string;
  readonly keys: readonly string[];
  /** Hidden search keywords. */
  readonly also?: string;
}

/** An action without its subject. */
export type ActionDraft = Omit<PaletteAction, 'hint' | 'about' | 'keys'> & {
  readonly hint?: string;
  readonly shortcut?: ShortcutId;
};

export function withSubject(subject: string, drafts: readonly ActionDraft[]): readonly PaletteAction[] {
  return drafts.map((item) => ({
    ...item,
    id: `${subject} ${item.id}`,
    about: subject,
    hint: item.hint ?? '',
    keys: SHORTCUTS.find((one) => one.id === item.shortcut)?.keys.slice(0, 1) ?? [],
  }));
}
