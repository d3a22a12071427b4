import type { Playground } from '../../app/playground.ts';
import { ENSEMBLE_SIZES, SPEEDS } from '../../runtime/api/session.ts';
import { openPanels, showPanel, showView } from '../../app/store/panels.ts';
import { setUiState, changePreferences, type DialogName } from '../../app/store/playground-store.ts';
import { isTimeAdvancing } from '../../app/store/selectors.ts';
import { LINE_TOOLS } from '../../kafka-tools/commands/complete-line.ts';
import type { View } from '../../projection/view.ts';
import { PANEL_TABS, type PanelTab } from '../../scenario/links/view-state.ts';
import type { PaletteHandles } from '../context/palette-handles.ts';
import { withPanelStrings } from '../context/use-panel-strings.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { peersOf } from '../menus/machine-actions.ts';
import { linkItems, machineItems, partitionItems, topicItems } from '../menus/menu-items.ts';
import { panelText } from '../panels/frame/panel-text.ts';
import { SHORTCUTS, type ShortcutId } from '../shortcuts/shortcuts.ts';
import { sameChoice, timingChoice } from '../context/timing-choice.ts';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { clientActions } from './client-actions.ts';
import { actionsInPanels } from './panel-actions.ts';
import { viewActions } from './view-actions.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';

/** Returns all currently available actions, most common first. */
export function paletteActions(
  playground: Playground,
  pageWords: Dictionary,
  ports: PaletteHandles = {},
): readonly PaletteAction[] {
  const words = withPanelStrings(pageWords);
  const { view } = playground.store.getState();
  return [
    ...withSubject(words.palette.time, timeActions(playground, words)),
    ...withSubject(words.palette.cluster, clusterActions(playground, words)),
    ...withSubject(
      words.palette.commandLine,
      LINE_TOOLS.map((tool) => ({ id: tool, icon: 'list', text: tool, line: `${tool} `, press: () => undefined })),
    ),
    ...withSubject(words.palette.page, pageActions(playground, words)),
    ...withSubject(words.palette.panels, panelActions(playground, words)),
    ...machineActionsOf(playground, words, view),
    ...withSubject(words.palette.time, speedActions(playground, words)),
    ...view.partitions.flatMap((row) => [
      ...withSubject(row.key, [
        {
          id: 'focus',
          icon: 'eye',
          text: words.palette.focus,
          press: () => setUiState(playground.store, { chosenPartition: row.key }),
        },
        ...partitionItems(playground, words, row),
      ]),
      ...(row.partition === 0
        ? withSubject(words.operator.topicHead(row.topic), topicItems(playground, words, row))
        : []),
    ]),
    ...view.groups.flatMap(({ groupId }) =>
      withSubject(words.palette.group(groupId), [groupAction(playground, words, groupId)]),
    ),
    ...withSubject(words.header.scenarios, scenarioActions(playground, words)),
    ...linkActions(playground, words, view),
    ...clientActions(playground, words),
    ...actionsInPanels(playground, words),
    ...viewActions(playground, words, ports),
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
    icon,
    text,
    press: () => setUiState(store, { dialog, given: '' }),
    ...(shortcut === undefined ? {} : { shortcut }),
  };
}

function timeActions(playground: Playground, words: PanelDictionary): readonly ActionDraft[] {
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
    icon: 'previous',
    text: words.time.startOver,
    press: () => playground.openScenario(sameChoice(store.getState())),
  };
  return [
    keyed(
      'play',
      isPlaying ? 'pause' : 'play',
      isPlaying ? words.timeline.pause : words.timeline.play,
      shortcut('play'),
    ),
    keyed('next', 'next', words.timeline.next, shortcut('next')),
    ...(session.can.seek ? [keyed('previous', 'previous', words.timeline.previous, shortcut('previous'))] : []),
    ...(time.canUndo ? [keyed('undo', 'undo', words.time.undo, shortcut('undo'))] : []),
    ...(time.canRedo ? [keyed('redo', 'redo', words.time.redo, shortcut('redo'))] : []),
    ...(time.standing === 'live'
      ? []
      : [{ id: 'live', icon: 'next', text: words.timeline.now, press: () => session.returnToLive() } as const]),
    ...(phase === 'history'
      ? [{ id: 'again', icon: 'play', text: words.time.replayHistory, press: () => session.replayHistory() } as const]
      : []),
    ...(phase === 'loading' ? [] : [startOver]),
  ];
}

function speedActions({ session }: Playground, words: PanelDictionary): readonly ActionDraft[] {
  return SPEEDS.map((speed) => ({
    id: `speed${speed}`,
    icon: 'clock',
    text: words.palette.speed(String(speed)),
    press: () => session.setSpeed(speed),
  }));
}

function clusterActions(playground: Playground, words: PanelDictionary): readonly ActionDraft[] {
  const { stage } = words;
  return [
    dialogAction(playground, 'createTopic', 'plus', stage.add(stage.topic)),
    dialogAction(playground, 'addProducer', 'plus', stage.add(stage.producer)),
    dialogAction(playground, 'addConsumer', 'plus', stage.add(stage.consumer)),
    dialogAction(playground, 'addBroker', 'plus', stage.add(stage.brokerWord)),
    dialogAction(playground, 'produce', 'antenna', words.menu.send),
    { id: 'quorum', icon: 'search', text: words.why.quorum, press: () => playground.askWhy({ kind: 'quorum' }) },
  ];
}

function pageActions(playground: Playground, words: PanelDictionary): readonly ActionDraft[] {
  const { store } = playground;
  const { theme, language, projector } = store.getState().preferences;
  const toLight = theme === 'dark';
  return [
    dialogAction(playground, 'lessons', 'cap', words.lessons.title),
    dialogAction(playground, 'scenarios', 'book', words.header.scenarios),
    dialogAction(playground, 'glossary', 'book', words.glossary.title, 'glossary'),
    dialogAction(playground, 'shortcuts', 'info', words.shortcuts.title, 'sheet'),
    {
      id: 'theme',
      icon: toLight ? 'sun' : 'moon',
      text: toLight ? words.theme.toLight : words.theme.toDark,
      press: () => changePreferences(store, { theme: toLight ? 'light' : 'dark' }),
    },
    {
      id: 'projector',
      icon: 'eye',
      text: projector === true ? words.theme.withoutProjector : words.theme.toProjector,
      press: () => changePreferences(store, { projector: projector !== true }),
    },
    {
      id: 'language',
      icon: 'info',
      text: words.language.switch,
      press: () => changePreferences(store, { language: language === 'en' ? 'ko' : 'en' }),
    },
    dialogAction(playground, 'share', 'share', words.header.share),
    dialogAction(playground, 'save', 'save', words.sharing.saveInstead),
    dialogAction(playground, 'open', 'open', words.sharing.openOwn),
    dialogAction(playground, 'branches', 'branch', words.time.branches),
    dialogAction(playground, 'compareCodecs', 'layers', words.codecs.title),
    dialogAction(playground, 'writeLesson', 'pencil', words.lessons.own),
  ];
}

function panelActions(playground: Playground, words: PanelDictionary): readonly ActionDraft[] {
  const { store } = playground;
  const show = (tab: PanelTab): void => {
    playground.askWhy(null);
    showPanel(store, tab);
  };
  const isFlow = openPanels(store.getState().look).lower === 'flow';
  return [
    ...PANEL_TABS.map(
      (tab) => ({ id: tab, icon: 'panel', text: panelText(words, tab), press: () => show(tab) }) as const,
    ),
    ...(isFlow
      ? [
          {
            id: 'stage',
            icon: 'layers',
            text: words.phone.stage,
            press: () => showView(store, 'stage'),
            shortcut: 'flow',
          } as const,
        ]
      : []),
  ];
}

function machineActionsOf(playground: Playground, words: PanelDictionary, view: View): readonly PaletteAction[] {
  const servers = view.run.servers;
  const hosts = [...view.brokers, ...view.quorum.servers, ...view.producers, ...view.consumers].map((row) => row.host);
  return hosts.flatMap((host) => {
    const brokerId = brokerIdOf(servers, host);
    return withSubject(
      brokerId === null ? host : words.stage.broker(brokerId),
      machineItems(playground, words, view, host),
    );
  });
}

function groupAction({ store }: Playground, words: PanelDictionary, group: string): ActionDraft {
  return {
    id: 'reset',
    icon: 'undo',
    text: words.palette.resetOffsets,
    press: () =>
      setUiState(store, {
        dialog: 'resetOffsets',
        clients: { ...store.getState().look.clients, shown: { kind: 'group', group } },
      }),
  };
}

/**
 * Returns actions that open each scenario, optionally with another ensemble size, or restart this one with the other
 * timing.
 */
function scenarioActions(playground: Playground, words: PanelDictionary): readonly ActionDraft[] {
  const { status, preferences, view } = playground.store.getState();
  const other = view.run.timing === 'kafka' ? 'classroom' : 'kafka';
  const restart: ActionDraft = {
    id: other,
    icon: 'clock',
    text: words.palette.timing(words.timing[other]),
    press: () => playground.openScenario(timingChoice(playground.store.getState(), other)),
  };
  return [
    ...(playground.session.can.changeTiming ? [restart] : []),
    ...(status?.scenarios ?? []).flatMap(({ name, title }) => [
      {
        id: name,
        icon: 'play',
        text: title[preferences.language],
        press: () => playground.openScenario({ name }),
      } as const,
      ...ENSEMBLE_SIZES.map(
        (size) =>
          ({
            id: `${name} ${size}`,
            icon: 'play',
            text: title[preferences.language],
            hint: `${words.dialog.ensemble}: ${size}`,
            press: () => playground.openScenario({ name, zookeeperServers: size }),
          }) as const,
      ),
    ]),
  ];
}

/** Returns the actions for each network link. */
function linkActions(playground: Playground, words: PanelDictionary, view: View): readonly PaletteAction[] {
  const servers = view.run.servers;
  return view.brokers.flatMap(({ host }) =>
    peersOf(view, host)
      .filter((peer) => brokerIdOf(servers, peer) === null || host < peer)
      .flatMap((peer) =>
        withSubject(words.palette.cable(host, peer), linkItems(playground, words, view, { from: host, to: peer })),
      ),
  );
}
