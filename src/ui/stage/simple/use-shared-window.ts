import { useMemo } from 'react';
import { type TankWindow, tankWindow } from '../../layout/tank-window.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { highWatermarkOf } from '../../../projection/committed.ts';
import { maxLogEndOffset } from '../shared/max-log-end-offset.ts';

/** Returns the range of offsets that all tanks of a partition show, and the high watermark that is drawn across them. */
export function useSharedWindow(
  key: string,
  rows: number,
): { readonly window: TankWindow; readonly highWatermark: number } {
  const end = usePlayground(({ view }) => maxLogEndOffset(view.brokers, key));
  const highWatermark = usePlayground((state) => highWatermarkOf(state.view, key));
  return useMemo(() => ({ window: tankWindow(end, rows, highWatermark), highWatermark }), [end, rows, highWatermark]);
}
