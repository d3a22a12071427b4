import type { CSSProperties } from 'react';
import { Icon } from '../../components/Icon.tsx';
import type { MenuAction } from '../../components/ActionMenu.tsx';
import { actionOfDialog, useGuard } from '../../components/use-guard.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { addBroker, addGroup, addProducer, addTopic } from '../../menus/additions.ts';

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
