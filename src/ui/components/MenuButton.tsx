import { useEffect, useId, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { Icon } from './Icon.tsx';
import type { IconName } from './icons.ts';

export interface MenuChoice<Id extends string> {
  readonly id: Id;
  readonly text: string;
  readonly icon?: IconName;
  /** One of several; absent: it does something. */
  readonly isChosen?: boolean;
}

interface MenuButtonProps<Id extends string> {
  readonly className: string;
  /** For whoever hears the page, where the button shows no word. */
  readonly label?: string;
  readonly choices: readonly MenuChoice<Id>[];
  readonly onChoose: (id: Id) => void;
  /** Where there is more room. */
  readonly opens?: 'up' | 'down';
  readonly children: ReactNode;
}

/** A button with a list below it: arrow keys move, Enter chooses, Escape and a press elsewhere close. */
export function MenuButton<Id extends string>({
  className,
  label,
  choices,
  onChoose,
  opens = 'down',
  children,
}: MenuButtonProps<Id>) {
  const [isOpen, setIsOpen] = useState(false);
  const whole = useRef<HTMLDivElement>(null);
  const id = useId();
  useEffect(() => {
    if (!isOpen) return;
    const items = itemsOf(whole.current);
    (items.find((item) => item.getAttribute('aria-checked') === 'true') ?? items[0])?.focus();
    const onPointerDown = (event: PointerEvent): void => {
      if (event.target instanceof Node && whole.current?.contains(event.target) !== true) setIsOpen(false);
    };
    window.addEventListener('pointerdown', onPointerDown, true);
    return () => window.removeEventListener('pointerdown', onPointerDown, true);
  }, [isOpen]);
  const close = (): void => {
    setIsOpen(false);
    whole.current?.querySelector('button')?.focus();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const items = itemsOf(whole.current);
    const at = items.findIndex((item) => item === document.activeElement);
    const places: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      Home: 0,
      End: items.length - 1,
    };
    const next = places[event.key];
    if (event.key === 'Escape' || event.key === 'Tab') close();
    else if (next !== undefined) items[(next + items.length) % items.length]?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div ref={whole} className="with-menu">
      <button
        type="button"
        className={className}
        aria-label={label}
        title={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        aria-controls={isOpen ? id : undefined}
        onClick={() => setIsOpen(!isOpen)}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown') return;
          event.preventDefault();
          setIsOpen(true);
        }}
      >
        {children}
      </button>
      {isOpen ? (
        <div
          id={id}
          className={`menu-list ${opens}`}
          role="menu"
          aria-label={label}
          tabIndex={-1}
          onKeyDown={onKeyDown}
        >
          {choices.map((choice) => (
            <button
              key={choice.id}
              type="button"
              tabIndex={-1}
              className="menu-item"
              role={choice.isChosen === undefined ? 'menuitem' : 'menuitemradio'}
              aria-checked={choice.isChosen}
              onClick={() => {
                close();
                onChoose(choice.id);
              }}
            >
              {choice.icon === undefined ? null : <Icon name={choice.icon} size={15} />}
              <span>{choice.text}</span>
            </button>
          ))}
        </div>
      ) : null}
    </div>
  );
}

function itemsOf(box: HTMLElement | null): HTMLElement[] {
  return box === null ? [] : Array.from(box.querySelectorAll<HTMLElement>('[role^="menuitem"]'));
}
