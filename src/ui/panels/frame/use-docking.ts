import { useLayoutEffect } from 'react';
import { enterShortViewport, openPanels, showFiles, showPanel } from '../../../app/store/panels.ts';
import { setUiState, type PanelName, type PlaygroundState } from '../../../app/store/playground-store.ts';
import { focusPartition } from '../../../app/store/selectors.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import { storesFiles } from '../../menus/machine-actions.ts';

/** The tab order, with the most used panels first. */
export const PANEL_ORDER: readonly PanelName[] = [
  'lens',
  'metadata',
  'events',
  'clients',
  'znodes',
  'metrics',
  'details',
  'code',
  'logs',
  'configs',
  'controller',
  'states',
  'files',
  'flow',
];

/** Returns whether the side panel is shown. */
export function useIsPanelOpen(): boolean {
  return usePlayground(
    ({ uiState, why }) => why !== null || (uiState.panelOpen ?? openPanels(uiState).beside === 'files'),
  );
}

/** The minimum viewport height for the stage with a panel below it. */
const MIN_HEIGHT = { usual: 700, enlarged: 800 } as const;

/** Keeps the store's short viewport flag up to date while the wide layout is mounted. */
export function useShortViewport(): void {
  const { store } = usePage().playground;
  const min = usePlayground((state) => (state.preferences.projector === true ? MIN_HEIGHT.enlarged : MIN_HEIGHT.usual));
  const isShortViewport = useMedia(`(max-height: ${min - 1}px)`);
  useLayoutEffect(() => {
    if (!isShortViewport) return undefined;
    enterShortViewport(store);
    return () => setUiState(store, { isShortViewport: false });
  }, [store, isShortViewport]);
}

/** Returns a function that opens a panel in its dock. */
export function useOpenPanel(): (panel: PanelName) => void {
  const { playground } = usePage();
  return (panel) => {
    const { store } = playground;
    if (panel !== 'files') {
      playground.requestExplanation(null);
      showPanel(store, panel);
      return;
    }
    const host = hostOfFiles(store.getState());
    if (host !== null) showFiles(store, host);
  };
}

/** Returns the selected machine, or else the focused partition's leader. */
function hostOfFiles(state: PlaygroundState): string | null {
  const { view, uiState: look } = state;
  if (look.selected?.kind === 'machine' && storesFiles(view, look.selected.host)) return look.selected.host;
  const leader = focusPartition(state)?.leader;
  return (view.brokers.find((broker) => broker.brokerId === leader) ?? view.brokers[0])?.host ?? null;
}
