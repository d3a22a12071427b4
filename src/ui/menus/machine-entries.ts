import type { ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { offeredLevels, producerLevelOf, showLevel } from '../../app/store/levels.ts';
import { brokerByHost, focusKey } from '../../app/store/selectors.ts';
import { showFiles } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { ZoneView } from '../../projection/zones-view.ts';
import { addBroker } from './additions.ts';
import { clientEntries } from './client-entries.ts';
import { actionText, isDiskFault, machineActions, storesFiles, type MachineAction } from './machine-actions.ts';
import { ACTION_ICONS, hintOf } from './MachineActions.tsx';
import {
  inspectItem,
  issuing,
  only,
  SEPARATOR,
  type MenuContext,
  type MenuEntry,
  type MenuItem,
} from './menu-entries.ts';
import { controllersLevelItem, voterItem } from './quorum-entries.ts';
import { networkEntries } from './network-entries.ts';
import { ZONE_ICONS, zoneActionsOf } from './zone-actions.ts';

/** Returns a machine's menu. `at` is where a further menu opens. Repairs are not in a submenu, so that they are easy to find. */
export function machineEntries(context: MenuContext, host: string, at: ViewportPoint): readonly MenuEntry[] {
  const { playground, strings, view } = context;
  const { stageMenu } = strings;
  const hasFiles = storesFiles(view, host);
  const isOfControlPlane =
    view.quorum.servers.some((row) => row.host === host) || brokerByHost(view, host)?.isController === true;
  const actions = machineActions(view, host);
  const itemsOf = (isWanted: (action: MachineAction) => boolean): readonly MenuItem[] =>
    actions.filter(isWanted).map((action) => ({
      id: action.id + (action.dir ?? ''),
      icon: ACTION_ICONS[action.id],
      text: actionText(strings, action),
      hint: hintOf(strings, action.id, !hasFiles),
      ...issuing(context, action.commands),
    }));
  const isolation = itemsOf(({ id }) => id === 'isolate' || id === 'rejoin');
  return [
    ...diskLevelItem(context, host),
    ...producerLevelItem(context, host),
    ...(isOfControlPlane ? controllersLevelItem(context) : []),
    ...only(hasFiles, {
      id: 'files',
      icon: 'list',
      text: stageMenu.showFiles,
      hint: strings.files.openHint,
      needsPage: true,
      press: () => showFiles(playground.store, host),
    }),
    inspectItem(context, { kind: 'machine', host }),
    ...clientEntries(context, host),
    ...voterItem(context, host),
    SEPARATOR,
    ...itemsOf((action) => action.id !== 'isolate' && !isDiskFault(action)),
    SEPARATOR,
    {
      id: 'network',
      icon: 'networkLink',
      text: stageMenu.network.title,
      isSearched: true,
      entries: () => networkEntries(context, { host, at }, isolation),
    },
    ...only(hasFiles, {
      id: 'disk',
      icon: 'disk',
      text: stageMenu.diskFaults,
      isSearched: true,
      entries: () => [...itemsOf(isDiskFault), ...corruption(context, host)],
    }),
    ...view.zones
      .filter(({ hosts }) => hosts.includes(host))
      .map((zone): MenuEntry => ({
        id: 'zone',
        icon: 'globe',
        text: strings.zones.name(zone.rack),
        entries: () => [...zoneItems(context, zone), newZoneItem(context)],
      })),
    {
      id: 'why',
      icon: 'search',
      text: strings.why.ask,
      hint: strings.why.machineHint,
      needsPage: true,
      press: () => playground.requestExplanation({ kind: 'machine', host }),
    },
  ];
}

/** Opens Disk at the broker's replica of the partition in focus, or else at another of its replicas. */
function diskLevelItem({ playground: { store }, strings, view }: MenuContext, host: string): readonly MenuItem[] {
  const state = store.getState();
  const brokerId = brokerByHost(view, host)?.brokerId ?? -1;
  const own = view.partitions.filter(({ replicas }) => replicas.includes(brokerId));
  const key = focusKey(state);
  const partition = own.find((row) => row.key === key) ?? own.find(({ topic }) => !topic.startsWith('__')) ?? own[0];
  return only(partition !== undefined && offeredLevels(state).includes('disk'), {
    id: 'diskLevel',
    icon: 'database',
    text: strings.stageMenu.showDisk,
    needsPage: true,
    press: () => showLevel(store, { level: 'disk', chosenPartition: partition?.key ?? null, chosenBroker: brokerId }),
  });
}

function producerLevelItem({ playground: { store }, strings }: MenuContext, host: string): readonly MenuItem[] {
  const level = producerLevelOf(store.getState(), host);
  if (level === undefined) return [];
  const press = (): void => showLevel(store, level);
  return [{ id: 'producerLevel', icon: 'layers', text: strings.stageMenu.showProducer, needsPage: true, press }];
}

function corruption({ playground: { store }, strings, view }: MenuContext, host: string): readonly MenuItem[] {
  return only(
    view.brokers.some((row) => row.host === host),
    {
      id: 'corrupt',
      icon: 'warning',
      text: strings.stageMenu.corrupt,
      hint: strings.stageMenu.corruptHint,
      does: 'disk',
      needsPage: true,
      press: () => {
        showFiles(store, host);
        setUiState(store, { dialog: 'corruptPage' });
      },
    },
  );
}

export function zoneItems(context: MenuContext, zone: ZoneView): readonly MenuItem[] {
  const { playground, strings } = context;
  const { rack } = zone;
  return [
    ...zoneActionsOf(zone).map((action) => ({
      id: action,
      icon: ZONE_ICONS[action],
      text: strings.zones.actions[action],
      ...issuing(context, [{ type: 'zone', rack, action }]),
    })),
    {
      id: `addBroker ${rack}`,
      icon: 'plus',
      text: strings.stageMenu.addBrokerIn(rack),
      does: 'admin',
      press: () => addBroker(playground, { rack }),
    },
  ];
}

/** Returns the item that adds a broker on a rack that no machine has yet. */
export function newZoneItem({ playground, strings, view }: MenuContext): MenuItem {
  const racks = new Set([...view.zones, ...view.brokers].map(({ rack }) => rack));
  const rack = 'abcdefghijklmnopqrstuvwxyz'.split('').find((letter) => !racks.has(letter));
  return {
    id: 'addBrokerInNewZone',
    icon: 'plus',
    text: strings.stageMenu.addBrokerInNewZone,
    hint: racks.has(null) ? strings.stageMenu.othersHaveNoRack : '',
    does: 'admin',
    press: () => addBroker(playground, { rack }),
  };
}
