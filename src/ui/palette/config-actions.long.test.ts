// @vitest-environment dom
import { expect, test } from 'vitest';
import { select } from '../../app/store/selection.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { withPanelStrings } from '../i18n/dictionary.ts';
import { en } from '../i18n/en.ts';
import { openStage } from '../menus/menus.test-support.tsx';
import { searchableActions } from './actions.ts';
import { findActions } from './find-actions.ts';
import { typedBrokerActions } from './typed-broker.ts';
import { pressAKey } from './palette.test-support.ts';

const ORDERS = { kind: 'topic', topic: 'orders' } as const;

test.each([
  ['min.insync', { inspector: 'configs', selected: ORDERS, request: { config: 'min.insync.replicas' } }],
  ['min isr', { inspector: 'configs', selected: ORDERS, request: { config: 'min.insync.replicas' } }],
  ['segment', { inspector: 'configs', selected: ORDERS, request: { config: 'segment.bytes' } }],
  ['replica.lag', { inspector: 'configs', selected: null, request: { config: 'replica.lag.time.max.ms' } }],
  ['linger', { level: 'producer', chosenProducer: 'producer-1' }],
  ['auto.offset', { selected: { kind: 'machine', host: 'consumer-1' }, request: { config: 'auto.offset.reset' } }],
  ['replication factor', { dialog: 'reassign', chosenPartition: 'orders-0' }],
])('the first result for “%s” opens it for the likely subject', async (query, uiState) => {
  const { playground, store } = await openStage();
  // Some scenarios have a config in their title, and opening one would replace the run.
  const scenarios = builtInScenarios.map(({ name, title }) => ({ name, title, opening: title }));
  store.setState(({ status }) => ({ status: status && { ...status, scenarios } }));
  findActions(searchableActions(playground, en), [], query)[0]?.press();
  pressAKey();
  expect(store.getState().uiState).toMatchObject(uiState);
});

test('a broker config opens for the selected broker', async () => {
  const { playground, store } = await openStage();
  const selected = { kind: 'machine', host: 'b2' } as const;
  select(store, selected);
  findActions(searchableActions(playground, en), [], 'num.replica.fetchers')[0]?.press();
  expect(store.getState().uiState).toMatchObject({ selected, request: { config: 'num.replica.fetchers' } });
});

test('a topic config opens for the topic of the selected client', async () => {
  const { playground, store } = await openStage('processor');
  select(store, { kind: 'group', group: 'ledger' });
  findActions(searchableActions(playground, en), [], 'retention.ms')[0]?.press();
  expect(store.getState().uiState.selected).toEqual({ kind: 'topic', topic: 'invoices' });
});

test.each([
  ['broker.id=7 broker.rack=east', { brokerId: 7, rack: 'east' }],
  ['add a broker broker.id=9', { brokerId: 9, rack: 'b' }],
  ['broker.rack=east', { brokerId: 4, rack: 'east' }],
])('typing “%s” adds that broker', async (query, broker) => {
  const { playground, view, settle } = await openStage('twoZones');
  typedBrokerActions(playground, withPanelStrings(en), query)[0]?.press();
  await settle();
  expect(view().brokers.at(-1)).toMatchObject(broker);
});

test('every result has an id of its own', async () => {
  const { playground } = await openStage('threeZones');
  const ids = searchableActions(playground, en).map(({ id }) => id);
  expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
});
