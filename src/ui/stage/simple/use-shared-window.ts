import { useMemo } from 'react';
import { type TankWindow, slidingWindow } from '../../layout/tank-window.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { highWatermarkOf } from '../../../projection/committed.ts';
import { maxLogEndOffset } from '../shared/max-log-end-offset.ts';
import type { Rise } from '../tank/Settling.tsx';

interface SharedWindow {
  readonly window: TankWindow;
  readonly highWatermark: number;
  readonly rise: Rise;
}

/** The logs slide by at most this many rows, because the records that they leave behind are no longer drawn. */
const MAX_SLID_ROWS = 2;

/** Returns the range of offsets that all tanks of a partition show, and the high watermark that is drawn across them. */
export function useSharedWindow(key: string, rows: number): SharedWindow {
  const end = usePlayground(({ view }) => maxLogEndOffset(view.brokers, key));
  const highWatermark = usePlayground((state) => highWatermarkOf(state.view, key));
  const latest = usePlayground(({ focus }) => (focus?.key === key ? focus.watermark : undefined));
  return useMemo(() => {
    const window = slidingWindow(end, rows, highWatermark);
    // The focus view can arrive after the view. A rise that it does not have yet has not begun.
    const isKnown = latest?.to === highWatermark;
    const from = Math.min(highWatermark, (isKnown ? latest.from : latest?.to) ?? highWatermark);
    const slidRows = window.base - slidingWindow(end, rows, from).base;
    const skipped = Math.max(0, slidRows - MAX_SLID_ROWS);
    const rise = { from: from + skipped, slidRows: slidRows - skipped, sinceUs: isKnown ? latest.atUs : Infinity };
    return { window, highWatermark, rise };
  }, [end, rows, highWatermark, latest]);
}
