import type { Playground } from '../../app/playground.ts';
import type { ControlAction } from '../../app/store/playground-store.ts';
import { inspect } from '../../app/store/selection.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import type { Command } from '../../engine/world/command.ts';
import type { View } from '../../projection/view.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import type { IconName } from '../components/icons.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { sendCommands } from './use-send.ts';

/** What the entries of a menu are built from. */
export interface MenuContext {
  readonly playground: Playground;
  readonly strings: PanelDictionary;
  readonly view: View;
}

interface Labelled {
  /** A language-independent id, which is unique within a menu. */
  readonly id: string;
  readonly icon: IconName;
  readonly text: string;
  readonly hint?: string;
  /** This is set if the entry leads to a panel or a dialog, which a bare embed does not have. */
  readonly needsPage?: true;
}

/** An action in a menu or the action search. */
export interface MenuItem extends Labelled {
  readonly press: () => void;
  /** What the item does to the cluster, which a lesson may forbid. */
  readonly does?: ControlAction | undefined;
  /** This is set for the values of a setting, and is true for the current one. */
  readonly isChosen?: boolean;
}

export interface Submenu extends Labelled {
  /** Builds the entries, which a large cluster makes expensive, once they are needed. */
  readonly entries: () => readonly MenuEntry[];
  /** The action search lists a submenu's items only if this is set, because their texts then make sense alone. */
  readonly isSearched?: true;
}

/** A row of the Network submenu, with the action that cuts or restores the link and a submenu of other faults. */
export interface LinkRow {
  readonly id: string;
  readonly text: string;
  readonly isFaulty: boolean;
  /** Its hint is the word that the row shows, and its text is the accessible name. */
  readonly toggle: MenuItem;
  readonly more: Submenu;
}

export const SEPARATOR = 'separator';

export type MenuEntry = MenuItem | Submenu | LinkRow | typeof SEPARATOR;

/** Returns the entries if the condition holds, for spreading into a list. */
export function only<Entry extends MenuEntry>(isThere: boolean, ...entries: readonly Entry[]): readonly Entry[] {
  return isThere ? entries : [];
}

/** Returns the fields of an item that issues commands. */
export function issuing({ playground }: MenuContext, commands: readonly Command[]): Pick<MenuItem, 'does' | 'press'> {
  return { does: commands[0], press: () => sendCommands(playground, commands) };
}

export function inspectItem({ playground, strings }: MenuContext, selected: Selected): MenuItem {
  return {
    id: 'details',
    icon: 'info',
    text: strings.stageMenu.inspect,
    needsPage: true,
    press: () => inspect(playground.store, selected),
  };
}

/** Returns the items of a menu that the action search lists, each once. */
export function searchedItems(entries: readonly MenuEntry[]): readonly MenuItem[] {
  const items = entries.flatMap((entry) => {
    if (entry === SEPARATOR || 'toggle' in entry) return [];
    if ('press' in entry) return [entry];
    return entry.isSearched === true ? searchedItems(entry.entries()) : [];
  });
  return [...new Map(items.map((item) => [item.id, item])).values()];
}

/** Returns the name that the stage shows for a machine. */
export function machineName({ view, strings }: Pick<MenuContext, 'view' | 'strings'>, host: string): string {
  const brokerId = brokerIdOf(view.run.servers, host);
  if (brokerId !== null) return strings.stage.broker(brokerId);
  const controller = view.run.mode === 'kraft' ? view.quorum.servers.find((row) => row.host === host) : undefined;
  return controller === undefined ? host : strings.controlPlane.controller(controller.serverId);
}
