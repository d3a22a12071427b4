import type { Playground } from '../../app/playground.ts';
import { openPanels, showPanel } from '../../app/store/panels.ts';
import { changeLook, type FlowLook } from '../../app/store/playground-store.ts';
import type { PanelTab } from '../../scenario/links/view-state.ts';
import type { FoldAll, Ports, Switch } from '../context/ports.ts';
import type { PanelDictionary } from '../i18n/panel-words-en.ts';
import { TIMELINE_ZOOMS } from '../layout/timeline-layout.ts';
import { panelText } from '../panels/frame/panel-text.ts';
import { about, type Made, type PaletteAction } from './action.ts';
import { controlAction, controlNamed, reachControl } from './reach-control.ts';

/** Returns the actions that change the view but not the run. */
export function viewActions(playground: Playground, words: PanelDictionary, ports: Ports): readonly PaletteAction[] {
  return [
    ...about(words.palette.page, switchActions(playground, words, ports)),
    ...about(words.stage.zoom.label, zoomActions(words, ports)),
    ...about(words.flow.label, shownFlowActions(playground, words, ports)),
    ...about(words.timeline.label, timelineActions(playground, words)),
    ...filterActions(playground, words),
    ...rowActions(words, ports),
    ...about(panelText(words, 'znodes'), [...dataActions(words, ports), ...serverActions(playground, words)]),
    ...about(words.files.title, fileActions(playground, words, ports)),
  ];
}

/** Returns the zoom in and zoom out actions for the steps next to `now`, where they exist. */
export function zoomSteps(
  steps: readonly number[],
  now: number,
  { texts, also }: Record<'texts' | 'also', { readonly in: string; readonly out: string }>,
  to: (zoom: number) => void,
): readonly Made[] {
  const step = (icon: 'plus' | 'minus', way: 'in' | 'out', zoom: number | undefined): readonly Made[] =>
    zoom === undefined ? [] : [{ id: icon, icon, text: texts[way], also: also[way], press: () => to(zoom) }];
  const at = steps.indexOf(now);
  return [...step('plus', 'in', steps[at + 1]), ...step('minus', 'out', steps[at - 1])];
}

function switchActions(
  playground: Playground,
  words: PanelDictionary,
  { legend, panel, phone, otherFuture }: Ports,
): readonly Made[] {
  const { label } = words.stage.legend;
  const turning = (icon: Made['icon'], text: string, it: Switch | null = null): readonly Made[] =>
    it === null
      ? []
      : [{ id: text, icon, text, hint: it.isOn ? words.palette.hide : words.palette.show, press: () => it.turn() }];
  const other = otherFuture?.isOn === true ? words.time.seeThis : words.time.seeOther;
  const isAsked = playground.store.getState().why !== null;
  const legendSwitch = legend ?? phone?.legend ?? null;
  const toLegend: Made = { id: 'legend', icon: 'info', text: `${label}…`, press: () => reachControl([label]) };
  return [
    ...(legendSwitch === null && controlNamed([label]) !== null ? [toLegend] : turning('info', label, legendSwitch)),
    ...turning('panel', words.palette.besideStage, panel),
    ...(phone === undefined || otherFuture === undefined
      ? []
      : [{ id: 'other', icon: 'branch', text: other, press: () => otherFuture.turn() } as const]),
    ...(isAsked
      ? [{ id: 'unask', icon: 'cross', text: words.why.close, press: () => playground.askWhy(null) } as const]
      : []),
  ];
}

function zoomActions({ stage: { zoom: texts }, palette }: PanelDictionary, ports: Ports): readonly Made[] {
  if (ports.zoom === undefined) return [];
  const icons = { in: 'plus', out: 'minus', whole: 'whole' } as const;
  // Look up the handle on press, because the stage may have been laid out again since the palette opened.
  return (['in', 'out', 'whole'] as const).map((way) => ({
    id: way,
    icon: icons[way],
    text: texts[way],
    also: way === 'whole' ? palette.also.whole : '',
    press: () => ports.zoom?.(way),
  }));
}

/** Returns the flow's actions while it is shown. */
function shownFlowActions(
  { store }: Playground,
  { flow: words, palette }: PanelDictionary,
  ports: Ports,
): readonly Made[] {
  if (ports.flow === undefined) return [];
  const change = (part: Partial<FlowLook>): void =>
    changeLook(store, { flow: { ...store.getState().look.flow, ...part } });
  const folds = (): readonly number[] =>
    store
      .getState()
      .flow?.stretches.flatMap(({ fromUs, toUs, folded }) => (folded === null ? [] : [(fromUs + toUs) / 2])) ?? [];
  const unfold = (): void => change({ unfolded: [...store.getState().look.flow.unfolded, ...folds()] });
  return [
    { id: 'earlier', icon: 'previous', text: words.earlier, press: () => ports.flow?.earlier() },
    ...(ports.flow.isHeld
      ? [{ id: 'now', icon: 'next', text: words.toNow, press: () => ports.flow?.toNow() } as const]
      : []),
    { id: 'usual', icon: 'whole', text: palette.usualTime, also: palette.also.whole, press: () => change({ zoom: 1 }) },
    ...(folds().length === 0
      ? []
      : [{ id: 'unfold', icon: 'plus', text: palette.unfold, also: palette.also.unfold, press: unfold } as const]),
  ];
}

/** Returns actions that collapse or expand the rows of the open panels. */
function rowActions(words: PanelDictionary, ports: Ports): readonly PaletteAction[] {
  const { palette, files } = words;
  const folding = (
    subject: string,
    port: Extract<keyof Ports, `${string}Rows`>,
    hint = '',
  ): readonly PaletteAction[] => {
    const made = (way: Parameters<FoldAll>[0], icon: Made['icon']): Made => ({
      id: `${way} ${port}`,
      icon,
      text: palette[way],
      hint,
      also: palette.also[way],
      press: () => ports[port]?.(way),
    });
    return ports[port] === undefined ? [] : about(subject, [made('unfold', 'plus'), made('fold', 'minus')]);
  };
  const count = ports.earlierEvents?.count ?? 0;
  const earlier: Made = {
    id: 'earlier',
    icon: 'previous',
    text: words.narrator.earlier(count),
    press: () => ports.earlierEvents?.show(),
  };
  return [
    ...about(panelText(words, 'events'), count === 0 ? [] : [earlier]),
    ...folding(panelText(words, 'znodes'), 'znodeRows'),
    ...folding(panelText(words, 'metrics'), 'metricRows'),
    ...folding(files.title, 'fileRows', files.treeLabel),
    ...folding(files.title, 'meaningRows', files.meaningLabel),
    ...folding(panelText(words, 'details'), 'messageRows'),
  ];
}

function timelineActions({ store }: Playground, { timeline, stage }: PanelDictionary): readonly Made[] {
  const texts = { in: timeline.zoomIn, out: timeline.zoomOut };
  return zoomSteps(
    TIMELINE_ZOOMS.toReversed(),
    store.getState().look.timelineZoom,
    { texts, also: stage.zoom },
    (timelineZoom) => changeLook(store, { timelineZoom }),
  );
}

/** Returns actions for filters that are local to a panel, which open the panel and focus the control. */
function filterActions(playground: Playground, words: PanelDictionary): readonly PaletteAction[] {
  const { narrator, palette } = words;
  const hasZombie = playground.store.getState().view.brokers.filter((row) => row.isController).length > 1;
  const controls = (
    panel: PanelTab,
    labels: readonly string[],
    hint = '',
    instead: readonly string[] = [],
  ): readonly PaletteAction[] =>
    about(
      panelText(words, panel),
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
    ...controls(
      'events',
      [narrator.logSubject, narrator.logMachine, narrator.logPartition, narrator.logSearch],
      palette.filter,
    ),
    ...controls('flow', [words.flow.partition, words.flow.nodes], palette.filter),
    ...controls('metrics', [words.metrics.whose], palette.filter),
    ...controls('clients', [words.clients.pick]),
    ...controls('configs', [words.panel.invariants]),
    // A search includes the unsupported configs and hides their button.
    ...controls('configs', [words.configs.idleOnes], '', [words.configs.search]),
    ...controls('controller', hasZombie ? [words.controller.pick] : []),
  ];
}

function dataActions({ znodes: words }: PanelDictionary, { rawData = null }: Ports): readonly Made[] {
  if (rawData === null) return [];
  return [
    {
      id: 'raw',
      icon: 'eye',
      text: words.rawOrFormatted,
      hint: rawData.isOn ? words.formatted : words.raw,
      press: () => rawData.turn(),
    },
  ];
}

function serverActions(playground: Playground, words: PanelDictionary): readonly Made[] {
  const { store } = playground;
  return store.getState().view.quorum.servers.map(({ host }) => ({
    id: host,
    icon: 'tree',
    text: host,
    hint: words.znodes.servers,
    press: () => {
      playground.askWhy(null);
      showPanel(store, 'znodes');
      changeLook(store, { znodes: { ...store.getState().look.znodes, host } });
    },
  }));
}

/** Returns the Files panel's actions while it is open. */
function fileActions({ store }: Playground, { files: words }: PanelDictionary, { phone }: Ports): readonly Made[] {
  const { look, files } = store.getState();
  const open = look.files;
  if (open === null) return [];
  const control = (label: string): Made => ({
    id: label,
    icon: 'eye',
    text: label.endsWith('…') ? label : `${label}…`,
    press: () => {
      changeLook(store, { phonePart: 'files' });
      reachControl([label]);
    },
  });
  const { previous = null, next = null } = (open.dropped === null ? files?.chosen : null) ?? {};
  const hasBytes = ((open.dropped ?? files?.chosen)?.bytes.length ?? 0) > 0;
  const part = (icon: Made['icon'], text: string, from: number | null): readonly Made[] =>
    from === null ? [] : [{ id: text, icon, text, press: () => changeLook(store, { files: { ...open, from } }) }];
  // Below the stage, the generic close action applies instead.
  const close: Made = {
    id: 'close',
    icon: 'cross',
    text: words.close,
    press: () => changeLook(store, { files: null }),
  };
  return [
    ...part('previous', words.earlier, previous),
    ...part('next', words.later, next),
    ...part('next', words.newest, next === null ? null : Number.MAX_SAFE_INTEGER),
    ...(phone === undefined || !hasBytes ? [] : [control(words.sides)]),
    control(words.openFile),
    ...(openPanels(look).lower === 'files' ? [] : [close]),
  ];
}
