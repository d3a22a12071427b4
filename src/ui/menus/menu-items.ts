import type { Playground } from '../../app/playground.ts';
import { showClient, showFiles, showPanel, showZnode } from '../../app/store/panels.ts';
import { setUiState, type ControlAction } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import type { PartitionView, View } from '../../projection/view.ts';
import type { IconName } from '../components/icons.ts';
import type { Dictionary } from '../i18n/en.ts';
import { restoreLinkCommand, isSlow, slowLinkCommand, type LinkEnds } from '../../projection/configs/link-speed.ts';
import { actionText, isDiskFault, storesFiles, machineActions } from './machine-actions.ts';
import { peersOf, isCut } from '../../projection/lookup.ts';
import { ACTION_ICONS, hintOf } from './MachineActions.tsx';
import { sendCommands } from './use-send.ts';
import { focusControl } from '../interactions/focus-control.ts';

/** An action in a menu or the command palette. */
export interface MenuItem {
  /** A language-independent id. */
  readonly id: string;
  readonly icon: IconName;
  readonly text: string;
  readonly hint: string;
  readonly press: () => void;
  /** What the item does to the cluster, which a lesson may forbid. */
  readonly does?: ControlAction | undefined;
  /** The item's submenu. Main actions and repairs have none. */
  readonly under?: Submenu;
}

export type Submenu = 'disk' | 'cables' | 'terms';

/** Returns the menu items for a machine, excluding its individual network links. */
export function machineItems(
  playground: Playground,
  strings: Dictionary,
  view: View,
  host: string,
): readonly MenuItem[] {
  const { store } = playground;
  const isProducer = view.producers.some((row) => row.host === host);
  const isClient = isProducer || view.consumers.some((row) => row.host === host);
  const hasFiles = storesFiles(view, host);
  const whose = isProducer ? 'producer' : 'consumer';
  const showIn = (panel: 'details' | 'code') => (): void => {
    setUiState(store, { selected: { kind: 'machine', host } });
    showPanel(store, panel);
  };
  const isBroker = view.brokers.some((row) => row.host === host);
  const cables = peersOf(view, host).map((to) => ({ from: host, to }));
  const corrupt = (): void => {
    showFiles(store, host);
    setUiState(store, { dialog: 'corruptPage' });
  };
  return [
    {
      id: 'why',
      icon: 'search',
      text: strings.why.ask,
      hint: strings.why.machineHint,
      press: () => playground.requestExplanation({ kind: 'machine', host }),
    },
    ...only(isProducer, {
      id: 'send',
      does: 'send',
      icon: 'antenna',
      text: strings.menu.send,
      hint: '',
      press: () => {
        showClient(store, host);
        focusControl([strings.stage.messages.sendBox]);
      },
    }),
    ...only(isClient, {
      id: 'inside',
      icon: 'eye',
      text: strings.menu.inside,
      hint: strings.menu.insideHint[whose],
      press: () => showClient(store, host),
    }),
    ...machineActions(view, host).map((action) => ({
      id: action.id + (action.dir ?? ''),
      icon: ACTION_ICONS[action.id],
      text: actionText(strings, action),
      hint: hintOf(strings, action.id, !hasFiles),
      does: action.commands[0],
      press: () => sendCommands(playground, action.commands),
      ...(isDiskFault(action) ? ({ under: 'disk' } as const) : {}),
    })),
    ...only(isBroker, {
      id: 'corrupt',
      icon: 'warning',
      text: strings.menu.corrupt,
      hint: strings.menu.corruptHint,
      does: 'disk',
      press: corrupt,
      under: 'disk',
    }),
    ...speedItems(playground, strings, view, cables).map((item): MenuItem =>
      item.id === 'slow' ? { ...item, under: 'cables' } : item,
    ),
    ...only(hasFiles, {
      id: 'files',
      icon: 'list',
      text: strings.files.open,
      hint: strings.files.openHint,
      press: () => showFiles(store, host),
    }),
    ...only(isClient && !isProducer, {
      id: 'code',
      icon: 'terminal',
      text: strings.menu.code,
      hint: '',
      press: showIn('code'),
    }),
    { id: 'details', icon: 'info', text: strings.menu.details, hint: '', press: showIn('details') },
  ];
}

/** Returns the menu items for one network link. */
export function linkItems(
  playground: Playground,
  strings: Dictionary,
  view: View,
  cable: LinkEnds,
): readonly MenuItem[] {
  const cut = isCut(view.links, cable.from, cable.to);
  const press = (): void => sendCommands(playground, [{ type: cut ? 'healLink' : 'cutLink', ...cable }]);
  return [
    {
      id: 'cable',
      icon: cut ? 'cable' : 'cut',
      text: cut ? strings.menu.heal : strings.menu.cut,
      hint: '',
      does: 'network',
      press,
    },
    ...speedItems(playground, strings, view, [cable]),
  ];
}

/** Returns items that add delay to the normal links and remove it from the delayed ones. */
function speedItems(
  playground: Playground,
  { menu }: Dictionary,
  view: View,
  cables: readonly LinkEnds[],
): readonly MenuItem[] {
  const slow = cables.filter((cable) => !isSlow(view, cable)).map(slowLinkCommand);
  const speed = cables.filter((cable) => isSlow(view, cable)).map((cable) => restoreLinkCommand(view, cable));
  const [slowText, speedText] =
    cables.length === 1 ? [menu.slowCable, menu.speedCable] : [menu.slowCables, menu.speedCables];
  return [
    ...only(slow.length > 0, {
      id: 'slow',
      does: 'network',
      icon: 'clock',
      text: slowText,
      hint: menu.slowCableHint,
      press: () => sendCommands(playground, slow),
    }),
    ...only(speed.length > 0, {
      id: 'speed',
      does: 'network',
      icon: 'clock',
      text: speedText,
      hint: '',
      press: () => sendCommands(playground, speed),
    }),
  ];
}

function only(isThere: boolean, item: MenuItem): readonly MenuItem[] {
  return isThere ? [item] : [];
}

/** Returns the menu items for a partition. Those that open a dialog focus the partition first. */
export function partitionItems(playground: Playground, strings: Dictionary, row: PartitionView): readonly MenuItem[] {
  const { operator, why, panel } = strings;
  const { topic, partition, key } = row;
  const isMoving = row.adding.length + row.removing.length > 0;
  const { view } = playground.store.getState();
  const { showMetadata, showMetadataHint } = strings.modes[view.run.mode];
  const hasLost = view.losses.some((loss) => loss.key === key);
  const takeBack = (): void =>
    sendCommands(playground, [{ type: 'alterPartitionReassignments', topic, partition, replicas: null }]);
  const znode = (): void => showZnode(playground.store, `/brokers/topics/${topic}/partitions/${partition}/state`);
  return [
    {
      id: 'water',
      icon: 'search',
      text: why.water,
      hint: '',
      press: () => playground.requestExplanation({ kind: 'highWatermark', key }),
    },
    {
      id: 'leader',
      icon: 'crown',
      text: why.leader,
      hint: '',
      press: () => playground.requestExplanation({ kind: 'leader', key }),
    },
    ...only(hasLost, {
      id: 'lost',
      icon: 'search',
      text: why.lost,
      hint: '',
      press: () => playground.requestExplanation({ kind: 'lost', key }),
    }),
    {
      id: 'reassign',
      icon: 'move',
      text: operator.reassign,
      hint: operator.reassignHint,
      ...dialogOpener(playground, 'reassign', key),
    },
    ...only(isMoving, {
      id: 'cancelMove',
      icon: 'cross',
      text: operator.cancelMove,
      hint: operator.cancelMoveHint,
      does: 'admin',
      press: takeBack,
    }),
    {
      id: 'elect',
      icon: 'crown',
      text: operator.elect,
      hint: operator.electHint,
      ...dialogOpener(playground, 'electLeader', key),
    },
    { id: 'znode', icon: 'tree', text: showMetadata, hint: showMetadataHint, press: znode },
    {
      id: 'deleteRecords',
      icon: 'cut',
      text: panel.deleteRecords,
      hint: '',
      ...dialogOpener(playground, 'deleteRecords', key),
    },
  ];
}

/** Returns the menu items for a partition's topic. */
export function topicItems(
  playground: Playground,
  { operator, panel }: Dictionary,
  { key }: PartitionView,
): readonly MenuItem[] {
  return [
    {
      id: 'addPartitions',
      icon: 'plus',
      text: operator.addPartitions,
      hint: '',
      ...dialogOpener(playground, 'addPartitions', key),
    },
    {
      id: 'settings',
      icon: 'gear',
      text: panel.topicSettings,
      hint: '',
      ...dialogOpener(playground, 'topicSettings', key),
    },
    {
      id: 'delete',
      icon: 'cross',
      text: operator.deleteTopic,
      hint: operator.deleteTopicHint,
      ...dialogOpener(playground, 'deleteTopic', key),
    },
  ];
}

function dialogOpener(
  { store }: Playground,
  dialog: DialogName,
  chosenPartition: string,
): Pick<MenuItem, 'does' | 'press'> {
  return { does: 'admin', press: () => setUiState(store, { menu: null, dialog, chosenPartition }) };
}
