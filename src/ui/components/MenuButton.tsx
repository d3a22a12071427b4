import { Menu } from '@base-ui/react/menu';
import type { ReactNode } from 'react';
import { Icon } from './Icon.tsx';
import type { IconName } from './icons.ts';

export interface MenuChoice<Id extends string> {
  readonly id: Id;
  readonly text: string;
  readonly icon?: IconName;
  /** Set for radio items and absent for actions. */
  readonly isChosen?: boolean;
}

interface MenuButtonProps<Id extends string> {
  readonly className: string;
  /** The accessible name for a button without text. */
  readonly label?: string;
  readonly choices: readonly MenuChoice<Id>[];
  readonly onChoose: (id: Id) => void;
  /** The direction in which the menu opens. */
  readonly opens?: 'up' | 'down';
  readonly children: ReactNode;
}

/** A button with a menu. Arrow keys move, Enter selects, and Escape or an outside click closes it. */
export function MenuButton<Id extends string>({
  className,
  label,
  choices,
  onChoose,
  opens = 'down',
  children,
}: MenuButtonProps<Id>) {
  const chosen = choices.find(({ isChosen }) => isChosen === true)?.id ?? null;
  return (
    <Menu.Root modal={false}>
      <Menu.Trigger className={className} aria-label={label} title={label}>
        {children}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner className="popup-layer" side={opens === 'up' ? 'top' : 'bottom'} align="end" sideOffset={4}>
          <Menu.Popup className="menu-list">
            <Menu.RadioGroup value={chosen} role="presentation">
              {choices.map(({ id, text, icon, isChosen }) => {
                const Item = isChosen === undefined ? Menu.Item : Menu.RadioItem;
                return (
                  <Item key={id} value={id} className="menu-item" closeOnClick onClick={() => onChoose(id)}>
                    {icon === undefined ? null : <Icon name={icon} size={15} />}
                    <span>{text}</span>
                  </Item>
                );
              })}
            </Menu.RadioGroup>
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}
