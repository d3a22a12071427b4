import type { Playground } from '../../app/playground.ts';
import { focusPartition, showsPartitions } from '../../app/store/selectors.ts';
import type { Command } from '../../engine/world/command.ts';
import { topicSectionsOf } from '../../projection/lanes/topic-sections.ts';
import { pick, type Prng } from '../../simulation/prng.ts';
import { sendCommands } from '../../ui/menus/use-send.ts';
import { setIdempotence } from '../../ui/messages/producer-commands.ts';
import {
  addMember,
  addProcessor,
  addShareGroup,
  COMMIT_POLICIES,
  commitPolicyOf,
  setCommitPolicy,
} from '../../ui/menus/topic-commands.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { Action } from './actions.ts';

/** The weights that are added to `ACTION_WEIGHTS` in the Partitions level. */
export const TOPIC_ACTION_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^click Add partition/, 16],
  [/^click Add (consumer|instance)/, 22],
  [/^add (consumer group|processor)$/, 10],
  [/^click (Kill|Stop|Slow|Pause) (consumer|processor)/, 40],
  [/^click (Restart|Resume|Start) (consumer|processor)/, 50],
  [/^(consumer|processor)-\d+ (pause|isolate|remove|powerOff)$/, 10],
  [/^click (\w+ the sample|Remove a partition|Partition \d|Group |Share group |Replicas of)/, 10],
  [/^send with key$/, 16],
  [/ loseAcknowledgment$|^toggle idempotence$|^change acks$/, 30],
  [/^commit policy /, 10],
  [/^reset /, 70],
  [/^explain |^click Why/, 20],
];

/** The weights that are added while a share group is open. */
export const SHARE_ACTION_WEIGHTS: typeof TOPIC_ACTION_WEIGHTS = [
  [/^click Send a poison record/, 60],
  [/^click Offset \d/, 30],
  [/^consumer-\d+ (pause|isolate|powerOff|why)$/, 40],
  [/^click (Kill|Restart) Broker/, 30],
  [/^add share group$/, 5],
];

/** Returns the actions of the Partitions level that are in its forms and pop-up menus. */
export function topicActions(playground: Playground): readonly Action[] {
  const state = playground.store.getState();
  const { view, uiState } = state;
  const focus = focusPartition(state);
  if (focus === null || !showsPartitions(state)) return [];
  const sections = topicSectionsOf(view, focus.topic, uiState.chosenGroup);
  const sending = (id: string, commands: (prng: Prng) => readonly Command[]): Action => ({
    id,
    perform: (prng) => sendCommands(playground, commands(prng)),
  });
  const producers = view.producers.filter(({ process }) => process === 'running');
  const readers = sections.flatMap((section) => section.readers).filter(({ isOpen }) => isOpen);
  const marks = sections.flatMap(({ lanes }) =>
    lanes.flatMap((lane) => lane.progress.map((one) => ({ ...lane, ...one }))),
  );
  const adding = (id: string, commands: readonly Command[]): Action => ({
    id,
    perform: () => {
      const [command] = commands;
      if (command?.type === 'addConsumer' || command?.type === 'addShareConsumer')
        setUiState(playground.store, { chosenGroup: command.config.group ?? null });
      sendCommands(playground, commands);
    },
  });
  return [
    adding('add consumer group', [addMember(view, focus.topic, null)]),
    adding('add share group', addShareGroup(view, focus.topic)),
    ...producers.flatMap(({ host: client, topic, idempotent }) => [
      sending('send with key', (prng) => [
        { type: 'produce', client, topic, partition: null, key: pick(prng, ['paris', '서울']), value: 'hello' },
      ]),
      sending('toggle idempotence', () => [setIdempotence(client, !idempotent)]),
    ]),
    ...(sections[0]?.role === null
      ? [sending('add processor', (prng) => addProcessor(view, focus.topic, pick(prng, [true, false])))]
      : []),
    ...readers.map(({ id }) => {
      const others = COMMIT_POLICIES.filter((policy) => policy !== commitPolicyOf(view, id));
      return sending(`commit policy ${id}`, (prng) => setCommitPolicy(view, id, pick(prng, others)));
    }),
    ...marks
      .filter(({ canReset }) => canReset)
      .map(({ reader: group, key, topic, partition, highWatermark }) =>
        sending(`reset ${group} ${key}`, (prng) => {
          const to = pick(prng, ['earliest', 'latest', prng.below(highWatermark + 1)] as const);
          return [{ type: 'resetOffsets', group, topic, partition, to }];
        }),
      ),
    ...marks.flatMap(({ reader: groupId, key, faults }) =>
      faults.map(({ from: offset }) => ({
        id: `explain ${groupId} ${key} ${offset}`,
        perform: () => playground.requestExplanation({ kind: 'processing', groupId, key, offset }),
      })),
    ),
  ];
}
