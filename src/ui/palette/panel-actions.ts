import type { EventFilter } from '../../engine/world/markers.ts';
import { configSubjects } from '../../projection/configs/config-rows.ts';
import type { Playground } from '../../app/playground.ts';
import { closeLower, dockOf, dockPanel, openPanels, showPanel } from '../../app/store/panels.ts';
import { setUiState, DOCKS, type FlowUiState } from '../../app/store/playground-store.ts';
import { FLOW_GROUPS } from '../../projection/flow/flow-view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { FLOW_ZOOMS } from '../layout/flow-scale.ts';
import { keyOf, nameOf } from '../panels/configs/subject-names.ts';
import { downloads } from '../panels/files/use-download.ts';
import { panelText } from '../panels/frame/panel-text.ts';
import { restartWithoutLegacy, rulesOf } from '../panels/LegacyBehaviours.tsx';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { focusControl } from './focus-control.ts';
import { zoomSteps } from './view-actions.ts';
import { brokerIdOf, type Servers } from '../../engine/metadata/hosts.ts';

/** Returns the actions of all panels except Clients. */
export function actionsInPanels(playground: Playground, words: PanelDictionary): readonly PaletteAction[] {
  const servers = playground.store.getState().view.run.servers;
  return [
    ...configActions(playground, words),
    ...withSubject(words.files.title, openFileActions(playground, words)),
    ...diskActions(playground, words),
    ...questionActions(playground, words),
    ...stepActions(servers, playground, words),
    ...withSubject(words.flow.label, flowActions(playground, words)),
    ...dockActions(playground, words),
    ...withSubject(words.palette.time, runActions(playground, words)),
  ];
}

function machineName(servers: Servers, words: PanelDictionary, host: string): string {
  const brokerId = brokerIdOf(servers, host);
  return brokerId === null ? host : words.stage.broker(brokerId);
}

function configActions(playground: Playground, words: PanelDictionary): readonly PaletteAction[] {
  const { store } = playground;
  return configSubjects(store.getState().view).flatMap((subject) => {
    const press = (): void => {
      playground.askWhy(null);
      showPanel(store, 'configs');
      setUiState(store, { configsOf: keyOf(subject) });
      focusControl([words.configs.search]);
    };
    return withSubject(nameOf(subject, words.configs), [
      { id: 'config', icon: 'gear', text: words.palette.changeConfig, press },
    ]);
  });
}

/** Returns the download actions for the open file and its folder. */
function openFileActions(playground: Playground, words: PanelDictionary): readonly ActionDraft[] {
  const { host = '', path = null } = playground.store.getState().look.files ?? {};
  if (path === null) return [];
  const save = downloads(playground, words);
  const folder = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  const { download, downloadFolder } = words.files;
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

function diskActions(playground: Playground, words: PanelDictionary): readonly PaletteAction[] {
  const servers = playground.store.getState().view.run.servers;
  const { brokers, quorum } = playground.store.getState().view;
  const { download: text, downloadAll: hint } = words.files;
  return [...brokers, ...quorum.servers].flatMap(({ host }) =>
    withSubject(machineName(servers, words, host), [
      { id: 'download', icon: 'disk', text, hint, press: () => downloads(playground, words).folder(host, '') },
    ]),
  );
}

function questionActions(playground: Playground, words: PanelDictionary): readonly PaletteAction[] {
  return [
    ...withSubject(words.palette.cluster, [
      {
        id: 'controller',
        icon: 'search',
        text: words.why.controller,
        press: () => playground.askWhy({ kind: 'controller' }),
      },
    ]),
    ...playground.store.getState().view.partitions.flatMap(({ key, replicas }) =>
      withSubject(
        key,
        replicas.map((brokerId) => ({
          id: `why ${brokerId}`,
          icon: 'search',
          text: `${words.why.ask} ${words.stage.broker(brokerId)}`,
          hint: 'ISR',
          press: () => playground.askWhy({ kind: 'replica', key, brokerId }),
        })),
      ),
    ),
  ];
}

/** Returns actions that step between the events of one machine or partition. */
function stepActions(
  servers: Servers,
  { store, session }: Playground,
  words: PanelDictionary,
): readonly PaletteAction[] {
  if (!session.can.seek) return [];
  const { brokers, quorum, producers, consumers, partitions } = store.getState().view;
  const steps = (of: EventFilter, name: string): readonly ActionDraft[] => [
    {
      id: `before ${name}`,
      icon: 'previous',
      text: words.time.previousOf(name),
      press: () => session.stepToPreviousEvent(of),
    },
    { id: `after ${name}`, icon: 'next', text: words.time.nextOf(name), press: () => session.stepToNextEvent(of) },
  ];
  return withSubject(words.palette.time, [
    ...[...brokers, ...quorum.servers, ...producers, ...consumers].flatMap(({ host }) =>
      steps({ kind: 'machine', host }, machineName(servers, words, host)),
    ),
    ...partitions.flatMap(({ key }) => steps({ kind: 'partition', key }, key)),
  ]);
}

function flowActions({ store }: Playground, { flow: words, palette, stage }: PanelDictionary): readonly ActionDraft[] {
  const { look } = store.getState();
  const { without, separatesServers, unfolded } = look.flow;
  const changing = (change: Partial<FlowUiState>) => (): void => {
    if (look.view !== 'flow') showPanel(store, 'flow');
    setUiState(store, { flow: { ...look.flow, ...change } });
  };
  return [
    ...FLOW_GROUPS.map((group): ActionDraft => {
      const isHidden = without.includes(group);
      const press = changing({ without: isHidden ? without.filter((one) => one !== group) : [...without, group] });
      return { id: group, icon: 'eye', text: words.groups[group], hint: isHidden ? palette.show : palette.hide, press };
    }),
    {
      id: 'apart',
      icon: 'eye',
      text: words.separatesServers,
      hint: separatesServers ? palette.hide : palette.show,
      press: changing({ separatesServers: !separatesServers }),
    },
    ...zoomSteps(
      FLOW_ZOOMS,
      look.flow.zoom,
      { texts: { in: words.zoomIn, out: words.zoomOut }, also: stage.zoom },
      (zoom) => changing({ zoom })(),
    ),
    ...(unfolded.length === 0
      ? []
      : [
          {
            id: 'fold',
            icon: 'minus',
            text: words.foldAgain,
            also: palette.also.fold,
            press: changing({ unfolded: [] }),
          } as const,
        ]),
  ];
}

/** Returns actions that move or close the open panels. */
function dockActions({ store }: Playground, words: PanelDictionary): readonly PaletteAction[] {
  const { look } = store.getState();
  const { beside, lower } = openPanels(look);
  const close = (name: string): ActionDraft => ({
    id: 'close',
    icon: 'cross',
    text: words.panels.close(name),
    press: () => closeLower(store),
  });
  return [...new Set([beside, lower ?? beside])].flatMap((panel) => {
    const name = panelText(words, panel);
    const moves = DOCKS.filter((dock) => dock !== dockOf(look, panel)).map((dock): ActionDraft => ({
      id: dock,
      icon: 'panel',
      text: words.panels.docks[dock],
      press: () => dockPanel(store, panel, dock),
    }));
    return withSubject(words.panels.dock(name), panel === lower ? [...moves, close(name)] : moves);
  });
}

function runActions(playground: Playground, words: PanelDictionary): readonly ActionDraft[] {
  const { compared, view, status } = playground.store.getState();
  const isOld =
    rulesOf(words.oldRules, view.run.features).length > 0 &&
    status?.scenarios.some((one) => one.name === view.run.scenario) === true;
  const stop: ActionDraft = {
    id: 'uncompare',
    icon: 'cross',
    text: words.time.stopComparing,
    press: () => playground.session.compareWith(null),
  };
  const today: ActionDraft = {
    id: 'today',
    icon: 'play',
    text: words.oldRules.playToday,
    press: () => restartWithoutLegacy(playground),
  };
  return [...(compared === null ? [] : [stop]), ...(isOld ? [today] : [])];
}
