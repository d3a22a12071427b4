import { memo, type CSSProperties } from 'react';
import { byteSize } from '../../../projection/narration/format.ts';
import type { Failure, SentBatch } from '../../../projection/story/producer/sender-view.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { Entrance } from '../motion/Entrance.tsx';
import { SHRINK_SETTLES } from './BatchBuffer.tsx';

interface SentBatchesProps {
  readonly sent: readonly SentBatch[];
  readonly failure: Failure | null;
  readonly batchSizeBytes: number | null;
  readonly lineCount: number;
  readonly isNarrow: boolean;
}

/** Lists the batches that left a queue last: why each left, what it held, how long it waited, and how it shrank. */
export const SentBatches = memo(function SentBatches({
  sent,
  failure,
  batchSizeBytes,
  lineCount,
  isNarrow,
}: SentBatchesProps) {
  const strings = usePanelStrings().producer;
  const shown = sent.slice(0, Math.max(0, failure === null ? lineCount : lineCount - 1));
  const largestBytes = Math.max(...shown.flatMap(({ uncompressedBytes, sentBytes }) => [uncompressedBytes, sentBytes]));
  // The bars have the scale of the buffer, unless they would be too short to compare.
  const scaleBytes =
    batchSizeBytes !== null && largestBytes * 8 >= batchSizeBytes
      ? Math.max(largestBytes, batchSizeBytes)
      : largestBytes;
  return (
    <ol className="sent-batches" aria-label={strings.rows.sent}>
      {failure === null ? null : <li className="failed">{strings.rows.failed(failure.recordCount, failure.error)}</li>}
      {shown.map(({ id, atUs, reason, waitedUs, recordCount, codec, uncompressedBytes, sentBytes }) => (
        <li key={id}>
          <Entrance sinceUs={atUs} settles={SHRINK_SETTLES} />
          <b>{strings.rows.reasons[reason === 'linger' && waitedUs === 0 ? 'atOnce' : (reason ?? 'unknown')]}</b>
          {isNarrow ? null : (
            <span className="sent-size">
              <i
                style={
                  {
                    width: `${(uncompressedBytes / scaleBytes) * 100}%`,
                    '--ratio': sentBytes / uncompressedBytes,
                  } as CSSProperties
                }
              />
            </span>
          )}
          <span>
            {[
              strings.records(recordCount),
              ...(waitedUs === null || waitedUs === 0 ? [] : [strings.rows.waited(waitedUs, isNarrow)]),
              codec === 'none'
                ? byteSize(sentBytes)
                : `${byteSize(uncompressedBytes)} → ${byteSize(sentBytes)}${isNarrow ? '' : ` ${codec}`}`,
            ].join(' · ')}
          </span>
        </li>
      ))}
    </ol>
  );
});
