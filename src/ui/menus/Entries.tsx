import { Menu } from '@base-ui/react/menu';
import type { ReactNode } from 'react';
import { setUiState } from '../../app/store/playground-store.ts';
import { Icon } from '../components/Icon.tsx';
import { useGuard } from '../components/use-guard.ts';
import { usePage, usePlayground } from '../context/playground-context.tsx';
import { SEPARATOR, type LinkRow, type MenuEntry, type MenuItem, type Submenu } from './menu-entries.ts';
import { EDGE_PX } from './Popover.tsx';

/** Draws the entries of a menu. A separator is drawn only between two other entries. */
export function Entries({ entries: all }: { readonly entries: readonly MenuEntry[] }) {
  const isBare = usePlayground(({ uiState }) => uiState.isBareEmbed);
  const entries = all.filter((entry) => !isBare || entry === SEPARATOR || !('needsPage' in entry));
  return entries.map((entry, i) => {
    if (entry === SEPARATOR) {
      const next = entries[i + 1] ?? SEPARATOR;
      const isBetween = next !== SEPARATOR && entries.slice(0, i).some((one) => one !== SEPARATOR);
      return isBetween ? <hr key={`before ${next.id}`} className="menu-rule" /> : null;
    }
    if ('toggle' in entry) return <Link key={entry.id} row={entry} />;
    if ('press' in entry) return <Item key={entry.id} item={entry} />;
    return (
      <SubmenuItem key={entry.id} label={entry}>
        <SubmenuEntries submenu={entry} />
      </SubmenuItem>
    );
  });
}

/** This is a component of its own, so that the entries are built only while the submenu is open. */
function SubmenuEntries({ submenu }: { readonly submenu: Submenu }) {
  return <Entries entries={submenu.entries()} />;
}

/** Returns the props with which an item closes the menu and acts, unless the lesson forbids it. */
export function useItemProps({ does, press }: Pick<MenuItem, 'does' | 'press'>) {
  const { store } = usePage().playground;
  const guard = useGuard();
  const onClick = (): void => {
    setUiState(store, { menu: null });
    press();
  };
  // Base UI would close the menu after the click, and with it a menu that the item has just opened.
  return { closeOnClick: false, ...guard(does), onClick };
}

function Item({ item }: { readonly item: MenuItem }) {
  const { icon, text, hint, isChosen } = item;
  const radio = isChosen === undefined ? {} : ({ role: 'menuitemradio', 'aria-checked': isChosen } as const);
  return (
    <Menu.Item className="menu-item" label={text} {...radio} {...useItemProps(item)}>
      <Icon name={icon} size={15} />
      <span>{text}</span>
      <small>{hint}</small>
    </Menu.Item>
  );
}

interface SubmenuItemProps {
  readonly label: Pick<Submenu, 'icon' | 'text' | 'hint'>;
  readonly children: ReactNode;
}

export function SubmenuItem({ label: { icon, text, hint }, children }: SubmenuItemProps) {
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className="menu-item" label={text}>
        <Icon name={icon} size={15} />
        <span>{text}</span>
        <small>{hint}</small>
        <Icon name="chevronRight" size={12} />
      </Menu.SubmenuTrigger>
      <SubmenuPopup>{children}</SubmenuPopup>
    </Menu.SubmenuRoot>
  );
}

function SubmenuPopup({ children }: { readonly children: ReactNode }) {
  return (
    <Menu.Portal>
      <Menu.Positioner
        className="popup-layer"
        positionMethod="fixed"
        sideOffset={4}
        alignOffset={-7}
        collisionPadding={EDGE_PX}
        collisionAvoidance={{ side: 'flip', align: 'shift', fallbackAxisSide: 'end' }}
      >
        <Menu.Popup className="menu submenu">{children}</Menu.Popup>
      </Menu.Positioner>
    </Menu.Portal>
  );
}

function Link({ row: { text, isFaulty, toggle, more } }: { readonly row: LinkRow }) {
  return (
    <div className={isFaulty ? 'link-row faulty' : 'link-row'} role="group" aria-label={text}>
      <Menu.Item className="menu-item" label={text} aria-label={toggle.text} {...useItemProps(toggle)}>
        <span>{text}</span>
        <b>{toggle.hint}</b>
      </Menu.Item>
      <Menu.SubmenuRoot>
        <Menu.SubmenuTrigger className="menu-item" aria-label={more.text} title={more.text} openOnHover={false}>
          <Icon name={more.icon} size={15} />
        </Menu.SubmenuTrigger>
        <SubmenuPopup>
          <SubmenuEntries submenu={more} />
        </SubmenuPopup>
      </Menu.SubmenuRoot>
    </div>
  );
}
