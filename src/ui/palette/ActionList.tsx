import { useEffect, useRef, useState, type RefObject } from 'react';
import { useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { isMac, keyText } from '../shortcuts/key-text.ts';
import type { PaletteAction } from './action.ts';
import { MAX_RESULTS } from './find-actions.ts';
import { useGuard } from '../components/use-guard.ts';

interface ActionListProps {
  readonly id: string;
  readonly actions: readonly PaletteAction[];
  readonly chosen: number;
  readonly onPress: (action: PaletteAction) => void;
}

export function optionId(id: string, at: number): string {
  return `${id}-${at}`;
}

/**
 * Lists the actions while focus stays in the input, which refers to the active option by id. A short list wraps into
 * columns that the wheel scrolls.
 */
export function ActionList({ id, actions, chosen, onPress }: ActionListProps) {
  const guard = useGuard();
  const strings = useStrings();
  const onMac = isMac();
  const list = useRef<HTMLDivElement>(null);
  const beyond = useCountBeyond(list, actions.length);
  useEffect(() => {
    document.getElementById(optionId(id, chosen))?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [id, chosen]);
  if (actions.length === 0) return <p className="empty">{strings.palette.nothingFound}</p>;
  return (
    <>
      <div
        ref={list}
        id={id}
        className="palette-list"
        role="listbox"
        aria-label={strings.palette.title}
        onWheel={(event) => event.currentTarget.scrollBy(event.deltaY, 0)}
      >
        {actions.map((action, i) => (
          <div
            key={action.id}
            id={optionId(id, i)}
            role="option"
            aria-selected={i === chosen}
            tabIndex={-1}
            {...guard(action.does)}
            onClick={() => onPress(action)}
          >
            <Icon name={action.icon} size={15} />
            <span className="palette-about">{action.about}</span>
            <span>{action.text}</span>
            <small>{guard(action.does).title ?? action.hint}</small>
            {action.keys.map((key) => (
              <kbd key={key}>{keyText(key, onMac)}</kbd>
            ))}
          </div>
        ))}
      </div>
      <p className="palette-more">
        {beyond === 0 ? null : strings.palette.more(actions.length < MAX_RESULTS ? String(beyond) : `${beyond}+`)}
      </p>
    </>
  );
}

/** Returns the number of rows in columns beyond the right edge, since the list would otherwise look complete. */
function useCountBeyond(list: RefObject<HTMLElement | null>, rowCount: number): number {
  const [beyond, setBeyond] = useState(0);
  useEffect(() => {
    const element = list.current;
    if (element === null || rowCount === 0) return;
    const count = (): void => {
      const { right } = element.getBoundingClientRect();
      setBeyond([...element.children].filter((row) => row.getBoundingClientRect().right > right + 1).length);
    };
    const observer = new ResizeObserver(count);
    observer.observe(element);
    element.addEventListener('scroll', count, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', count);
    };
  }, [list, rowCount]);
  return beyond;
}
