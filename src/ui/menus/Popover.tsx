import { Menu } from '@base-ui/react/menu';
import { useEffect, useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { setUiState, type ControlAction } from '../../app/store/playground-store.ts';
import { usePage, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import type { IconName } from '../components/icons.ts';
import type { PressPoint } from '../interactions/press.ts';
import { useGuard } from '../components/use-guard.ts';

interface ItemProps {
  readonly icon: IconName;
  readonly text: string;
  readonly hint: string;
  readonly onPress: () => void;
  /** What the item does to the cluster, which a lesson may forbid. */
  readonly does?: ControlAction | undefined;
  /** The name of the submenu that this item opens. */
  readonly opens?: string;
}

export function Item({ icon, text, hint, onPress, opens, does }: ItemProps) {
  const guard = useGuard();
  return (
    <Menu.Item
      closeOnClick={false}
      className="menu-item"
      aria-haspopup={opens === undefined ? undefined : 'menu'}
      data-opens={opens}
      {...guard(does)}
      onClick={onPress}
    >
      <Icon name={icon} size={15} />
      <span>{text}</span>
      <small>{hint}</small>
      {opens === undefined ? null : <Icon name="chevronRight" size={12} />}
    </Menu.Item>
  );
}

const EDGE = 8;

interface PopoverProps {
  readonly at: PressPoint;
  readonly title: string;
  /** The open submenu, which replaces the menu so that it covers no more of the stage. */
  readonly submenu?: { readonly name: string; readonly title: string; readonly onBack: () => void } | undefined;
  readonly children: ReactNode;
}

/**
 * Stands where it was opened, within the window; arrow keys move, also into and out of a submenu; Escape closes and
 * gives the focus back.
 */
export function Popover({ at: origin, title, submenu, children }: PopoverProps) {
  const { playground } = usePage();
  const strings = useStrings();
  const opened = submenu?.name;
  const lastOpened = useRef<string | undefined>(undefined);
  const [popup, setPopup] = useState<HTMLElement | null>(null);
  const anchor = useMemo(() => ({ getBoundingClientRect: () => new DOMRect(origin.x, origin.y) }), [origin]);

  // The menu has no trigger element to which Base UI could return the focus.
  useEffect(() => {
    const before = document.activeElement;
    return () => {
      if (before instanceof HTMLElement || before instanceof SVGElement) before.focus();
    };
  }, []);

  useEffect(() => {
    const items = Array.from(popup?.querySelectorAll<HTMLElement>('[role^="menuitem"]') ?? []);
    // A submenu's first item is Back, which returns focus to the item that opened it.
    const first =
      opened === undefined
        ? items.find((item) => lastOpened.current !== undefined && item.dataset['opens'] === lastOpened.current)
        : items[1];
    (first ?? items[0])?.focus({ preventScroll: true });
    lastOpened.current = opened;
  }, [popup, opened]);

  const onOpenChange = (_: boolean, details: Menu.Root.ChangeEventDetails): void => {
    if (details.reason === 'escape-key' && submenu !== undefined) {
      details.cancel();
      submenu.onBack();
    } else setUiState(playground.store, { menu: null });
  };

  // Base UI's submenus open beside their parent. These replace it, so the horizontal arrows are handled here.
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    const target = document.activeElement;
    if (!(target instanceof HTMLElement) || (key !== 'ArrowLeft' && key !== 'ArrowRight')) return;
    const neighbour = key === 'ArrowLeft' ? target.previousElementSibling : target.nextElementSibling;
    if (neighbour instanceof HTMLElement && neighbour.matches('.cable-chip')) neighbour.focus();
    else if (key === 'ArrowLeft') submenu?.onBack();
    else if (target.dataset['opens'] !== undefined) target.click();
  };

  const whole = submenu === undefined ? title : `${title}: ${submenu.title}`;
  return (
    <Menu.Root open modal={false} highlightItemOnHover={false} onOpenChange={onOpenChange}>
      <Menu.Portal>
        <Menu.Positioner
          className="popup-layer"
          positionMethod="fixed"
          anchor={anchor}
          align="start"
          sideOffset={6}
          alignOffset={6}
          collisionPadding={EDGE}
          collisionAvoidance={{ side: 'shift', align: 'shift' }}
        >
          <Menu.Popup ref={setPopup} className="menu" aria-label={whole} finalFocus={false} onKeyDown={onKeyDown}>
            {submenu === undefined ? (
              <p className="menu-title" role="presentation">
                {title}
              </p>
            ) : (
              <Menu.Item
                closeOnClick={false}
                className="menu-item menu-back"
                title={strings.menu.back(title)}
                onClick={submenu.onBack}
              >
                <Icon name="chevronLeft" size={15} />
                <span>{whole}</span>
              </Menu.Item>
            )}
            {children}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}
