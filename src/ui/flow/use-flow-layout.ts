import { useEffect, useMemo, useState } from 'react';
import type { FlowView } from '../../projection/flow/flow-view.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { measure } from '../interactions/measure.ts';
import { layoutFlow, type FlowLayout } from '../layout/flow-layout.ts';
import { markStyle, summaryText } from './flow-text.ts';
import type { FlowColumn } from './use-columns.ts';

const EMPTY: FlowView = {
  focus: null,
  ranges: [],
  messages: [],
  unseenCount: 0,
  leaderships: [],
  waits: [],
  marks: [],
  downtimes: [],
  hasEarlier: false,
};

/** Remembers which messages were labelled last, so that labels stay stable. */
class LabelledMessages {
  private ids: ReadonlySet<number> = new Set();

  get(): ReadonlySet<number> {
    return this.ids;
  }

  take({ lines }: FlowLayout): void {
    this.ids = new Set(lines.flatMap(({ label, message }) => (label === null ? [] : [message.id])));
  }
}

interface FlowBounds {
  readonly width: number;
  readonly columns: readonly FlowColumn[];
  readonly pixelsPerUs: number;
}

/** Computes the layout of a flow view. */
export function useFlowLayout(view: FlowView | null, { width, columns, pixelsPerUs }: FlowBounds): FlowLayout {
  const servers = usePlayground((state) => state.view.run.servers);
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const [named] = useState(() => new LabelledMessages());
  const layout = useMemo(
    () =>
      layoutFlow({
        view: view ?? EMPTY,
        width,
        columns: columns.map(({ id }) => id),
        pixelsPerUs,
        measure,
        textOf: (message) => summaryText(strings, message.summary),
        markText: (mark) => markStyle(servers, strings, language, mark)?.text ?? null,
        named: named.get(),
      }),
    [servers, view, width, columns, pixelsPerUs, strings, language, named],
  );
  useEffect(() => named.take(layout), [named, layout]);
  return layout;
}
