import type { ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { isQuorumShown } from '../../app/store/selectors.ts';
import { serverRoleText } from '../i18n/quorum-status.ts';
import {
  inspectItem,
  machineName,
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
  const isShown = isQuorumShown(store.getState());
  return [
    {
      id: 'cards',
      icon: 'eye',
      text: strings.controlPlane[isShown ? 'hideServers' : 'showServers'][mode],
      press: () => setUiState(store, { showsQuorum: !isShown }),
    },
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
