import { focusPartition } from '../../../app/store/selectors.ts';
import { pick } from '../../../simulation/prng.ts';
import { newTopic } from '../../../ui/menus/addition-commands.ts';
import { sendCommands } from '../../../ui/menus/use-send.ts';
import type { Action } from '../actions.ts';
import type { LearnerPage } from '../learner-page.test-support.tsx';

/** The weights that are added to `ACTION_WEIGHTS` in Controllers. */
export const CONTROLLERS_ACTION_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^click (Kill|Isolate) the controller$/, 30],
  [/^click Kill/, 15],
  [/^click (Restart|Resume)/, 40],
  [/^menu (b|c|zk)\d+ (stop|pause|powerOff|network isolate)$/, 25],
  [/^menu (b|c|zk)\d+ network rejoin$/, 25],
  [/^menu (b|c|zk)\d+ network (b|c|zk)\d+ cutOrRestore$/, 8],
  [/^menu (c|zk)\d+ (disk )?replaceDisk$/, 4],
  [/ (add|remove)Voter$/, 30],
  [/^controllers change/, 25],
  [/^controllers choose|^click Details$/, 10],
  [/^click Compare the failovers$/, 25],
  [/^click Back to the controllers$/, 200],
  [/^rewind$| previous$/, 12],
];

const RETENTIONS_MS = ['1209600000', '2592000000'];

/** Returns the actions of Controllers that are not buttons: its menu of changes, and the rows of its logs. */
export function controllersActions({ playground, container }: LearnerPage): readonly Action[] {
  const state = playground.store.getState();
  const topic = focusPartition(state)?.topic;
  const rows = [...container.querySelectorAll<HTMLElement>('.metadata-row')];
  const actions: Action[] = [];
  if (container.querySelector('.change-metadata') === null) return actions;
  actions.push({ id: 'controllers change topics', perform: () => sendCommands(playground, [newTopic(state.view)]) });
  if (topic !== undefined)
    actions.push({
      id: 'controllers change config',
      perform: (prng) =>
        sendCommands(playground, [{ type: 'alterConfig', topic, set: { 'retention.ms': pick(prng, RETENTIONS_MS) } }]),
    });
  if (rows.length > 0) actions.push({ id: 'controllers choose a record', perform: (prng) => pick(prng, rows).click() });
  return actions;
}
