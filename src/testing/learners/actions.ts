import { setUiState } from '../../app/store/playground-store.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import type { Command } from '../../engine/world/command.ts';
import type { PartitionView, View } from '../../projection/view.ts';
import { consumerOf } from '../../scenario/format/building-blocks.ts';
import { pick, type Prng } from '../../simulation/prng.ts';
import { en } from '../../ui/i18n/en.ts';
import { sendCommands } from '../../ui/menus/use-send.ts';
import { paletteActions } from '../../ui/palette/actions.ts';
import type { LearnerPage } from './learner-page.test-support.tsx';
import { controllersActions } from './controllers/controllers-actions.ts';
import { diskActions } from './disk-actions.ts';
import { gridActions } from './grid-actions.ts';
import { loadActions } from './load-actions.ts';
import { menuActions } from './menu-actions.ts';
import { producerActions } from './producer-actions.ts';
import type { Screen } from './screen.ts';
import { topicActions } from './topic-actions.ts';

/** Something that a learner can do now. */
export interface Action {
  readonly id: string;
  perform(prng: Prng): void | Promise<void>;
}

/**
 * How often learners choose each kind of action, by the pattern of its id. Actions that match no pattern open panels or
 * other runs, which are not rendered here.
 */
export const ACTION_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^click (Kill|Stop)/, 8],
  [/^click (Restart|Resume|Run preferred|Elect preferred|Next: )/, 6],
  [/^Broker \d+ kill$/, 6],
  [/^Broker \d+ (stop|pause|powerOff|isolate)$/, 10],
  [/^Broker \d+ (tearPages|fillDisk|failDisk|slowDisk|replaceDisk|slow)$/, 3],
  [/^(zk|c)\d+ (kill|stop|pause|powerOff|isolate)$/, 6],
  [/^\w+er-\d+ (kill|stop|pause|powerOff|isolate|remove|pauseConsumer)$/, 2],
  [/ (start|resume|rejoin|freeDisk|healDisk|speedDisk|speed|resumeConsumer|cancelMove)$/, 6],
  [/^Zone \w+ \w+$/, 40],
  [/ cutOrRestore$/, 4],
  [/ cutPower$/, 1],
  [
    /^(?!click )[^_]* (reassign|elect|deleteRecords|addPartitions|settings|delete|createTopic|addConsumer|addBroker)$/,
    5,
  ],
  [/^(send|change acks)$/, 3],
  [/^[^_]* (why|water|leader|lost|quorum)$|^click Why/, 4],
  [/^[^_]* (focus|level|play)$/, 2],
  [/^click Show the controllers$| controllers$/, 3],
  [/^rewind$| previous$/, 4],
  [/^Network link b\d – b\d slow\d*$/, 3],
  [/^menu /, 8],
];

type Form = (partition: PartitionView, view: View, prng: Prng) => Command;

/** The commands that learners submit in the dialogs that actions open. */
const FORMS: Readonly<Partial<Record<DialogName, Form>>> = {
  createTopic: (_, { topics }, prng) => ({
    type: 'createTopic',
    topic: `topic${topics.length}`,
    partitionCount: 1,
    replicationFactor: 1 + prng.below(3),
  }),
  addConsumer: ({ topic }, { consumers }) => ({
    type: 'addConsumer',
    name: `consumer-${consumers.length + 1}`,
    config: { ...consumerOf(topic), group: 'billing' },
  }),
  addPartitions: ({ topic }) => ({ type: 'createPartitions', topic, totalCount: 3 }),
  deleteTopic: ({ topic }) => ({ type: 'deleteTopic', topic }),
  deleteRecords: ({ topic, partition }) => ({ type: 'deleteRecords', topic, partition, beforeOffset: -1 }),
  electLeader: ({ topic, partition }, _, prng) => ({
    type: 'electLeaders',
    electionType: pick(prng, ['PREFERRED', 'UNCLEAN'] as const),
    topic,
    partition,
  }),
  reassign: ({ topic, partition }, { brokers }, prng) => ({
    type: 'alterPartitionReassignments',
    topic,
    partition,
    replicas: [...new Set(brokers.map(() => pick(prng, brokers).brokerId))],
  }),
  topicSettings: ({ topic }, _, prng) => ({
    type: 'alterConfig',
    topic,
    set: pick<Record<string, string>>(prng, [
      { 'min.insync.replicas': '1' },
      { 'min.insync.replicas': '3' },
      { 'unclean.leader.election.enable': 'true' },
    ]),
  }),
};

/** Returns the buttons on the screen, the entries of the action search (which include all menus), and the other controls. */
export function offeredActions(page: LearnerPage, screen: Screen): readonly Action[] {
  const { playground, session } = page;
  const { store } = playground;
  const submitDialog = (prng: Prng): void => {
    const state = store.getState();
    const [{ dialog }, partition] = [state.uiState, focusPartition(state)];
    if (dialog === null) return;
    const command = partition === null ? undefined : FORMS[dialog]?.(partition, state.view, prng);
    setUiState(store, { dialog: null });
    if (command !== undefined) sendCommands(playground, [command]);
  };
  const producers = store.getState().view.producers.filter(({ process }) => process === 'running');
  return [
    ...screen.buttons.map((button): Action => ({
      id: `click ${button.getAttribute('aria-label') ?? button.textContent}`,
      perform: () => button.click(),
    })),
    ...[...paletteActions(playground, en), ...menuActions(playground)].map(({ id, press }): Action => ({
      id,
      perform: (prng) => {
        press();
        submitDialog(prng);
      },
    })),
    ...producers.flatMap(({ host: client, topic }): Action[] => [
      {
        id: 'send',
        perform: () =>
          sendCommands(playground, [{ type: 'produce', client, topic, partition: null, key: null, value: 'hello' }]),
      },
      {
        id: 'change acks',
        perform: (prng) =>
          sendCommands(playground, [
            { type: 'alterProducer', client, configs: { acks: pick(prng, ['0', '1', 'all']) } },
          ]),
      },
    ]),
    ...topicActions(playground),
    ...gridActions(screen),
    ...diskActions(page),
    ...producerActions(page),
    ...controllersActions(page),
    ...loadActions(page),
    { id: 'rewind', perform: (prng) => session.advance(-prng.below(15_000)) },
  ];
}
