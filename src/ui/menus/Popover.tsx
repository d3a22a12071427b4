import { useEffect, useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { changeLook } from '../../app/store/playground-store.ts';
import { usePage, useWords } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import type { IconName } from '../components/icons.ts';
import type { PressPlace } from '../interactions/press.ts';
import { clamp } from '../layout/geometry.ts';
import { zoomOf } from '../interactions/pointer-within.ts';

interface ItemProps {
  readonly icon: IconName;
  readonly text: string;
  readonly hint: string;
  readonly onPress: () => void;
  /** The name of the submenu that it leads to. */
  readonly opens?: string;
}

export function Item({ icon, text, hint, onPress, opens }: ItemProps) {
  return (
    <button
      type="button"
      role="menuitem"
      tabIndex={-1}
      className="menu-item"
      aria-haspopup={opens === undefined ? undefined : 'menu'}
      data-opens={opens}
      onClick={onPress}
    >
      <Icon name={icon} size={15} />
      <span>{text}</span>
      <small>{hint}</small>
      {opens === undefined ? null : <Icon name="chevronRight" size={12} />}
    </button>
  );
}

const EDGE = 8;

interface PopoverProps {
  readonly at: PressPlace;
  readonly title: string;
  /** The submenu that is open. It takes the place of the menu, so no more of the stage is covered. */
  readonly submenu?: { readonly name: string; readonly title: string; readonly onBack: () => void } | undefined;
  readonly children: ReactNode;
}

/** Stands where it was opened, within the window (measured at its left edge, where nothing makes it narrower); arrow keys move, also into and out of a submenu; Escape closes and gives the focus back. */
export function Popover({ at: origin, title, submenu, children }: PopoverProps) {
  const { playground } = usePage();
  const words = useWords();
  const opened = submenu?.name;
  const left = useRef<string | undefined>(undefined);
  const box = useRef<HTMLDivElement>(null);
  const [place, setPlace] = useState<{ left: number; top: number } | null>(null);
  const close = (): void => changeLook(playground.store, { menu: null });

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const { width, height } = element.getBoundingClientRect();
    setPlace({
      left: clamp(origin.x + 6, EDGE, Math.max(EDGE, window.innerWidth - width - EDGE)) / zoomOf(element),
      top: clamp(origin.y + 6, EDGE, Math.max(EDGE, window.innerHeight - height - EDGE)) / zoomOf(element),
    });
  }, [origin, opened]);

  useEffect(() => {
    const before = document.activeElement;
    return () => {
      if (before instanceof HTMLElement || before instanceof SVGElement) before.focus();
    };
  }, []);

  useEffect(() => {
    const items = itemsOf(box.current);
    // A submenu begins with the way back, which leads to the item that opened it.
    const first =
      opened === undefined
        ? items.find((item) => left.current !== undefined && item.dataset['opens'] === left.current)
        : items[1];
    (first ?? items[0])?.focus();
    left.current = opened;
  }, [opened]);

  useEffect(() => {
    const onPointerDown = (event: PointerEvent): void => {
      if (event.target instanceof Node && box.current?.contains(event.target) !== true)
        changeLook(playground.store, { menu: null });
    };
    window.addEventListener('pointerdown', onPointerDown, true);
    return () => window.removeEventListener('pointerdown', onPointerDown, true);
  }, [playground]);

  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    const items = itemsOf(box.current);
    const at = items.findIndex((item) => item === document.activeElement);
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowRight: at + 1,
      ArrowUp: at - 1,
      ArrowLeft: at - 1,
      Home: 0,
      End: items.length - 1,
    };
    const next = moves[event.key];
    const item = items[at];
    // Among chips, which stand side by side, the left arrow leads to the neighbour.
    const isBack =
      event.key === 'Escape' ||
      (event.key === 'ArrowLeft' && item?.previousElementSibling?.matches('.cable-chip') !== true);
    if (submenu !== undefined && isBack) submenu.onBack();
    else if (event.key === 'Escape' || event.key === 'Tab') close();
    else if (event.key === 'ArrowRight' && item?.dataset['opens'] !== undefined) item.click();
    else if (next !== undefined) items[(next + items.length) % items.length]?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  const whole = submenu === undefined ? title : `${title}: ${submenu.title}`;
  return (
    <div
      ref={box}
      className="menu"
      role="menu"
      aria-label={whole}
      onKeyDown={onKeyDown}
      style={place === null ? { left: 0, top: 0, opacity: 0 } : place}
    >
      {submenu === undefined ? (
        <p className="menu-title" role="presentation">
          {title}
        </p>
      ) : (
        <button
          type="button"
          role="menuitem"
          tabIndex={-1}
          className="menu-item menu-back"
          title={words.menu.back(title)}
          onClick={submenu.onBack}
        >
          <Icon name="chevronLeft" size={15} />
          <span>{whole}</span>
        </button>
      )}
      {children}
    </div>
  );
}

function itemsOf(box: HTMLElement | null): HTMLElement[] {
  return box === null ? [] : Array.from(box.querySelectorAll<HTMLElement>('[role^="menuitem"]'));
}
