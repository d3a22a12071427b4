import { Menu } from '@base-ui/react/menu';
import { useEffect, useId, useMemo, useState, type ReactNode } from 'react';
import type { ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { usePage } from '../context/playground-context.tsx';

export const EDGE_PX = 8;

interface PopoverProps {
  readonly at: ViewportPoint;
  readonly title: string;
  readonly children: ReactNode;
}

/** A menu at a point of the viewport. When it closes, the focus returns to where it was. */
export function Popover({ at, title, children }: PopoverProps) {
  const { store } = usePage().playground;
  const triggerId = useId();
  const [popup, setPopup] = useState<HTMLElement | null>(null);
  const anchor = useMemo(() => ({ getBoundingClientRect: () => new DOMRect(at.x, at.y) }), [at]);

  useEffect(() => {
    const before = document.activeElement;
    return () => {
      if (before instanceof HTMLElement || before instanceof SVGElement) before.focus();
    };
  }, []);

  useEffect(() => popup?.querySelector<HTMLElement>('[role^="menuitem"]')?.focus({ preventScroll: true }), [popup]);

  return (
    <Menu.Root
      open
      triggerId={triggerId}
      modal={false}
      onOpenChange={(isOpen) => (isOpen ? undefined : setUiState(store, { menu: null }))}
    >
      {/* Base UI links a submenu to its parent through the parent's trigger. */}
      <Menu.Trigger id={triggerId} hidden>
        {title}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner
          className="popup-layer"
          positionMethod="fixed"
          anchor={anchor}
          align="start"
          sideOffset={6}
          alignOffset={6}
          collisionPadding={EDGE_PX}
          collisionAvoidance={{ side: 'shift', align: 'shift' }}
        >
          <Menu.Popup ref={setPopup} className="menu" aria-label={title} finalFocus={false}>
            <p className="menu-title" role="presentation">
              {title}
            </p>
            {children}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}
