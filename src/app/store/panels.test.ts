import { describe, expect, test } from 'vitest';
import { enterShortViewport, closeLower, dockPanel, openPanels, showFiles, showPanel, showView } from './panels.ts';
import { setUiState, createPlaygroundStore, type PlaygroundStore } from './playground-store.ts';

const open = (store: PlaygroundStore): ReturnType<typeof openPanels> => openPanels(store.getState().uiState);

describe('panels', () => {
  test('in a short viewport, shows the flow in the centre and Files at the side unless docked elsewhere', () => {
    const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
    showPanel(store, 'flow');
    setUiState(store, { isShortViewport: true });
    expect(open(store)).toMatchObject({ lower: 'flow', isFull: true });
    showFiles(store, 'b1');
    expect(open(store)).toEqual({ beside: 'files', lower: 'flow', isFull: true });
    showView(store, 'stage');
    expect(open(store)).toEqual({ beside: 'files', lower: null, isFull: false });
    dockPanel(store, 'files', 'below');
    expect(open(store)).toMatchObject({ lower: 'files', isFull: false });
  });

  test('keeps Files visible when the viewport becomes short, even if the side panel was hidden', () => {
    for (const hasFiles of [false, true]) {
      const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
      setUiState(store, { panelOpen: false });
      if (hasFiles) showFiles(store, 'b1');
      enterShortViewport(store);
      expect([open(store).beside, store.getState().uiState.panelOpen]).toEqual(
        hasFiles ? ['files', true] : ['lens', false],
      );
    }
  });

  test('opens Files and the flow below the stage and other panels beside it, independently', () => {
    const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
    showPanel(store, 'znodes');
    showPanel(store, 'flow');
    expect(open(store)).toEqual({ beside: 'znodes', lower: 'flow', isFull: false });
    showFiles(store, 'b1');
    showPanel(store, 'metrics');
    expect(open(store)).toEqual({ beside: 'metrics', lower: 'files', isFull: false });
    closeLower(store);
    expect(open(store)).toEqual({ beside: 'metrics', lower: 'flow', isFull: false });
    closeLower(store);
    expect(open(store).lower).toBeNull();
  });

  test('remembers where a panel was docked and clears its old position', () => {
    const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
    showPanel(store, 'metrics');
    dockPanel(store, 'metrics', 'full');
    expect(open(store)).toEqual({ beside: 'lens', lower: 'metrics', isFull: true });
    showView(store, 'stage');
    expect(open(store)).toEqual({ beside: 'lens', lower: null, isFull: false });
    showPanel(store, 'metrics');
    expect(open(store).isFull).toBe(true);
    dockPanel(store, 'metrics', 'right');
    expect(open(store)).toEqual({ beside: 'metrics', lower: null, isFull: false });
  });

  test('sets the main view to the flow when it replaces the stage', () => {
    const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
    showPanel(store, 'flow');
    dockPanel(store, 'flow', 'full');
    expect(store.getState().uiState.view).toBe('flow');
    dockPanel(store, 'flow', 'below');
    expect(store.getState().uiState.view).toBe('stage');
    expect(open(store)).toEqual({ beside: 'lens', lower: 'flow', isFull: false });
    showView(store, 'flow');
    expect(open(store)).toEqual({ beside: 'lens', lower: 'flow', isFull: true });
  });
});
