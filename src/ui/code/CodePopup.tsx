import { Popover } from '@base-ui/react/popover';
import type { ReactNode } from 'react';

/** Shows the content of a `Popover.Root` under a title. */
export function CodePopup({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <Popover.Portal>
      <Popover.Positioner className="popup-layer" sideOffset={4} collisionPadding={8}>
        <Popover.Popup className="menu code-popup" tabIndex={0}>
          <Popover.Title>{title}</Popover.Title>
          {children}
        </Popover.Popup>
      </Popover.Positioner>
    </Popover.Portal>
  );
}
