import type { EventFilter } from '../../projection/event-filter.ts';
import { configSubjects } from '../../projection/configs/config-rows.ts';
import type { Playground } from '../../app/playground.ts';
import { offeredLevels, showLevel } from '../../app/store/levels.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { showTab } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { FlowUiState } from '../../scenario/links/view-state.ts';
import { flowGroupsOf } from '../../projection/flow/flow-view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { FLOW_ZOOMS } from '../layout/flow-scale.ts';
import { nameOf } from '../panels/configs/subject-names.ts';
import { downloads } from '../panels/files/use-download.ts';
import { restartWithoutLegacy, rulesOf } from '../panels/LegacyBehaviours.tsx';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { zoomSteps } from './view-actions.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';
import { focusControl } from '../interactions/focus-control.ts';
import { dedicatedServers } from '../../projection/lookup.ts';
import { modeSwitchAction } from '../menus/mode-switch.ts';
import { inspect, ownerOfConfigs } from '../../app/store/selection.ts';

/** Returns the actions of all panels except Clients. */
export function actionsInPanels(playground: Playground, strings: PanelDictionary): readonly PaletteAction[] {
  const servers = playground.store.getState().view.run.servers;
  return [
    ...configActions(playground, strings),
    ...withSubject(strings.files.title, openFileActions(playground, strings)),
    ...diskActions(playground, strings),
    ...fetchActions(playground, strings),
    ...questionActions(playground, strings),
    ...stepActions(servers, playground, strings),
    ...withSubject(strings.flow.label, flowActions(playground, strings)),
    ...withSubject(strings.palette.time, runActions(playground, strings)),
  ];
}

function machineName(servers: Servers, strings: PanelDictionary, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : strings.stage.broker(brokerId);
}

function configActions(playground: Playground, strings: PanelDictionary): readonly PaletteAction[] {
  const { store } = playground;
  return configSubjects(store.getState().view).flatMap((subject) => {
    const press = (): void => {
      inspect(store, ownerOfConfigs(store.getState().view, subject), 'configs');
      focusControl([strings.configs.search]);
    };
    return withSubject(nameOf(subject, strings.configs), [
      { id: 'config', icon: 'gear', text: strings.palette.changeConfig, press },
    ]);
  });
}

/** Returns the download actions for the open file and its folder. */
function openFileActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { host = '', path = null } = playground.store.getState().uiState.files ?? {};
  if (path === null) return [];
  const save = downloads(playground, strings);
  const folder = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  const { download, downloadFolder } = strings.files;
  return [
    { id: 'file', icon: 'disk', text: download, hint: path, press: () => save.file(host, path) },
    ...(folder === ''
      ? []
      : [
          {
            id: 'folder',
            icon: 'disk',
            text: download,
            hint: downloadFolder(folder),
            press: () => save.folder(host, folder),
          } as const,
        ]),
  ];
}

function diskActions(playground: Playground, strings: PanelDictionary): readonly PaletteAction[] {
  const servers = playground.store.getState().view.run.servers;
  const { brokers, quorum } = playground.store.getState().view;
  const { download: text, downloadAll: hint } = strings.files;
  return [...brokers, ...dedicatedServers({ quorum, brokers })].flatMap(({ host }) =>
    withSubject(machineName(servers, strings, host), [
      { id: 'download', icon: 'disk', text, hint, press: () => downloads(playground, strings).folder(host, '') },
    ]),
  );
}

function fetchActions({ store }: Playground, strings: PanelDictionary): readonly PaletteAction[] {
  const partition = focusPartition(store.getState());
  if (partition === null || !offeredLevels(store.getState()).includes('disk')) return [];
  const text = strings.disk.fetch.button;
  const press = (): void => {
    showLevel(store, { level: 'disk' });
    focusControl([text]);
  };
  return withSubject(partition.key, [{ id: 'fetch', icon: 'search', text, press }]);
}

function questionActions(playground: Playground, strings: PanelDictionary): readonly PaletteAction[] {
  return [
    ...withSubject(strings.palette.cluster, [
      ...modeSwitchAction(playground, strings),
      {
        id: 'controller',
        icon: 'search',
        text: strings.why.controller,
        press: () => playground.requestExplanation({ kind: 'controller' }),
      },
    ]),
    ...playground.store.getState().view.partitions.flatMap(({ key, replicas }) =>
      withSubject(
        key,
        replicas.map((brokerId) => ({
          id: `why ${brokerId}`,
          icon: 'search',
          text: `${strings.why.ask} ${strings.stage.broker(brokerId)}`,
          hint: 'ISR',
          press: () => playground.requestExplanation({ kind: 'replica', key, brokerId }),
        })),
      ),
    ),
  ];
}

/** Returns actions that step between the events of one machine or partition. */
function stepActions(
  servers: Servers,
  { store, session }: Playground,
  strings: PanelDictionary,
): readonly PaletteAction[] {
  if (!session.can.seek) return [];
  const { brokers, quorum, producers, consumers, partitions } = store.getState().view;
  const steps = (of: EventFilter, name: string): readonly ActionDraft[] => [
    {
      id: `before ${name}`,
      icon: 'previous',
      text: strings.time.previousOf(name),
      press: () => session.stepToPreviousEvent(of),
    },
    { id: `after ${name}`, icon: 'next', text: strings.time.nextOf(name), press: () => session.stepToNextEvent(of) },
  ];
  return withSubject(strings.palette.time, [
    ...[...brokers, ...dedicatedServers({ quorum, brokers }), ...producers, ...consumers].flatMap(({ host }) =>
      steps({ kind: 'machine', host }, machineName(servers, strings, host)),
    ),
    ...partitions.flatMap(({ key }) => steps({ kind: 'partition', key }, key)),
  ]);
}

function flowActions(
  { store }: Playground,
  { flow: strings, modes, palette }: PanelDictionary,
): readonly ActionDraft[] {
  const { uiState } = store.getState();
  const { without, separatesServers, unfolded } = uiState.flow;
  const changing = (change: Partial<FlowUiState>) => (): void => {
    if (uiState.view !== 'flow') showTab(store, 'flow');
    setUiState(store, { flow: { ...uiState.flow, ...change } });
  };
  return [
    ...flowGroupsOf(store.getState().view.run.mode).map((group): ActionDraft => {
      const isHidden = without.includes(group);
      const press = changing({ without: isHidden ? without.filter((one) => one !== group) : [...without, group] });
      return {
        id: group,
        icon: 'eye',
        text: strings.groups[group],
        hint: isHidden ? palette.show : palette.hide,
        press,
      };
    }),
    {
      id: 'apart',
      icon: 'eye',
      text: modes[store.getState().view.run.mode].eachServer,
      hint: separatesServers ? palette.hide : palette.show,
      press: changing({ separatesServers: !separatesServers }),
    },
    ...zoomSteps(
      FLOW_ZOOMS,
      uiState.flow.zoom,
      { texts: { in: strings.zoomIn, out: strings.zoomOut }, also: palette.also },
      (zoom) => changing({ zoom })(),
    ),
    ...(unfolded.length === 0
      ? []
      : [
          {
            id: 'fold',
            icon: 'minus',
            text: strings.foldAgain,
            also: palette.also.fold,
            press: changing({ unfolded: [] }),
          } as const,
        ]),
  ];
}

function runActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { compared, view, status } = playground.store.getState();
  const isOld =
    rulesOf(strings.legacy, view.run.features).length > 0 &&
    status?.scenarios.some((one) => one.name === view.run.scenario) === true;
  const stop: ActionDraft = {
    id: 'uncompare',
    icon: 'cross',
    text: strings.time.stopComparing,
    press: () => playground.session.compareWith(null),
  };
  const today: ActionDraft = {
    id: 'today',
    icon: 'play',
    text: strings.modes[view.run.mode].legacy.replay,
    press: () => restartWithoutLegacy(playground),
  };
  return [...(compared === null ? [] : [stop]), ...(isOld ? [today] : [])];
}
