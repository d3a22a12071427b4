import type { MenuItem } from '../menus/menu-entries.ts';

/** An entry in the command palette. */
export interface PaletteAction extends MenuItem {
  /** The action's subject, such as `Broker 1`, `orders-0` or `Time`. */
  readonly about: string;
  readonly hint: string;
  readonly keys: readonly string[];
  /** Hidden search keywords. */
  readonly also?: string;
}

/** An action without its subject. */
export type ActionDraft = Omit<PaletteAction, 'hint' | 'about' | 'keys'> & {
  readonly hint?: string;
  readonly key?: string | undefined;
};

export function withSubject(subject: string, drafts: readonly ActionDraft[]): readonly PaletteAction[] {
  return drafts.map((item) => ({
    ...item,
    id: `${subject} ${item.id}`,
    about: subject,
    hint: item.hint ?? '',
    keys: item.key === undefined ? [] : [item.key],
  }));
}
