import { useEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { View } from '../../projection/view.ts';
import { usePage, usePlayground } from '../app/playground-context.tsx';
import { measure } from '../interactions/measure.ts';
import { fitNameAmong } from '../layout/name-among.ts';
import type { TextStyle } from '../layout/text-measure.ts';

/** Within a `text`: a name that has no room, cut so that it looks like no other. It is whole under the pointer, and while the keyboard is on what it names. */
export function CutName({ name, room, size, bold }: Required<Omit<TextStyle, 'mono'>> & { readonly name: string; readonly room: number }) {
  const { store } = usePage().playground;
  const count = usePlayground(({ view }) => view.partitions.length + view.producers.length + view.consumers.length);
  const shown = useMemo(
    () => fitNameAmong(name, count === 0 ? [] : namesLike(name, store.getState().view), { size, bold }, { width: room, measure }),
    [name, room, size, bold, count, store],
  );
  const title = useRef<HTMLTitleElement>(null);
  const [place, setPlace] = useState<DOMRect | null>(null);
  useEffect(() => {
    const text = title.current?.parentElement;
    const owner = text?.closest('.pressable');
    const look = (): void => setPlace(owner?.matches(':focus-visible') === true ? (text?.getBoundingClientRect() ?? null) : null);
    for (const type of FOCUS_EVENTS) owner?.addEventListener(type, look);
    return () => {
      for (const type of FOCUS_EVENTS) owner?.removeEventListener(type, look);
    };
  }, []);
  return (
    <>
      {shown}
      <title ref={title}>{name}</title>
      {place === null
        ? null
        : createPortal(
            <span
              className="whole-name"
              aria-hidden="true"
              style={{ top: place.top, ...(place.left < window.innerWidth / 2 ? { left: place.left } : { right: window.innerWidth - place.right }) }}
            >
              {name}
            </span>,
            document.body,
          )}
    </>
  );
}

const FOCUS_EVENTS = ['focus', 'blur'];

/** The names of all that are of its kind. */
function namesLike(name: string, { partitions, producers, consumers }: View): readonly string[] {
  const kinds = [
    partitions.map((row) => row.key),
    partitions.map((row) => row.topic),
    producers.map((row) => row.name),
    consumers.map((row) => row.name),
    consumers.flatMap((row) => row.group ?? []),
  ];
  return [...new Set(kinds.filter((names) => names.includes(name)).flat())];
}
