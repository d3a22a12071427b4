import type { FileSpan } from '../../../projection/files/span.ts';

/** A row of the decoded view. Its `key` is stable while the span is unchanged. */
export interface SpanRow {
  readonly key: string;
  readonly span: FileSpan;
  readonly level: number;
  readonly isOpen: boolean;
}

export function spanKey(span: FileSpan, parent: string, index: number): string {
  return `${parent}/${span.from}.${index}`;
}

/** Returns the spans whose ancestors are expanded, in order. */
export function spanRows(spans: readonly FileSpan[], open: Pick<ReadonlySet<string>, 'has'>): readonly SpanRow[] {
  const rows: SpanRow[] = [];
  const walk = (list: readonly FileSpan[], level: number, parent: string): void => {
    for (const [index, span] of list.entries()) {
      const key = spanKey(span, parent, index);
      const isOpen = span.children.length > 0 && open.has(key);
      rows.push({ key, span, level, isOpen });
      if (isOpen) walk(span.children, level + 1, key);
    }
  };
  walk(spans, 1, '');
  return rows;
}

/** Returns the spans that contain a byte, outermost first. It stops at decompressed data, which has no file offsets. */
export function pathToByte(
  spans: readonly FileSpan[],
  at: number,
): readonly { readonly key: string; readonly span: FileSpan }[] {
  const path: { key: string; span: FileSpan }[] = [];
  let list = spans;
  let parent = '';
  for (;;) {
    const index = indexAt(list, at);
    const span = list[index];
    if (span === undefined || at < span.from || at >= span.to) return path;
    parent = spanKey(span, parent, index);
    path.push({ key: parent, span });
    if (span.decompressed === true) return path;
    list = span.children;
  }
}

/** Returns the index of the last sibling that starts at or before a byte. */
function indexAt(spans: readonly FileSpan[], at: number): number {
  let low = 0;
  let high = spans.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if ((spans[middle]?.from ?? 0) <= at) low = middle;
    else high = middle - 1;
  }
  return low;
}
