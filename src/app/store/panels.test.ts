import { expect, test } from 'vitest';
import { currentRequest } from './inspected.ts';
import { closeInspector, showFiles, showPanel, showTab, showView, sidePanelOf } from './panels.ts';
import { createPlaygroundStore, resetView, setUiState, type PlaygroundStore } from './playground-store.ts';
import { inspect, inspectConfig, select } from './selection.ts';

const newStore = (): PlaygroundStore => createPlaygroundStore({ language: 'en', theme: 'dark' });
const BROKER = { kind: 'machine', host: 'b1' } as const;

test('Files stays open below the stage when the Inspector opens in a tall viewport', () => {
  const store = newStore();
  showFiles(store, 'b1');
  showTab(store, 'events');
  expect([sidePanelOf(store.getState()), store.getState().uiState.files?.host]).toEqual(['inspector', 'b1']);
});

test('Files and the Inspector replace each other in a short viewport', () => {
  const store = newStore();
  setUiState(store, { isShortViewport: true });
  showTab(store, 'events');
  showFiles(store, 'b1');
  expect(sidePanelOf(store.getState())).toBe('files');
  showTab(store, 'events');
  expect(sidePanelOf(store.getState())).toBe('inspector');
});

test('opening a tab closes an explanation', () => {
  const store = newStore();
  store.setState({ why: { question: { kind: 'controller' }, isAnswered: false, answer: null } });
  expect(sidePanelOf(store.getState())).toBe('why');
  showPanel(store, 'logs');
  expect(sidePanelOf(store.getState())).toBe('inspector');
});

test('the flow is never both in the Inspector and in place of the stage', () => {
  const store = newStore();
  inspect(store, BROKER, 'flow');
  showView(store, 'flow');
  expect(store.getState().uiState).toMatchObject({ view: 'flow', inspector: null, flowOf: BROKER });
  showTab(store, 'flow');
  expect(store.getState().uiState).toMatchObject({ view: 'stage', inspector: 'flow' });
});

test('selecting does not open the Inspector, and closing it keeps the selection', () => {
  const store = newStore();
  select(store, BROKER);
  expect(sidePanelOf(store.getState())).toBeNull();
  showTab(store, 'overview');
  closeInspector(store);
  expect(store.getState().uiState).toMatchObject({ inspector: null, selected: BROKER });
});

test('a request for a config ends when something else is selected', () => {
  const store = newStore();
  inspectConfig(store, BROKER, 'log.retention.ms');
  expect(currentRequest(store.getState())?.config).toBe('log.retention.ms');
  setUiState(store, { selected: { kind: 'quorum' } });
  expect(currentRequest(store.getState())).toBeNull();
});

test('another run keeps the open tab but not the selection', () => {
  const store = newStore();
  inspect(store, BROKER, 'metrics');
  resetView(store);
  expect(store.getState().uiState).toMatchObject({ inspector: 'metrics', selected: null });
});
