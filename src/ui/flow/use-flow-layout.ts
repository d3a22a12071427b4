import { useEffect, useMemo, useState } from 'react';
import type { FlowView } from '../../projection/flow/flow-view.ts';
import { usePlayground, useWords } from '../context/playground-context.tsx';
import { measure } from '../interactions/measure.ts';
import { layoutFlow, type FlowLayout } from '../layout/flow-layout.ts';
import { markLook, saidText } from './flow-text.ts';
import type { FlowColumn } from './use-columns.ts';

const EMPTY: FlowView = {
  focus: null,
  stretches: [],
  messages: [],
  unseenCount: 0,
  reigns: [],
  waits: [],
  marks: [],
  downtimes: [],
  hasEarlier: false,
};

/** Messages whose names were shown last, so that they stay where they are. */
class NamedMessages {
  private ids: ReadonlySet<number> = new Set();

  get(): ReadonlySet<number> {
    return this.ids;
  }

  take({ lines }: FlowLayout): void {
    this.ids = new Set(lines.flatMap(({ label, message }) => (label === null ? [] : [message.id])));
  }
}

interface FlowRoom {
  readonly width: number;
  readonly columns: readonly FlowColumn[];
  readonly pixelsPerUs: number;
}

/** Where everything of a view stands. */
export function useFlowLayout(view: FlowView | null, { width, columns, pixelsPerUs }: FlowRoom): FlowLayout {
  const servers = usePlayground((state) => state.view.run.servers);
  const words = useWords();
  const language = usePlayground((state) => state.preferences.language);
  const [named] = useState(() => new NamedMessages());
  const layout = useMemo(
    () =>
      layoutFlow({
        view: view ?? EMPTY,
        width,
        columns: columns.map(({ id }) => id),
        pixelsPerUs,
        measure,
        textOf: (message) => saidText(words, message.said),
        markText: (mark) => markLook(servers, words, language, mark)?.text ?? null,
        named: named.get(),
      }),
    [servers, view, width, columns, pixelsPerUs, words, language, named],
  );
  useEffect(() => named.take(layout), [named, layout]);
  return layout;
}
