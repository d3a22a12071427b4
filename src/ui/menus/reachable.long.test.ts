// @vitest-environment dom
import { expect, test } from 'vitest';
import type { Playground } from '../../app/playground.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import type { Command } from '../../engine/world/command.ts';
import { PAGE_ACTIONS } from '../actions/page-actions.ts';
import { loadPanelStrings, loadStrings, withPanelStrings } from '../i18n/dictionary.ts';
import { openFixture, pressAKey } from '../palette/palette.test-support.ts';
import { addBroker, addGroup, addProducer, addTopic } from './additions.ts';
import { groupEntries } from './client-entries.ts';
import { machineEntries } from './machine-entries.ts';
import { SEPARATOR, type MenuEntry, type MenuItem } from './menu-entries.ts';
import { linkedHosts } from './network-entries.ts';
import { partitionEntries } from './topic-entries.ts';

const en = await loadStrings('en');
await loadPanelStrings();

/** What the Detailed view of earlier releases offered on its stage, in its cards' menus, by dragging, and in its header and bars. */
const DETAILED_COMMANDS: readonly Command['type'][] = [
  'stopProcess',
  'killProcess',
  'pauseProcess',
  'resumeProcess',
  'powerOff',
  'start',
  'siteReload',
  'zone',
  'cutLink',
  'healLink',
  'slowLink',
  'injectFault',
  'fillDisk',
  'freeDisk',
  'failDisk',
  'healDisk',
  'slowDisk',
  'replaceDisk',
  'addBroker',
  'removeClient',
  'alterPartitionReassignments',
];
const DETAILED_DIALOGS: readonly DialogName[] = [
  'createTopic',
  'addProducer',
  'addConsumer',
  'topicSettings',
  'addPartitions',
  'deleteTopic',
  'deleteRecords',
  'reassign',
  'electLeader',
  'corruptPage',
  'resetOffsets',
  'quota',
  'lessons',
  'newCluster',
  'breakIt',
  'recentRuns',
  'open',
  'save',
  'gif',
  'share',
  'teaching',
  'branches',
  'palette',
  'glossary',
  'shortcuts',
];

function itemsOf(entries: readonly MenuEntry[]): readonly MenuItem[] {
  return entries.flatMap((entry) => {
    if (entry === SEPARATOR) return [];
    if ('toggle' in entry) return itemsOf([entry.toggle, entry.more]);
    return 'press' in entry ? [entry] : itemsOf(entry.entries());
  });
}

test('the menus and buttons reach every command and dialog of Detailed, without the terminal or the search', () => {
  const sent: Command[] = [];
  // The fixture answers no command, so the queue would wait for ever.
  const playground: Playground = { ...openFixture(sent), enqueue: (issue) => issue() };
  const { store } = playground;
  const fixture = store.getState().view;
  const view = {
    ...fixture,
    zones: [{ rack: 'a', hosts: ['b1'], isOff: false, isIsolated: false, latencyUs: 0 }],
    partitions: fixture.partitions.map((row) => ({ ...row, adding: row.replicas.slice(0, 1) })),
  };
  const context = { playground, strings: withPanelStrings(en), view };
  const at = { x: 0, y: 0 };
  const items = itemsOf([
    ...linkedHosts(view).flatMap((host) => machineEntries(context, host, at)),
    ...view.partitions.flatMap((row) => partitionEntries(context, row, at)),
    ...groupEntries(context, 'billing', at),
  ]);
  const { help: _opensAnotherTab, startOver: _opensAnotherRun, ...pageActions } = PAGE_ACTIONS;
  const buttons = [addBroker, addTopic, addProducer, addGroup, ...Object.values(pageActions).map(({ press }) => press)];
  const dialogs = new Set<DialogName | null>();
  for (const press of [...items.map((item) => item.press), ...buttons.map((button) => () => button(playground))]) {
    press();
    dialogs.add(store.getState().uiState.dialog);
  }
  pressAKey();
  expect(DETAILED_COMMANDS.filter((type) => !sent.some((command) => command.type === type))).toEqual([]);
  expect(DETAILED_DIALOGS.filter((dialog) => !dialogs.has(dialog))).toEqual([]);
});
