import { useLayoutEffect } from 'react';
import { becomeLow, openPanels, showFiles, showPanel } from '../../../app/store/panels.ts';
import { changeLook, type PanelName, type PlaygroundState } from '../../../app/store/playground-store.ts';
import { focusPartition } from '../../../app/store/selectors.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import { keepsFiles } from '../../menus/machine-actions.ts';

/** As they stand in a row: what most people look at first. */
export const PANEL_ORDER: readonly PanelName[] = [
  'lens',
  'events',
  'clients',
  'znodes',
  'metrics',
  'details',
  'configs',
  'controller',
  'states',
  'files',
  'flow',
];

/** A panel stands beside the stage where there is room, until the reader says otherwise. */
const ROOMY = { alone: 1121, withLeft: 1700 } as const;
/** For a projector the stage is larger, and comes first. */
const ROOMY_ENLARGED = { alone: 1600, withLeft: 2125 } as const;

export function useIsPanelOpen(): boolean {
  const hasLeft = usePlayground((state) => state.look.hasLeft);
  const { alone, withLeft } = usePlayground((state) => (state.preferences.projector === true ? ROOMY_ENLARGED : ROOMY));
  const isRoomy = useMedia(`(min-width: ${hasLeft ? withLeft : alone}px)`);
  const hasFiles = usePlayground((state) => openPanels(state.look).beside === 'files');
  return usePlayground((state) => state.look.panelOpen) ?? (isRoomy || hasFiles);
}

/** The least height of a window in which the stage and a panel below it can both be read. */
const HIGH = { usual: 700, enlarged: 800 } as const;

/** Tells the store whether the wide page is low, as long as it is shown. */
export function useLowWindow(): void {
  const { store } = usePage().playground;
  const least = usePlayground((state) => (state.preferences.projector === true ? HIGH.enlarged : HIGH.usual));
  const isLow = useMedia(`(max-height: ${least - 1}px)`);
  useLayoutEffect(() => {
    if (!isLow) return undefined;
    becomeLow(store);
    return () => changeLook(store, { isLow: false });
  }, [store, isLow]);
}

/** Opens a panel where it stands. */
export function useOpenPanel(): (panel: PanelName) => void {
  const { playground } = usePage();
  return (panel) => {
    const { store } = playground;
    if (panel !== 'files') {
      playground.askWhy(null);
      showPanel(store, panel);
      return;
    }
    const host = hostOfFiles(store.getState());
    if (host !== null) showFiles(store, host);
  };
}

/** Files are those of the machine that was chosen, or else of the leader in focus. */
function hostOfFiles(state: PlaygroundState): string | null {
  const { view, look } = state;
  if (look.selected?.kind === 'machine' && keepsFiles(view, look.selected.host)) return look.selected.host;
  const leader = focusPartition(state)?.leader;
  return (view.brokers.find((broker) => broker.brokerId === leader) ?? view.brokers[0])?.host ?? null;
}
