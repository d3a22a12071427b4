import { useMemo } from 'react';
import { type TankWindow, tankWindow } from '../../layout/tank-window.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { maxReplicaOffset } from '../Replicas.tsx';
import { committedOffsetOf } from '../../../app/store/selectors.ts';

/** Returns the range of offsets that all tanks of a partition show, and the high watermark that is drawn across them. */
export function useSharedWindow(
  key: string,
  rows: number,
): { readonly window: TankWindow; readonly highWatermark: number } {
  const end = usePlayground(({ view }) => maxReplicaOffset(view.brokers, key, 'logEndOffset'));
  const highWatermark = usePlayground((state) => committedOffsetOf(state, key));
  return useMemo(() => ({ window: tankWindow(end, rows, highWatermark), highWatermark }), [end, rows, highWatermark]);
}
