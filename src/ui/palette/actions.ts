import type { Playground } from '../../app/playground.ts';
import { SPEEDS } from '../../runtime/api/session.ts';
import { openPanels, showPanel, showView, hasPanel } from '../../app/store/panels.ts';
import { setUiState, changePreferences } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import type { PartitionView } from '../../projection/view.ts';
import { PANEL_TABS, type PanelTab } from '../../scenario/links/view-state.ts';
import type { PaletteHandles } from '../context/palette-handles.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { groupEntries } from '../menus/client-entries.ts';
import { machineEntries, newZoneItem, zoneItems } from '../menus/machine-entries.ts';
import { menuContext, searchedItems, type MenuContext } from '../menus/menu-entries.ts';
import { linkedHosts, linkEntries } from '../menus/network-entries.ts';
import { opening, partitionEntries, topicEntries } from '../menus/topic-entries.ts';
import { addBroker } from '../menus/additions.ts';
import { panelText } from '../panels/frame/panel-text.ts';
import { SHORTCUTS, type ShortcutId } from '../shortcuts/shortcuts.ts';
import { timingChoice } from '../context/timing-choice.ts';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { applicationActions } from './application-actions.ts';
import { clientActions } from './client-actions.ts';
import { actionsInPanels } from './panel-actions.ts';
import { viewActions } from './view-actions.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { sendCommands } from '../menus/use-send.ts';
import { restartRun } from '../timeline/playback-actions.ts';
import { peersOf, shownPartitions } from '../../projection/lookup.ts';
import { stageActions } from './stage-actions.ts';
import { nextLanguage } from '../../engine/kernel/language.ts';
import { withPanelStrings } from '../i18n/dictionary.ts';
import { actionOfDialog } from '../components/use-guard.ts';
import { openHelp } from '../components/HelpLink.tsx';

/** The position of a menu that an action opens. */
const MENU_POINT = { x: 240, y: 120 };

const ON_CALL_PAGE_ACTIONS = new Set(['lessons', 'newCluster', 'glossary', 'help', 'theme', 'language', 'share']);

/** Returns all currently available actions, most common first. */
export function paletteActions(
  playground: Playground,
  pageWords: Dictionary,
  ports: PaletteHandles = {},
): readonly PaletteAction[] {
  const strings = withPanelStrings(pageWords);
  const { view, uiState } = playground.store.getState();
  const context = menuContext(playground, strings);
  if (uiState.onCall === 'investigation')
    return [
      ...withSubject(
        strings.onCall.title,
        (ports.onCall ?? []).map((action) => ({ ...action, icon: 'bell' })),
      ),
      ...withSubject(
        strings.palette.page,
        pageActions(playground, strings).filter(({ id }) => ON_CALL_PAGE_ACTIONS.has(id)),
      ),
    ];
  return [
    ...withSubject(strings.palette.time, timeActions(playground, strings)),
    ...withSubject(strings.palette.cluster, clusterActions(playground, strings)),
    ...withSubject(strings.palette.page, [
      {
        id: 'terminal',
        icon: 'terminal',
        text: strings.terminal.title,
        press: () => setUiState(playground.store, { isTerminalOpen: true }),
      },
    ]),
    ...withSubject(strings.palette.page, pageActions(playground, strings)),
    ...withSubject(strings.palette.panels, panelActions(playground, strings)),
    ...machineActionsOf(context),
    ...view.zones.flatMap((zone) => withSubject(strings.zones.name(zone.rack), zoneItems(context, zone))),
    ...withSubject(strings.palette.time, speedActions(playground, strings)),
    ...shownPartitions(view.partitions, uiState.chosenPartition).flatMap((row) => partitionActions(context, row)),
    ...view.groups.flatMap(({ groupId }) =>
      withSubject(strings.palette.group(groupId), searchedItems(groupEntries(context, groupId, MENU_POINT))),
    ),
    ...withSubject(strings.header.scenarios, scenarioActions(playground, strings)),
    ...linkActions(context),
    ...clientActions(playground, strings),
    ...applicationActions(playground, strings),
    ...stageActions(playground, strings),
    ...actionsInPanels(playground, strings),
    ...viewActions(playground, strings, ports),
  ];
}

function dialogAction(
  { store }: Playground,
  dialog: DialogName,
  icon: ActionDraft['icon'],
  text: string,
  shortcut?: ShortcutId,
): ActionDraft {
  return {
    id: dialog,
    does: actionOfDialog(dialog),
    icon,
    text,
    press: () => setUiState(store, { dialog, given: '', givenFiles: [] }),
    ...(shortcut === undefined ? {} : { shortcut }),
  };
}

function timeActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { store, session } = playground;
  const { time, phase } = store.getState();
  const isPlaying = isTimeAdvancing(store.getState());
  const keyed = (id: ShortcutId, icon: ActionDraft['icon'], text: string, press: () => void): ActionDraft => ({
    id,
    icon,
    text,
    press,
    shortcut: id,
  });
  const shortcut = (id: ShortcutId): (() => void) => {
    const found = SHORTCUTS.find((one) => one.id === id);
    return () => found?.press?.(playground, '');
  };
  const startOver: ActionDraft = {
    id: 'startOver',
    icon: 'restart',
    text: strings.time.startOver,
    press: () => restartRun(playground, strings),
  };
  return [
    keyed(
      'play',
      isPlaying ? 'pause' : 'play',
      (session.can.manageRun ? strings.timeline : strings.served)[isPlaying ? 'pause' : 'play'],
      shortcut('play'),
    ),
    keyed('next', 'next', strings.timeline.next, shortcut('next')),
    ...(session.can.seek ? [keyed('previous', 'previous', strings.timeline.previous, shortcut('previous'))] : []),
    ...(time.canUndo ? [keyed('undo', 'undo', strings.time.undo, shortcut('undo'))] : []),
    ...(time.canRedo ? [keyed('redo', 'redo', strings.time.redo, shortcut('redo'))] : []),
    ...(time.standing === 'live'
      ? []
      : [{ id: 'live', icon: 'next', text: strings.timeline.now, press: () => session.returnToLive() } as const]),
    ...(phase === 'history'
      ? [{ id: 'again', icon: 'play', text: strings.time.replayHistory, press: () => session.replayHistory() } as const]
      : []),
    ...(phase === 'loading' || !session.can.manageRun ? [] : [startOver]),
  ];
}

function speedActions({ session }: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  return (session.can.manageRun ? SPEEDS : []).map((speed) => ({
    id: `speed${speed}`,
    icon: 'clock',
    text: strings.palette.speed(String(speed)),
    press: () => session.setSpeed(speed),
  }));
}

function clusterActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { stage } = strings;
  return [
    dialogAction(playground, 'createTopic', 'plus', stage.add(stage.topic)),
    dialogAction(playground, 'addProducer', 'plus', stage.add(stage.producer)),
    dialogAction(playground, 'addConsumer', 'plus', stage.add(stage.consumer)),
    {
      id: 'addBroker',
      icon: 'plus',
      text: strings.header.addBroker,
      does: 'admin',
      press: () => addBroker(playground),
    },
    newZoneItem(menuContext(playground, strings)),
    {
      id: 'cutPower',
      icon: 'power',
      text: strings.runs.cutPower,
      does: 'power',
      press: () => sendCommands(playground, [{ type: 'siteReload', flushSequences: {} }]),
    },
    {
      id: 'quorum',
      icon: 'search',
      text: strings.why.quorum,
      press: () => playground.requestExplanation({ kind: 'quorum' }),
    },
  ];
}

function pageActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { store } = playground;
  const { theme, language, projector } = store.getState().preferences;
  const toLight = theme === 'dark';
  const ifManaged = (...actions: ActionDraft[]): ActionDraft[] => (playground.session.can.manageRun ? actions : []);
  return [
    ...ifManaged(
      { ...dialogAction(playground, 'lessons', 'cap', strings.lessons.title), hint: strings.lessons.all },
      dialogAction(playground, 'newCluster', 'plus', strings.runs.newCluster),
      dialogAction(playground, 'recentRuns', 'clock', strings.runs.title),
    ),
    dialogAction(playground, 'breakIt', 'bolt', strings.header.breakIt),
    dialogAction(playground, 'glossary', 'book', strings.glossary.title, 'glossary'),
    {
      id: 'help',
      icon: 'help',
      text: strings.header.help,
      press: () => openHelp(store.getState().preferences.language),
    },
    dialogAction(playground, 'shortcuts', 'info', strings.shortcuts.title, 'sheet'),
    {
      id: 'theme',
      icon: toLight ? 'sun' : 'moon',
      text: toLight ? strings.theme.toLight : strings.theme.toDark,
      press: () => changePreferences(store, { theme: toLight ? 'light' : 'dark' }),
    },
    {
      id: 'projector',
      icon: 'eye',
      text: projector === true ? strings.theme.withoutProjector : strings.theme.toProjector,
      press: () => changePreferences(store, { projector: projector !== true }),
    },
    {
      id: 'language',
      icon: 'info',
      text: strings.language.switch,
      press: () => changePreferences(store, { language: nextLanguage(language) }),
    },
    ...ifManaged(
      dialogAction(playground, 'share', 'share', strings.header.share),
      dialogAction(playground, 'save', 'save', strings.sharing.saveInstead),
      { ...dialogAction(playground, 'gif', 'play', strings.header.gif), hint: strings.gif.hint },
      dialogAction(playground, 'open', 'open', strings.sharing.openOwn),
      dialogAction(playground, 'branches', 'branch', strings.time.branches),
    ),
    dialogAction(playground, 'compareCodecs', 'layers', strings.codecs.title),
    ...ifManaged(
      { ...dialogAction(playground, 'teaching', 'pencil', strings.lessons.own), hint: strings.teaching.summary },
      dialogAction(playground, 'writeLesson', 'pencil', strings.lessons.write),
    ),
  ];
}

function panelActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { store } = playground;
  const show = (tab: PanelTab): void => {
    playground.requestExplanation(null);
    showPanel(store, tab);
  };
  const isFlow = openPanels(store.getState().uiState).lower === 'flow';
  return [
    ...PANEL_TABS.filter((tab) => hasPanel(store.getState().view.run.mode, tab)).map(
      (tab) => ({ id: tab, icon: 'panel', text: panelText(strings, tab), press: () => show(tab) }) as const,
    ),
    ...(isFlow
      ? [
          {
            id: 'stage',
            icon: 'layers',
            text: strings.phone.stage,
            press: () => showView(store, 'stage'),
            shortcut: 'flow',
          } as const,
        ]
      : []),
  ];
}

function machineActionsOf(context: MenuContext): readonly PaletteAction[] {
  const { view, strings } = context;
  return linkedHosts(view).flatMap((host) => {
    const brokerId = brokerIdOf(view.run.servers, host);
    return withSubject(
      brokerId === null ? host : strings.stage.broker(brokerId),
      searchedItems(machineEntries(context, host, MENU_POINT)),
    );
  });
}

/** Returns a partition's actions. The first partition is followed by those of its topic. */
function partitionActions(context: MenuContext, row: PartitionView): readonly PaletteAction[] {
  const { playground, strings } = context;
  const { palette, operator, stageMenu } = strings;
  const { key, topic } = row;
  return [
    ...withSubject(key, [
      {
        id: 'focus',
        icon: 'eye',
        text: palette.focus,
        press: () => setUiState(playground.store, { chosenPartition: key }),
      },
      ...searchedItems(partitionEntries(context, row, MENU_POINT)),
      {
        id: 'replicationFactor',
        icon: 'move',
        text: stageMenu.replicationFactor,
        hint: stageMenu.replicationFactorHint,
        ...opening(context, 'reassign', key),
      },
    ]),
    ...(row.partition === 0 ? withSubject(operator.topicHead(topic), searchedItems(topicEntries(context, topic))) : []),
  ];
}

/**
 * Returns actions that open each scenario, optionally with another ensemble size, or restart this one with the other
 * timing.
 */
function scenarioActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { status, preferences, view } = playground.store.getState();
  const other = view.run.timing === 'kafka' ? 'classroom' : 'kafka';
  const restart: ActionDraft = {
    id: other,
    icon: 'clock',
    text: strings.palette.timing(strings.timing[other]),
    press: () => playground.openScenario(timingChoice(playground.store.getState(), other)),
  };
  return [
    ...(playground.session.can.changeTiming ? [restart] : []),
    ...(status?.scenarios ?? []).map(
      ({ name, title }) =>
        ({
          id: name,
          icon: 'play',
          text: title[preferences.language],
          press: () => playground.openScenario({ name }),
        }) as const,
    ),
  ];
}

/** Returns the actions for each network link. */
function linkActions(context: MenuContext): readonly PaletteAction[] {
  const { view, strings } = context;
  return view.brokers.flatMap(({ host }) =>
    peersOf(view, host)
      .filter((peer) => brokerIdOf(view.run.servers, peer) === null || host < peer)
      .flatMap((peer) =>
        withSubject(strings.palette.cable(host, peer), searchedItems(linkEntries(context, { from: host, to: peer }))),
      ),
  );
}
