import type { DrawingProps } from '../../shared/drawing-props.ts';

/** Its root element has `data-drawing`. */
export function CodecComparison(_props: Pick<DrawingProps, 'size' | 'isEmbedded'>) {
  return <section data-drawing />;
}
