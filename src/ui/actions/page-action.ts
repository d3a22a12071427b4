import type { Playground } from '../../app/playground.ts';
import type { DialogName } from '../../app/store/menus-and-dialogs.ts';
import { setUiState, type ControlAction, type PlaygroundState } from '../../app/store/playground-store.ts';
import { isInvestigating } from '../../app/store/selectors.ts';
import type { Session } from '../../runtime/api/session.ts';
import type { IconName } from '../components/icons.ts';
import type { Dictionary } from '../i18n/en.ts';

type Selector<Value> = (state: PlaygroundState, can: Session['can']) => Value;

/** Something that the page can do without a subject. Buttons, the More menu, the action search and the keys all read this. */
export interface PageAction {
  readonly icon: IconName | Selector<IconName>;
  readonly label: (strings: Dictionary, state: PlaygroundState, can: Session['can']) => string;
  readonly press: (playground: Playground) => void;
  /** The shortcut, as `KeyboardEvent.key` names it. `Mod+` is Control, or Command on a Mac. */
  readonly key?: string;
  /** Whether the page has the action at all. By default it does. */
  readonly isAvailable?: Selector<boolean>;
  /** Whether the action cannot be used at the moment. Its button is then disabled. */
  readonly isOff?: Selector<boolean>;
  /** What the action does to the cluster, which a lesson may forbid. */
  readonly does?: ControlAction;
  /** This is set if the action is also available while an on-call case is investigated, or its key works in an embed. */
  readonly alsoIn?: 'investigation' | 'embed';
}

/** An action as it is in one state. */
export interface ResolvedAction {
  readonly icon: IconName;
  readonly text: string;
  readonly isAvailable: boolean;
  readonly isOff: boolean;
  readonly does: ControlAction | undefined;
  readonly press: () => void;
}

export function isAvailable(action: PageAction, state: PlaygroundState, can: Session['can']): boolean {
  return (action.alsoIn === 'investigation' || !isInvestigating(state)) && action.isAvailable?.(state, can) !== false;
}

export function iconOf({ icon }: PageAction, state: PlaygroundState, can: Session['can']): IconName {
  return typeof icon === 'string' ? icon : icon(state, can);
}

export function resolveAction(action: PageAction, playground: Playground, strings: Dictionary): ResolvedAction {
  const state = playground.store.getState();
  const { can } = playground.session;
  return {
    icon: iconOf(action, state, can),
    text: action.label(strings, state, can),
    isAvailable: isAvailable(action, state, can),
    isOff: action.isOff?.(state, can) === true,
    does: action.does,
    press: () => action.press(playground),
  };
}

export function opens(dialog: DialogName): PageAction['press'] {
  return ({ store }) => setUiState(store, { menu: null, dialog });
}

/** Returns whether the page owns its run, which that of a served cluster does not. */
export function ownsRun(_state: PlaygroundState, can: Session['can']): boolean {
  return can.manageRun;
}
