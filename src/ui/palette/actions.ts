import type { Playground } from '../../app/playground.ts';
import { hasPanel, showPanel, showTab } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { peersOf, shownPartitions } from '../../projection/lookup.ts';
import type { PartitionView } from '../../projection/view.ts';
import { INSPECTOR_TABS } from '../../scenario/links/view-state.ts';
import { resolveAction, type PageAction } from '../actions/page-action.ts';
import { SEARCHED_ACTIONS, SPEED_ACTIONS } from '../actions/searched-actions.ts';
import type { PaletteHandles } from '../context/palette-handles.ts';
import { timingChoice } from '../context/timing-choice.ts';
import { withPanelStrings } from '../i18n/dictionary.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { groupEntries } from '../menus/client-entries.ts';
import { machineEntries, newZoneItem, zoneItems } from '../menus/machine-entries.ts';
import { searchedItems, type MenuContext } from '../menus/menu-entries.ts';
import { linkedHosts, linkEntries } from '../menus/network-entries.ts';
import { opening, partitionEntries, topicEntries } from '../menus/topic-entries.ts';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { applicationActions } from './application-actions.ts';
import { clientActions } from './client-actions.ts';
import { configActions } from './config-actions.ts';
import { actionsInPanels } from './panel-actions.ts';
import { stageActions } from './stage-actions.ts';
import { viewActions } from './view-actions.ts';

/** The position of a menu that an action opens. */
const MENU_POINT = { x: 240, y: 120 };

/** Returns everything that the action search can find: the actions, the configs, and last the scenarios, which replace the run. */
export function searchableActions(
  playground: Playground,
  strings: Dictionary,
  ports: PaletteHandles = {},
): readonly PaletteAction[] {
  const actions = paletteActions(playground, strings, ports);
  const isScenario = ({ about }: PaletteAction): boolean => about === strings.header.scenarios;
  return [
    ...actions.filter((action) => !isScenario(action)),
    ...configActions(playground, withPanelStrings(strings), actions),
    ...actions.filter(isScenario),
  ];
}

/** Returns all currently available actions, most common first. */
export function paletteActions(
  playground: Playground,
  pageWords: Dictionary,
  ports: PaletteHandles = {},
): readonly PaletteAction[] {
  const strings = withPanelStrings(pageWords);
  const { view, uiState } = playground.store.getState();
  const context = { playground, strings, view };
  const pageActions = (['time', 'cluster', 'stage', 'page'] as const).flatMap((section) =>
    withSubject(strings.palette[section], usableActions(context, SEARCHED_ACTIONS[section])),
  );
  if (uiState.onCall === 'investigation')
    return [
      ...withSubject(
        strings.onCall.title,
        (ports.onCall ?? []).map((action) => ({ ...action, icon: 'bell' })),
      ),
      ...pageActions,
    ];
  return [
    ...pageActions,
    ...withSubject(strings.panel.label, inspectorActions(context)),
    ...machineActionsOf(context),
    ...withSubject(strings.palette.cluster, [newZoneItem(context)]),
    ...view.zones.flatMap((zone) => withSubject(strings.zones.name(zone.rack), zoneItems(context, zone))),
    ...withSubject(strings.palette.time, usableActions(context, SPEED_ACTIONS)),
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

function usableActions(
  { playground, strings }: MenuContext,
  actions: Readonly<Record<string, PageAction>>,
): readonly ActionDraft[] {
  const hints: Readonly<Record<string, string>> = {
    addBroker: strings.stageMenu.typeBroker,
    lessons: strings.lessons.all,
    language: strings.language.switch,
    details: strings.levels.detailsHint,
    gif: strings.gif.hint,
    teaching: strings.teaching.summary,
  };
  return Object.entries(actions).flatMap(([id, action]) => {
    const resolved = resolveAction(action, playground, strings);
    const isUsable = resolved.isAvailable && !resolved.isOff && id !== 'palette';
    return isUsable ? { ...resolved, id, key: action.key, hint: hints[id] ?? '' } : [];
  });
}

/** Returns the actions that open the Inspector's tabs, and the parts of its Overview that are hardest to find. */
function inspectorActions({ playground: { store }, strings, view }: MenuContext): readonly ActionDraft[] {
  const { tabs } = strings.panel;
  const parts = (['metadata', 'znodes', 'controller', 'states', 'code'] as const).filter((part) =>
    hasPanel(view.run.mode, part),
  );
  return [
    ...INSPECTOR_TABS.map((tab): ActionDraft => ({
      id: tab,
      icon: 'panel',
      text: tabs[tab],
      press: () => showTab(store, tab),
    })),
    ...parts.map((part): ActionDraft => ({
      id: part,
      icon: 'panel',
      text: tabs[part],
      press: () => showPanel(store, part),
    })),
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
        withSubject(strings.palette.link(host, peer), searchedItems(linkEntries(context, { from: host, to: peer }))),
      ),
  );
}
