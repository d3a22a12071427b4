import type { Playground } from '../../app/playground.ts';
import { closeInspector, showChecks, showPanel, showTab, hasPanel } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { FlowUiState } from '../../scenario/links/view-state.ts';
import type { PanelTab } from '../../scenario/links/view-state.ts';
import type { CollapseAll, PaletteHandles } from '../context/palette-handles.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { controlAction } from './focus-control.ts';
import { controlNamed, focusControl } from '../interactions/focus-control.ts';

/** Returns the actions that change the view but not the run. */
export function viewActions(
  playground: Playground,
  strings: PanelDictionary,
  ports: PaletteHandles,
): readonly PaletteAction[] {
  return [
    ...withSubject(strings.palette.page, switchActions(playground, strings, ports)),
    ...withSubject(strings.flow.label, shownFlowActions(playground, strings, ports)),
    ...filterActions(playground, strings),
    ...rowActions(strings, ports),
    ...withSubject(strings.panel.tabs.znodes, [...dataActions(strings, ports), ...serverActions(playground, strings)]),
    ...withSubject(strings.files.title, fileActions(playground, strings)),
  ];
}

/** Returns the zoom in and zoom out actions for the steps next to `now`, where they exist. */
export function zoomSteps(
  steps: readonly number[],
  now: number,
  { texts, also }: Record<'texts' | 'also', { readonly in: string; readonly out: string }>,
  to: (zoom: number) => void,
): readonly ActionDraft[] {
  const step = (icon: 'plus' | 'minus', way: 'in' | 'out', zoom: number | undefined): readonly ActionDraft[] =>
    zoom === undefined ? [] : [{ id: icon, icon, text: texts[way], also: also[way], press: () => to(zoom) }];
  const at = steps.indexOf(now);
  return [...step('plus', 'in', steps[at + 1]), ...step('minus', 'out', steps[at - 1])];
}

function switchActions(
  playground: Playground,
  strings: PanelDictionary,
  { otherFuture }: PaletteHandles,
): readonly ActionDraft[] {
  const { store } = playground;
  const { inspector } = store.getState().uiState;
  const { label } = strings.stage.legend;
  const other = otherFuture?.isOn === true ? strings.time.seeThis : strings.time.seeOther;
  const isAsked = playground.store.getState().why !== null;
  const toLegend: ActionDraft = { id: 'legend', icon: 'info', text: `${label}…`, press: () => focusControl([label]) };
  return [
    ...(controlNamed([label]) === null ? [] : [toLegend]),
    controlAction(playground, {
      icon: 'panel',
      label: strings.inspector.choose,
      hint: strings.panel.label,
      instead: [],
      open: () => showTab(store, inspector ?? 'overview'),
    }),
    ...(inspector === null
      ? []
      : [
          {
            id: 'closeInspector',
            icon: 'cross',
            text: strings.inspector.close,
            press: () => closeInspector(store),
          } as const,
        ]),
    ...(otherFuture === undefined || document.querySelector('.app.phone') === null
      ? []
      : [{ id: 'other', icon: 'branch', text: other, press: () => otherFuture.turn() } as const]),
    ...(isAsked
      ? [
          {
            id: 'unask',
            icon: 'cross',
            text: strings.why.close,
            press: () => playground.requestExplanation(null),
          } as const,
        ]
      : []),
  ];
}

/** Returns the flow's actions while it is shown. */
function shownFlowActions(
  { store }: Playground,
  { flow: strings, palette }: PanelDictionary,
  ports: PaletteHandles,
): readonly ActionDraft[] {
  if (ports.flow === undefined) return [];
  const change = (part: Partial<FlowUiState>): void =>
    setUiState(store, { flow: { ...store.getState().uiState.flow, ...part } });
  const folds = (): readonly number[] =>
    store
      .getState()
      .flow?.ranges.flatMap(({ fromUs, toUs, folded }) => (folded === null ? [] : [(fromUs + toUs) / 2])) ?? [];
  const unfold = (): void => change({ unfolded: [...store.getState().uiState.flow.unfolded, ...folds()] });
  return [
    { id: 'earlier', icon: 'previous', text: strings.earlier, press: () => ports.flow?.earlier() },
    ...(ports.flow.isHeld
      ? [{ id: 'now', icon: 'next', text: strings.toNow, press: () => ports.flow?.toNow() } as const]
      : []),
    { id: 'usual', icon: 'whole', text: palette.usualTime, also: palette.also.whole, press: () => change({ zoom: 1 }) },
    ...(folds().length === 0
      ? []
      : [{ id: 'unfold', icon: 'plus', text: palette.unfold, also: palette.also.unfold, press: unfold } as const]),
  ];
}

/** Returns actions that collapse or expand the rows of the open panels. */
function rowActions(strings: PanelDictionary, ports: PaletteHandles): readonly PaletteAction[] {
  const { palette, files } = strings;
  const folding = (
    subject: string,
    port: Extract<keyof PaletteHandles, `${string}Rows`>,
    hint = '',
  ): readonly PaletteAction[] => {
    const made = (way: Parameters<CollapseAll>[0], icon: ActionDraft['icon']): ActionDraft => ({
      id: `${way} ${port}`,
      icon,
      text: palette[way],
      hint,
      also: palette.also[way],
      press: () => ports[port]?.(way),
    });
    return ports[port] === undefined ? [] : withSubject(subject, [made('unfold', 'plus'), made('fold', 'minus')]);
  };
  const count = ports.earlierEvents?.count ?? 0;
  const earlier: ActionDraft = {
    id: 'earlier',
    icon: 'previous',
    text: strings.narrator.earlier(count),
    press: () => ports.earlierEvents?.show(),
  };
  return [
    ...withSubject(strings.panel.tabs.events, count === 0 ? [] : [earlier]),
    ...folding(strings.panel.tabs.znodes, 'znodeRows'),
    ...folding(strings.panel.tabs.metrics, 'metricRows'),
    ...folding(files.title, 'fileRows', files.treeLabel),
    ...folding(files.title, 'meaningRows', files.meaningLabel),
    ...folding(strings.inspector.kinds.message, 'messageRows'),
  ];
}

/** Returns actions for filters that are local to a panel, which open the panel and focus the control. */
function filterActions(playground: Playground, strings: PanelDictionary): readonly PaletteAction[] {
  const { narrator, palette } = strings;
  const hasZombie = playground.store.getState().view.brokers.filter((row) => row.isController).length > 1;
  const controls = (
    panel: PanelTab,
    labels: readonly string[],
    hint = '',
    instead: readonly string[] = [],
  ): readonly PaletteAction[] =>
    withSubject(
      strings.panel.tabs[panel],
      labels.map((label) =>
        controlAction(playground, {
          icon: 'eye',
          label,
          hint,
          instead,
          open: () => showPanel(playground.store, panel),
        }),
      ),
    );
  return [
    ...controls('events', [narrator.logSubject, narrator.logSearch], palette.filter),
    ...controls('flow', [strings.flow.nodes], palette.filter),
    ...controls('metrics', [strings.metrics.whose], palette.filter),
    ...withSubject(strings.panel.label, [
      controlAction(playground, {
        icon: 'eye',
        label: strings.panel.invariants,
        hint: '',
        instead: [],
        open: () => showChecks(playground.store),
      }),
    ]),
    // A search includes the unsupported configs and hides their button.
    ...controls('configs', [strings.configs.idleOnes], '', [strings.configs.search]),
    ...controls('controller', hasZombie ? [strings.controller.pick] : []),
  ];
}

function dataActions({ znodes: strings }: PanelDictionary, { rawData = null }: PaletteHandles): readonly ActionDraft[] {
  if (rawData === null) return [];
  return [
    {
      id: 'raw',
      icon: 'eye',
      text: strings.rawOrFormatted,
      hint: rawData.isOn ? strings.formatted : strings.raw,
      press: () => rawData.turn(),
    },
  ];
}

function serverActions(playground: Playground, strings: PanelDictionary): readonly ActionDraft[] {
  const { store } = playground;
  if (!hasPanel(store.getState().view.run.mode, 'znodes')) return [];
  return store.getState().view.quorum.servers.map(({ host }) => ({
    id: host,
    icon: 'tree',
    text: host,
    hint: strings.znodes.servers,
    press: () => showPanel(store, 'znodes', { kind: 'machine', host }),
  }));
}

/** Returns the Files panel's actions while it is open. */
function fileActions({ store }: Playground, { files: strings }: PanelDictionary): readonly ActionDraft[] {
  const { uiState, files } = store.getState();
  const open = uiState.files;
  if (open === null) return [];
  const control = (label: string): ActionDraft => ({
    id: label,
    icon: 'eye',
    text: label.endsWith('…') ? label : `${label}…`,
    press: () => focusControl([label]),
  });
  const { previous = null, next = null } = (open.dropped === null ? files?.chosen : null) ?? {};
  const hasBytes = ((open.dropped ?? files?.chosen)?.bytes.length ?? 0) > 0;
  const part = (icon: ActionDraft['icon'], text: string, from: number | null): readonly ActionDraft[] =>
    from === null ? [] : [{ id: text, icon, text, press: () => setUiState(store, { files: { ...open, from } }) }];
  const close: ActionDraft = {
    id: 'close',
    icon: 'cross',
    text: strings.close,
    press: () => setUiState(store, { files: null }),
  };
  return [
    ...part('previous', strings.earlier, previous),
    ...part('next', strings.later, next),
    ...part('next', strings.newest, next === null ? null : Number.MAX_SAFE_INTEGER),
    ...(!uiState.isShortViewport || !hasBytes ? [] : [control(strings.sides)]),
    control(strings.openFile),
    close,
  ];
}
