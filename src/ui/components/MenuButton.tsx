import { Menu } from '@base-ui/react/menu';
import type { ReactNode } from 'react';
import { Icon } from './Icon.tsx';
import type { IconName } from './icons.ts';
import { useGuard } from './use-guard.ts';
import type { ControlAction } from '../../app/store/playground-store.ts';

export interface MenuChoice<Id extends string> {
  readonly id: Id;
  readonly text: string;
  readonly icon?: IconName;
  /** Set for radio items and absent for actions. */
  readonly isChosen?: boolean;
  readonly isOff?: boolean;
  /** What the item does to the cluster, which a lesson may forbid. */
  readonly does?: ControlAction | undefined;
  /** Starts a new group of items under this heading. An empty heading draws only a separator. */
  readonly heading?: string;
  /** The language of the text, if it differs from the page's. */
  readonly lang?: string;
}

interface MenuButtonProps<Id extends string> {
  readonly className: string;
  /** The accessible name for a button without text. */
  readonly label?: string;
  readonly choices: readonly MenuChoice<Id>[];
  readonly onChoose: (id: Id) => void;
  /** The direction in which the menu opens. */
  readonly opens?: 'up' | 'down';
  readonly onOpen?: () => void;
  readonly children: ReactNode;
}

/** A button with a menu. Arrow keys move, Enter selects, and Escape or an outside click closes it. */
export function MenuButton<Id extends string>({
  className,
  label,
  choices,
  onChoose,
  opens = 'down',
  onOpen,
  children,
}: MenuButtonProps<Id>) {
  const guard = useGuard();
  const isForbidden = choices.every(({ does }) => 'title' in guard(does));
  return (
    <Menu.Root modal={false} onOpenChange={(isOpen) => (isOpen ? onOpen?.() : undefined)}>
      <Menu.Trigger
        className={className}
        aria-label={label}
        title={label}
        {...guard(isForbidden ? choices[0]?.does : undefined)}
      >
        {children}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner className="popup-layer" side={opens === 'up' ? 'top' : 'bottom'} align="end" sideOffset={4}>
          <Menu.Popup className="menu-list">
            {groupsOf(choices).map((group) => (
              <MenuGroup key={group[0]?.id} choices={group} onChoose={onChoose} />
            ))}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

function groupsOf<Id extends string>(choices: readonly MenuChoice<Id>[]): readonly (readonly MenuChoice<Id>[])[] {
  const starts = choices.flatMap(({ heading }, i) => (i === 0 || heading !== undefined ? [i] : []));
  return starts.map((start, i) => choices.slice(start, starts[i + 1]));
}

function MenuGroup<Id extends string>({ choices, onChoose }: Pick<MenuButtonProps<Id>, 'choices' | 'onChoose'>) {
  const guard = useGuard();
  const chosen = choices.find(({ isChosen }) => isChosen === true)?.id ?? null;
  const heading = choices[0]?.heading ?? '';
  return (
    <Menu.RadioGroup value={chosen} className="menu-group" aria-label={heading === '' ? undefined : heading}>
      {heading === '' ? null : (
        <div className="menu-group-heading" aria-hidden="true">
          {heading}
        </div>
      )}
      {choices.map(({ id, text, icon, isChosen, isOff = false, lang, does }) => {
        const Item = isChosen === undefined ? Menu.Item : Menu.RadioItem;
        return (
          <Item
            key={id}
            value={id}
            className="menu-item"
            disabled={isOff}
            closeOnClick
            {...guard(does)}
            onClick={() => onChoose(id)}
          >
            {icon === undefined ? null : <Icon name={icon} size={15} />}
            <span lang={lang}>{text}</span>
          </Item>
        );
      })}
    </Menu.RadioGroup>
  );
}

/** A menu item that carries its own action. */
export interface MenuAction extends Omit<MenuChoice<string>, 'id'> {
  readonly press: () => void;
}

/** A `MenuButton` whose items carry their own actions. */
export function ActionMenu({
  actions,
  ...button
}: Omit<MenuButtonProps<string>, 'choices' | 'onChoose'> & { readonly actions: readonly MenuAction[] }) {
  const choices = actions.map((action, i) => ({ ...action, id: String(i) }));
  return <MenuButton {...button} choices={choices} onChoose={(id) => actions[Number(id)]?.press()} />;
}
