import type { Playground } from '../../app/playground.ts';
import { shownPartitions } from '../../projection/lookup.ts';
import { withPanelStrings } from '../../ui/i18n/dictionary.ts';
import { en } from '../../ui/i18n/en.ts';
import { addBroker, addTopic } from '../../ui/menus/additions.ts';
import { groupEntries } from '../../ui/menus/client-entries.ts';
import { machineEntries } from '../../ui/menus/machine-entries.ts';
import { SEPARATOR, type MenuEntry } from '../../ui/menus/menu-entries.ts';
import { linkedHosts } from '../../ui/menus/network-entries.ts';
import { partitionEntries, topicEntries } from '../../ui/menus/topic-entries.ts';

interface MenuAction {
  /** The path to the item, such as `menu b1 network b2 cutOrRestore`. */
  readonly id: string;
  readonly press: () => void;
}

/** The menus' faults, which random learners combine in pairs. */
export const MENU_FAULT =
  /^menu \S+ (kill|stop|pause|powerOff|loseAcknowledgment|disk \w+Disk|zone (powerOff|isolate)|network (isolate|slow|\S+ (cutOrRestore|more \S+)))$/;

/** Returns every item of the stage's menus and their submenus that changes the cluster. */
export function menuActions(playground: Playground): readonly MenuAction[] {
  const { view } = playground.store.getState();
  const context = { playground, strings: withPanelStrings(en), view };
  const at = { x: 0, y: 0 };
  const partitions = shownPartitions(view.partitions, null);
  return [
    ...linkedHosts(view).flatMap((host) => actionsIn(`menu ${host}`, machineEntries(context, host, at))),
    ...partitions.flatMap((row) => actionsIn(`menu ${row.key}`, partitionEntries(context, row, at))),
    ...[...new Set(partitions.map(({ topic }) => topic))].flatMap((topic) =>
      actionsIn(`menu ${topic}`, topicEntries(context, topic)),
    ),
    ...view.groups.flatMap(({ groupId }) => actionsIn(`menu ${groupId}`, groupEntries(context, groupId, at))),
    { id: 'menu cluster addBroker', press: () => addBroker(playground) },
    { id: 'menu cluster addTopic', press: () => addTopic(playground) },
  ];
}

function actionsIn(path: string, entries: readonly MenuEntry[]): readonly MenuAction[] {
  return entries.flatMap((entry) => {
    // A partition's menu ends with its topic's.
    if (entry === SEPARATOR || entry.id === 'topic') return [];
    const id = `${path} ${entry.id}`;
    if ('toggle' in entry) return actionsIn(id, [entry.toggle, entry.more]);
    if (!('press' in entry)) return actionsIn(id, entry.entries());
    return entry.does === undefined || entry.isChosen === true ? [] : [{ id, press: entry.press }];
  });
}
