import { memo } from 'react';
import { byteSize } from '../../../projection/narration/format.ts';
import type { SenderInside } from '../../../projection/producer/sender-view.ts';
import type { SenderConfigs } from '../../../projection/sender-configs-view.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';
import { ConfigChip } from './ConfigChip.tsx';

/** A buffer with room for more batches than this is drawn as a bar. */
const MAX_BLOCKS = 16;

interface BufferMemoryProps {
  readonly box: Rect;
  readonly host: string;
  readonly configs: SenderConfigs | null;
  readonly inside: SenderInside | null;
}

/** Draws `buffer.memory`, of which each batch holds one block until it is acknowledged or fails. */
export const BufferMemory = memo(function BufferMemory({ box, host, configs, inside }: BufferMemoryProps) {
  const strings = usePanelStrings().producer.memory;
  const subject = useSubject({ kind: 'buffer', host });
  if (configs === null) return null;
  const { bufferBytes, batchSizeBytes } = configs;
  const { usedBytes = 0, blocks = [] } = inside ?? {};
  const freeCount = Math.floor((bufferBytes - usedBytes) / batchSizeBytes);
  // With batch.size=0, each batch is as large as its record.
  const isFull = usedBytes > 0 && (freeCount === 0 || inside?.blocked?.on === 'memory');
  const isBar = blocks === null || bufferBytes > MAX_BLOCKS * batchSizeBytes;
  const block = (bytes: number, i: number, isUsed: boolean) => (
    <i
      key={`${isUsed} ${i}`}
      className={isUsed ? 'used' : undefined}
      style={{ width: `${(bytes / bufferBytes) * 100}%` }}
      data-bytes={bytes}
    />
  );
  return (
    <div className="producer-memory" style={boxStyle(box)} data-subject={subject}>
      <ConfigChip name="buffer.memory" host={host} configs={configs} />
      <span className={isBar ? 'memory-blocks whole' : 'memory-blocks'} aria-hidden="true">
        {(isBar ? [usedBytes].filter((bytes) => bytes > 0) : blocks).map((bytes, i) => block(bytes, i, true))}
        {isBar ? null : Array.from({ length: freeCount }, (_, i) => block(batchSizeBytes, i, false))}
      </span>
      <p className={isFull ? 'bad' : undefined}>{strings[isFull ? 'full' : 'inUse'](byteSize(usedBytes))}</p>
    </div>
  );
});
