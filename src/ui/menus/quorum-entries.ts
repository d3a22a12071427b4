import type { ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { controllersLevelOf, showLevel } from '../../app/store/levels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { serverRoleText } from '../i18n/quorum-status.ts';
import {
  inspectItem,
  issuing,
  machineName,
  only,
  SEPARATOR,
  type MenuContext,
  type MenuEntry,
  type MenuItem,
} from './menu-entries.ts';
import { modeSwitchAction } from './mode-switch.ts';

/** Returns the menu of the controllers or ZooKeeper. Each server leads to its own menu, which opens at `at`. */
export function quorumEntries(context: MenuContext, at: ViewportPoint): readonly MenuEntry[] {
  const { playground, strings, view } = context;
  const { store } = playground;
  const { mode } = view.run;
  return [
    ...controllersLevelItem(context),
    inspectItem(context, { kind: 'quorum' }),
    {
      id: 'why',
      icon: 'search',
      text: strings.why.quorum,
      needsPage: true,
      press: () => playground.requestExplanation({ kind: 'quorum' }),
    },
    SEPARATOR,
    ...view.quorum.servers.map((server): MenuItem => ({
      id: server.host,
      icon: server.role === 'leading' ? 'hexagon' : 'disk',
      text: machineName(context, server.host),
      hint:
        server.process === 'running' ? serverRoleText(strings, server, mode) : strings.stage.processes[server.process],
      press: () => setUiState(store, { menu: { kind: 'machine', host: server.host, peer: null, at } }),
    })),
    SEPARATOR,
    ...modeSwitchAction(playground, strings),
  ];
}

export function controllersLevelItem({ playground: { store }, strings }: MenuContext): readonly MenuItem[] {
  return only(controllersLevelOf(store.getState()) !== undefined, {
    id: 'controllersLevel',
    icon: 'hexagon',
    text: strings.controlPlane.showLevel,
    needsPage: true,
    press: () => showLevel(store, { level: 'controllers' }),
  });
}

/** Returns the item that adds a controller to the voters of a dynamic quorum, or removes it. */
export function voterItem(context: MenuContext, host: string): readonly MenuItem[] {
  const { quorum } = context.view;
  const server = quorum.servers.find((row) => row.host === host);
  if (server === undefined || quorum.isDynamic !== true) return [];
  const { voters } = context.strings.stageMenu;
  const controllerId = server.serverId;
  if (server.isObserver === true) {
    const command = { type: 'addRaftVoter', controllerId, host } as const;
    return [{ id: 'addVoter', icon: 'plus', text: voters.add, ...issuing(context, [command]) }];
  }
  const text = server.hasLostVote === true ? voters.removeOldDisk : voters.remove;
  return [{ id: 'removeVoter', icon: 'minus', text, ...issuing(context, [{ type: 'removeRaftVoter', controllerId }]) }];
}
