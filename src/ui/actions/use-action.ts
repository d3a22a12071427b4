import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { iconOf, isAvailable, type PageAction, type ResolvedAction } from './page-action.ts';
import { PAGE_ACTIONS, type PageActionId } from './page-actions.ts';

/** Returns an action for a button, which renders again only when the action changes. `keys` is for `aria-keyshortcuts`. */
export function useAction(id: PageActionId): ResolvedAction & { readonly keys: string } {
  const { playground } = usePage();
  const strings = useStrings();
  const { can } = playground.session;
  const action: PageAction = PAGE_ACTIONS[id];
  return {
    icon: usePlayground((state) => iconOf(action, state, can)),
    text: usePlayground((state) => action.label(strings, state, can)),
    isAvailable: usePlayground((state) => isAvailable(action, state, can)),
    isOff: usePlayground((state) => action.isOff?.(state, can) === true),
    does: action.does,
    press: () => action.press(playground),
    keys: action.key?.replace('Mod', 'Control').replace(' ', 'Space') ?? '',
  };
}
