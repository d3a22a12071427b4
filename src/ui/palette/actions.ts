import type { Playground } from '../../app/playground.ts';
import { SPEEDS } from '../../runtime/api/session.ts';
import { openPanels, showPanel, showView, hasPanel } from '../../app/store/panels.ts';
import { setUiState, changePreferences } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import type { View } from '../../projection/view.ts';
import { PANEL_TABS, type PanelTab } from '../../scenario/links/view-state.ts';
import type { PaletteHandles } from '../context/palette-handles.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { linkItems, machineItems, partitionItems, topicItems } from '../menus/menu-items.ts';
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
import { dedicatedServers, peersOf, shownPartitions } from '../../projection/lookup.ts';
import { stageActions } from './stage-actions.ts';
import { ZONE_ICONS, zoneActionsOf } from '../menus/zone-actions.ts';
import { nextLanguage } from '../../engine/kernel/language.ts';
import { withPanelStrings } from '../i18n/dictionary.ts';
import { actionOfDialog } from '../components/use-guard.ts';
import { openHelp } from '../components/HelpLink.tsx';

const ON_CALL_PAGE_ACTIONS = new Set(['lessons', 'newCluster', 'glossary', 'help', 'theme', 'language', 'share']);

/** Returns all currently available actions, most common first. */
export function paletteActions(
  playground: Playground,
  pageWords: Dictionary,
  ports: PaletteHandles = {},
): readonly PaletteAction[] {
  const strings = withPanelStrings(pageWords);
  const { view, uiState } = playground.store.getState();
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
    ...machineActionsOf(playground, strings, view),
    ...view.zones.flatMap((zone) =>
      withSubject(
        strings.zones.name(zone.rack),
        zoneActionsOf(zone).map((action) => ({
          id: action,
          icon: ZONE_ICONS[action],
          text: strings.zones.actions[action],
          does: { type: 'zone', rack: zone.rack, action },
          press: () => sendCommands(playground, [{ type: 'zone', rack: zone.rack, action }]),
        })),
      ),
    ),
    ...withSubject(strings.palette.time, speedActions(playground, strings)),
    ...shownPartitions(view.partitions, uiState.chosenPartition).flatMap((row) => [
      ...withSubject(row.key, [
        {
          id: 'focus',
          icon: 'eye',
          text: strings.palette.focus,
          press: () => setUiState(playground.store, { chosenPartition: row.key }),
        },
        ...partitionItems(playground, strings, row),
      ]),
      ...(row.partition === 0
        ? withSubject(strings.operator.topicHead(row.topic), topicItems(playground, strings, row))
        : []),
    ]),
    ...view.groups.flatMap(({ groupId }) =>
      withSubject(strings.palette.group(groupId), [groupAction(playground, strings, groupId)]),
    ),
    ...withSubject(strings.header.scenarios, scenarioActions(playground, strings)),
    ...linkActions(playground, strings, view),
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
    dialogAction(playground, 'addBroker', 'plus', stage.add(stage.brokerWord)),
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

function machineActionsOf(playground: Playground, strings: PanelDictionary, view: View): readonly PaletteAction[] {
  const servers = view.run.servers;
  const hosts = [
    ...view.brokers,
    ...dedicatedServers(view),
    ...view.producers,
    ...view.consumers,
    ...view.externals,
  ].map((row) => row.host);
  return hosts.flatMap((host) => {
    const brokerId = brokerIdOf(servers, host);
    return withSubject(
      brokerId === null ? host : strings.stage.broker(brokerId),
      machineItems(playground, strings, view, host),
    );
  });
}

function groupAction({ store }: Playground, strings: PanelDictionary, group: string): ActionDraft {
  return {
    id: 'reset',
    does: 'admin',
    icon: 'undo',
    text: strings.palette.resetOffsets,
    press: () =>
      setUiState(store, {
        dialog: 'resetOffsets',
        clients: { ...store.getState().uiState.clients, shown: { kind: 'group', group } },
      }),
  };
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
function linkActions(playground: Playground, strings: PanelDictionary, view: View): readonly PaletteAction[] {
  const servers = view.run.servers;
  return view.brokers.flatMap(({ host }) =>
    peersOf(view, host)
      .filter((peer) => brokerIdOf(servers, peer) === null || host < peer)
      .flatMap((peer) =>
        withSubject(strings.palette.cable(host, peer), linkItems(playground, strings, view, { from: host, to: peer })),
      ),
  );
}
