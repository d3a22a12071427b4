import { canvasMeasure, roughMeasure, type Measure } from '../layout/text-measure.ts';

const FONT =
  'Inter, "Noto Sans CJK KR", "Noto Sans KR", "Apple SD Gothic Neo", "Malgun Gothic", "Segoe UI", system-ui, sans-serif';
const MONO = '"JetBrains Mono", "Noto Sans Mono CJK KR", "SF Mono", "Cascadia Mono", ui-monospace, monospace';

/** Returns a canvas font string that uses the theme's font families. */
function canvasFont(style: { readonly size: number; readonly bold?: boolean; readonly mono?: boolean }): string {
  return `${style.bold === true ? 700 : 400} ${style.size}px ${style.mono === true ? MONO : FONT}`;
}

function newContext(): CanvasRenderingContext2D | null {
  return typeof document === 'undefined' ? null : document.createElement('canvas').getContext('2d');
}

const first = newContext();

/** Measures text width with a canvas, or estimates it if there is none. */
export const measure: Measure = first === null ? roughMeasure : canvasMeasure(canvasFont, () => newContext() ?? first);
