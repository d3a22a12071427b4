import type { Playground } from '../../app/playground.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import type { Dictionary } from '../i18n/en.ts';
import { addProcessor, addShareGroup } from '../menus/topic-commands.ts';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { sendAddition } from '../menus/send-addition.ts';
import { sendCommands } from '../menus/use-send.ts';

/**
 * Returns the actions that add a processor or a share group to the topic in focus.
 * A container network has one view, whose action repeats the clients' steps.
 */
export function stageActions(
  playground: Playground,
  { stage: { partitions } }: Pick<Dictionary, 'stage'>,
): readonly PaletteAction[] {
  const { store } = playground;
  const topic = focusPartition(store.getState())?.topic;
  if (topic === undefined) return [];
  if (store.getState().view.network !== null) {
    const press = (): void => sendCommands(playground, [{ type: 'configureNetwork', changes: [] }]);
    return withSubject(topic, [{ id: 'reconnect', icon: 'undo', text: partitions.reconnect, does: 'network', press }]);
  }
  const processors = (['plain', 'transactional'] as const).map((kind): ActionDraft => ({
    id: kind,
    does: 'clients',
    icon: 'plus',
    text: `${partitions.addLabel(partitions.add.processor)}: ${partitions.add[kind]}`,
    press: () => sendAddition(playground, ({ view }) => addProcessor(view, topic, kind === 'transactional')),
  }));
  // In ZooKeeper mode, the rejection says that share groups need Kafka 4.
  const shareGroup: ActionDraft = {
    id: 'shareGroup',
    does: 'clients',
    icon: 'plus',
    text: `${partitions.addLabel(partitions.add.group)}: ${partitions.add.shareGroup}`,
    press: () => sendAddition(playground, ({ view }) => addShareGroup(view, topic)),
  };
  return withSubject(topic, [...processors, shareGroup]);
}
