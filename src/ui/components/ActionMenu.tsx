import { Menu } from '@base-ui/react/menu';
import type { ComponentProps, ReactNode } from 'react';
import { Icon } from './Icon.tsx';
import type { IconName } from './icons.ts';
import { useGuard } from './use-guard.ts';
import type { ControlAction } from '../../app/store/playground-store.ts';
import { isFigure } from '../../app/store/selectors.ts';
import { usePlayground } from '../context/playground-context.tsx';

export interface MenuAction {
  readonly text: string;
  readonly press: () => void;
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

interface ActionMenuProps {
  readonly className: string;
  /** The accessible name for a button without text. */
  readonly label?: string;
  readonly actions: readonly MenuAction[];
  /** The direction in which the menu opens. */
  readonly opens?: 'up' | 'down';
  readonly onOpen?: () => void;
  /** Further attributes of the button. */
  readonly trigger?: ComponentProps<'button'>;
  readonly children: ReactNode;
}

/** A button with a menu. Arrow keys move, Enter selects, and Escape or an outside click closes it. */
export function ActionMenu({ className, label, actions, opens = 'down', onOpen, trigger, children }: ActionMenuProps) {
  const guard = useGuard();
  // A figure has no menus, so the button is only a label there.
  const isLabel = usePlayground(isFigure);
  const isForbidden = actions.every(({ does }) => 'title' in guard(does));
  return (
    <Menu.Root disabled={isLabel} modal={false} onOpenChange={(isOpen) => (isOpen ? onOpen?.() : undefined)}>
      <Menu.Trigger
        {...trigger}
        className={className}
        aria-label={label}
        title={label}
        {...guard(isForbidden ? actions[0]?.does : undefined)}
      >
        {children}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner className="popup-layer" side={opens === 'up' ? 'top' : 'bottom'} align="end" sideOffset={4}>
          <Menu.Popup className="menu-list">
            {groupsOf(actions).map((group, i) => (
              <MenuGroup key={i} actions={group} />
            ))}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

function groupsOf(actions: readonly MenuAction[]): readonly (readonly MenuAction[])[] {
  const starts = actions.flatMap(({ heading }, i) => (i === 0 || heading !== undefined ? [i] : []));
  return starts.map((start, i) => actions.slice(start, starts[i + 1]));
}

function MenuGroup({ actions }: Pick<ActionMenuProps, 'actions'>) {
  const guard = useGuard();
  const chosen = actions.findIndex(({ isChosen }) => isChosen === true);
  const heading = actions[0]?.heading ?? '';
  return (
    <Menu.RadioGroup value={chosen} className="menu-group" aria-label={heading === '' ? undefined : heading}>
      {heading === '' ? null : (
        <div className="menu-group-heading" aria-hidden="true">
          {heading}
        </div>
      )}
      {actions.map(({ text, press, icon, isChosen, isOff = false, lang, does }, i) => {
        const Item = isChosen === undefined ? Menu.Item : Menu.RadioItem;
        return (
          <Item
            key={i}
            value={i}
            className="menu-item"
            disabled={isOff}
            closeOnClick
            {...guard(does)}
            onClick={() => press()}
          >
            {icon === undefined ? null : <Icon name={icon} size={15} />}
            <span lang={lang}>{text}</span>
          </Item>
        );
      })}
    </Menu.RadioGroup>
  );
}
