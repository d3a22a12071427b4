import { describe, expect, test } from 'vitest';
import { becomeLow, closeLower, dockPanel, openPanels, showFiles, showPanel, showView } from './panels.ts';
import { changeLook, createPlaygroundStore, type PlaygroundStore } from './playground-store.ts';

const open = (store: PlaygroundStore): ReturnType<typeof openPanels> => openPanels(store.getState().look);

describe('panels', () => {
  test('in a low window the flow is the view in the middle and Files stand beside the stage, unless the reader put them below it', () => {
    const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
    showPanel(store, 'flow');
    changeLook(store, { isLow: true });
    expect(open(store)).toMatchObject({ lower: 'flow', isFull: true });
    showFiles(store, 'b1');
    expect(open(store)).toEqual({ beside: 'files', lower: 'flow', isFull: true });
    showView(store, 'stage');
    expect(open(store)).toEqual({ beside: 'files', lower: null, isFull: false });
    dockPanel(store, 'files', 'below');
    expect(open(store)).toMatchObject({ lower: 'files', isFull: false });
  });

  test('open Files stay in sight when the window becomes low, also where the side panel was hidden', () => {
    for (const hasFiles of [false, true]) {
      const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
      changeLook(store, { panelOpen: false });
      if (hasFiles) showFiles(store, 'b1');
      becomeLow(store);
      expect([open(store).beside, store.getState().look.panelOpen]).toEqual(
        hasFiles ? ['files', true] : ['lens', false],
      );
    }
  });

  test('Files and the flow open below the stage, all others beside it; neither closes the other, nor covers the stage', () => {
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

  test('a panel that was put elsewhere opens there from then on, and leaves its old place', () => {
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

  test('the flow in place of the stage is the view that links name', () => {
    const store = createPlaygroundStore({ language: 'en', theme: 'dark' });
    showPanel(store, 'flow');
    dockPanel(store, 'flow', 'full');
    expect(store.getState().look.view).toBe('flow');
    dockPanel(store, 'flow', 'below');
    expect(store.getState().look.view).toBe('stage');
    expect(open(store)).toEqual({ beside: 'lens', lower: 'flow', isFull: false });
    showView(store, 'flow');
    expect(open(store)).toEqual({ beside: 'lens', lower: 'flow', isFull: true });
  });
});
