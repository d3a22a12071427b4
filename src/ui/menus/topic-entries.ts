import type { DialogName, ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { showZnode } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { Command } from '../../engine/world/command.ts';
import { aliveBrokers } from '../../projection/topics/alive-brokers.ts';
import { valueWithoutOverride } from '../../projection/topics/topic-settings.ts';
import type { PartitionView, TopicView } from '../../projection/view.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import type { IconName } from '../components/icons.ts';
import { showNotice } from '../components/notices.ts';
import { sendAddition } from './send-addition.ts';
import { addPartition } from './topic-commands.ts';
import { addGroup, addProducer } from './additions.ts';
import {
  inspectItem,
  issuing,
  only,
  SEPARATOR,
  type MenuContext,
  type MenuEntry,
  type MenuItem,
  type Submenu,
} from './menu-entries.ts';
import { moveOf } from '../../projection/grid/move-replica.ts';
import { SEGMENT_SIZES, segmentBytesOf, segmentConfigName, segmentSizeChange } from './segment-size.ts';
import { showRecord } from './show-record.ts';
import { sendCommands } from './use-send.ts';

/** Returns the fields of an item that opens a dialog about a partition or its topic. The dialog reads the focus. */
export function opening(
  { playground }: MenuContext,
  dialog: DialogName,
  chosenPartition: string,
): Pick<MenuItem, 'does' | 'press' | 'needsPage'> {
  return { does: 'admin', needsPage: true, press: () => setUiState(playground.store, { dialog, chosenPartition }) };
}

/** Returns a topic's menu, or nothing once the topic has been deleted. */
export function topicEntries(context: MenuContext, topic: string): readonly MenuEntry[] {
  const { playground, strings, view } = context;
  const { stageMenu, operator } = strings;
  const row = view.topics.find((one) => one.topic === topic);
  const partitions = view.partitions.filter((one) => one.topic === topic);
  const focused = playground.store.getState().uiState.chosenPartition;
  const shown = partitions.find(({ key }) => key === focused) ?? partitions[0];
  if (row === undefined || shown === undefined) return [];
  const { key } = shown;
  const adding = (id: string, text: string, add: typeof addProducer): MenuItem => ({
    id,
    icon: 'plus',
    text,
    does: 'clients',
    press: () => add(playground, topic),
  });
  return [
    inspectItem(context, { kind: 'topic', topic }),
    {
      id: 'addPartition',
      icon: 'plus',
      text: stageMenu.addPartition,
      does: 'admin',
      press: () => sendAddition(playground, (state) => [addPartition(state, topic)]),
    },
    { id: 'addPartitions', icon: 'plus', text: operator.addPartitions, ...opening(context, 'addPartitions', key) },
    ...only(
      !row.internal,
      adding('addProducer', strings.header.addProducer, addProducer),
      adding('addGroup', stageMenu.addGroup, addGroup),
    ),
    SEPARATOR,
    minIsrSubmenu(context, row, shown),
    segmentSubmenu(context, row),
    { id: 'settings', icon: 'gear', text: stageMenu.allSettings, ...opening(context, 'topicSettings', key) },
    preferredElection(context, topic, partitions),
    SEPARATOR,
    {
      id: 'deleteRecords',
      icon: 'cut',
      text: stageMenu.deleteRecords,
      needsPage: true,
      entries: () =>
        partitions.map((one) => ({
          id: one.key,
          icon: 'cut',
          text: `${one.key}…`,
          ...opening(context, 'deleteRecords', one.key),
        })),
    },
    {
      id: 'delete',
      icon: 'cross',
      text: operator.deleteTopic,
      hint: operator.deleteTopicHint,
      ...opening(context, 'deleteTopic', key),
    },
  ];
}

function minIsrSubmenu(context: MenuContext, { topic, configs }: TopicView, partition: PartitionView): Submenu {
  const name = 'min.insync.replicas';
  const { stageMenu } = context.strings;
  const current = configs[name] ?? valueWithoutOverride(name, context.view.configs);
  const replicationFactor = partition.replicas.length - partition.adding.length;
  const choice = (count: number): MenuItem => ({
    id: String(count),
    icon: 'check',
    text: `${name}=${count}`,
    hint: count > replicationFactor ? stageMenu.aboveReplicationFactor : '',
    isChosen: String(count) === current,
    ...issuing(context, [{ type: 'alterConfig', topic, set: { [name]: String(count) } }]),
  });
  const length = Math.max(3, replicationFactor);
  return {
    id: 'minIsr',
    icon: 'shield',
    text: stageMenu.minIsr,
    hint: current,
    entries: () => Array.from({ length }, (_, i) => choice(i + 1)),
  };
}

function segmentSubmenu(context: MenuContext, topic: TopicView): Submenu {
  const { view, strings } = context;
  const current = segmentBytesOf(view, topic);
  const choice = ([sizeBytes, text]: readonly [number, string]): MenuItem => ({
    id: text,
    icon: 'check',
    text,
    hint: segmentConfigName(view, sizeBytes),
    isChosen: sizeBytes === current,
    ...issuing(context, [segmentSizeChange(view, topic, sizeBytes)]),
  });
  return {
    id: 'segmentSize',
    icon: 'disk',
    text: strings.stageMenu.segmentSize,
    hint: SEGMENT_SIZES.get(current) ?? `${current} B`,
    entries: () => [...SEGMENT_SIZES].map(choice),
  };
}

function preferredElection(
  { playground, strings: { stageMenu } }: MenuContext,
  topic: string,
  partitions: readonly PartitionView[],
): MenuItem {
  const commands = partitions
    .filter(({ leader, replicas }) => leader !== replicas[0])
    .map(({ partition }): Command => ({ type: 'electLeaders', electionType: 'PREFERRED', topic, partition }));
  const press = (): void =>
    commands.length === 0
      ? showNotice({ kind: 'hint', text: stageMenu.alreadyPreferred(topic) })
      : sendCommands(playground, commands);
  return { id: 'electPreferred', icon: 'crown', text: stageMenu.electPreferred, does: 'admin', press };
}

/** Returns a partition's menu. `at` is where a record's details open. */
export function partitionEntries(context: MenuContext, row: PartitionView, at: ViewportPoint): readonly MenuEntry[] {
  const { playground, strings, view } = context;
  const { operator, why } = strings;
  const { topic, partition, key } = row;
  const { showMetadata, showMetadataHint } = strings.modes[view.run.mode];
  const { focus } = playground.store.getState();
  const replicas = focus?.key === key ? focus.replicas : [];
  const leaders = replicas.filter(({ brokerId, records }) => brokerId === row.leader && records.length > 0);
  const asking = (id: string, icon: IconName, text: string, question: WhyQuestion): MenuItem => ({
    id,
    icon,
    text,
    needsPage: true,
    press: () => playground.requestExplanation(question),
  });
  return [
    inspectItem(context, { kind: 'partition', key }),
    ...leaders.map(({ brokerId }): MenuItem => ({
      id: 'newest',
      icon: 'list',
      text: strings.stage.messages.newest,
      press: () => showRecord(playground.store, { brokerId, offset: null }, at),
    })),
    {
      id: 'znode',
      icon: 'tree',
      text: showMetadata,
      hint: showMetadataHint,
      needsPage: true,
      press: () => showZnode(playground.store, `/brokers/topics/${topic}/partitions/${partition}/state`),
    },
    asking('water', 'search', why.water, { kind: 'highWatermark', key }),
    asking('leader', 'crown', why.leader, { kind: 'leader', key }),
    ...only(
      view.losses.some((loss) => loss.key === key),
      asking('lost', 'search', why.lost, { kind: 'lost', key }),
    ),
    SEPARATOR,
    ...reassignmentEntries(context, row),
    {
      id: 'elect',
      icon: 'crown',
      text: operator.elect,
      hint: operator.electHint,
      ...opening(context, 'electLeader', key),
    },
    { id: 'deleteRecords', icon: 'cut', text: strings.panel.deleteRecords, ...opening(context, 'deleteRecords', key) },
    SEPARATOR,
    ...view.topics.filter((one) => one.topic === topic).map((one) => minIsrSubmenu(context, one, row)),
    { id: 'topic', icon: 'layers', text: operator.topicHead(topic), entries: () => topicEntries(context, topic) },
  ];
}

function reassignmentEntries(context: MenuContext, row: PartitionView): readonly MenuEntry[] {
  const { operator, stageMenu } = context.strings;
  const { topic, partition, key, replicas } = row;
  const isMoving = row.adding.length + row.removing.length > 0;
  const spare = aliveBrokers(context.view).filter((id) => !replicas.includes(id));
  const move = (from: number, to: number): readonly MenuItem[] => {
    const command = moveOf(context.view, row, from, to);
    return typeof command === 'string'
      ? []
      : [{ id: `${from} ${to}`, icon: 'move', text: stageMenu.move(from, to), ...issuing(context, [command]) }];
  };
  const moves = replicas.flatMap((from) => spare.flatMap((to) => move(from, to)));
  return [
    ...only(!isMoving && moves.length > 0, {
      id: 'move',
      icon: 'move',
      text: stageMenu.moveReplica,
      entries: () => moves,
    }),
    {
      id: 'reassign',
      icon: 'move',
      text: operator.reassign,
      hint: operator.reassignHint,
      ...opening(context, 'reassign', key),
    },
    ...only(isMoving, {
      id: 'cancelMove',
      icon: 'cross',
      text: operator.cancelMove,
      hint: operator.cancelMoveHint,
      ...issuing(context, [{ type: 'alterPartitionReassignments', topic, partition, replicas: null }]),
    }),
  ];
}
