import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { machineName } from '../../../menus/menu-entries.ts';
import { MessageLine } from '../../motion/CurrentMessage.tsx';
import { controlLabelOf } from './control-label.ts';

/** Names the labelled message that is on its way, where messages are drawn as small tokens. */
export function CurrentControlMessage() {
  const strings = usePanelStrings();
  const message = usePlayground(({ stageStory }) =>
    stageStory?.messages.find(({ isLabelled, state }) => isLabelled && state !== 'waiting'),
  );
  const client = usePlayground(({ view }) => machineName({ view, strings }, message?.client ?? ''));
  const server = usePlayground(({ view }) => machineName({ view, strings }, message?.server ?? ''));
  if (message === undefined) return <p className="current-message" />;
  const label = controlLabelOf(message, strings.controllers.messages);
  return <MessageLine {...{ message, client, server, label }} />;
}
