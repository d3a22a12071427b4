import type { CSSProperties } from 'react';
import { Icon } from '../../components/Icon.tsx';
import type { MenuAction } from '../../components/ActionMenu.tsx';
import { actionOfDialog, useGuard } from '../../components/use-guard.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { addBroker, addGroup, addProducer, addTopic } from '../../menus/additions.ts';
import { sendAddition } from '../../menus/send-addition.ts';
import { addPartition } from '../../menus/topic-commands.ts';

const ADDITIONS = {
  topic: { add: addTopic, dialog: 'createTopic' },
  broker: { add: addBroker, dialog: 'addBroker' },
  producer: { add: addProducer, dialog: 'addProducer' },
  group: { add: addGroup, dialog: 'addConsumer' },
} as const;

export type Addition = keyof typeof ADDITIONS;

/** Returns the actions that add these things. A lesson offers only those that its task needs. */
export function useAdditions(things: readonly Addition[]): readonly MenuAction[] {
  const { playground } = usePage();
  const strings = usePanelStrings().cluster;
  const needed = usePlayground(({ uiState }) => uiState.revealed?.dialogs);
  return things.flatMap((thing): MenuAction[] => {
    const { add, dialog } = ADDITIONS[thing];
    const action = { text: strings.add[thing], icon: 'plus', does: actionOfDialog(dialog) } as const;
    return needed?.includes(dialog) === false ? [] : [{ ...action, press: () => add(playground) }];
  });
}

/** A dashed button in the place where the new thing will appear. */
export function AddButton({ thing, style }: { readonly thing: Addition; readonly style?: CSSProperties }) {
  const guard = useGuard();
  const strings = usePanelStrings().cluster;
  const [action] = useAdditions([thing]);
  return action === undefined ? null : (
    <button
      type="button"
      className="grid-add"
      style={style}
      aria-label={action.text}
      {...guard(action.does)}
      onClick={action.press}
    >
      <Icon name="plus" size={11} />
      {strings.things[thing]}
    </button>
  );
}

/** Under load, more partitions are a common change, so a topic's heading has a button for it. Its menu does the same. */
export function AddPartition({ topic, left }: { readonly topic: string; readonly left: number }) {
  const { playground } = usePage();
  const guard = useGuard();
  const strings = usePanelStrings().load;
  return (
    <span role="gridcell">
      <button
        type="button"
        className="grid-add small"
        style={{ left }}
        tabIndex={-1}
        aria-label={strings.addPartition(topic)}
        {...guard('admin')}
        onClick={() => sendAddition(playground, (state) => [addPartition(state, topic)])}
      >
        <Icon name="plus" size={10} />
        {strings.partition}
      </button>
    </span>
  );
}
