import { memo, type CSSProperties } from 'react';
import { byteSize } from '../../../projection/narration/format.ts';
import type { Failure, SentBatch } from '../../../projection/producer/sender-view.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { Entrance } from '../motion/Entrance.tsx';
import { SHRINK_SETTLES } from './BatchBuffer.tsx';

/** A narrower row has no bars, and a row below the second width has only two figures for each batch. */
const ROOMY_WIDTH = 460;
const NARROW_WIDTH = 340;
const MIN_LINES_FOR_CAPTION = 4;

interface SentBatchesProps {
  readonly sent: readonly SentBatch[];
  readonly failure: Failure | null;
  readonly batchSizeBytes: number | null;
  readonly lineCount: number;
  readonly width: number;
}

/** Lists the batches that left a queue last: why each left, what it held, how long it waited, and how it shrank. */
export const SentBatches = memo(function SentBatches({
  sent,
  failure,
  batchSizeBytes,
  lineCount,
  width,
}: SentBatchesProps) {
  const strings = usePanelStrings().producer;
  // Without a caption, the first row reads as the status of the open batch above it.
  const hasCaption = failure === null && sent.length > 0 && lineCount >= MIN_LINES_FOR_CAPTION;
  const shown = sent.slice(0, Math.max(0, failure !== null || hasCaption ? lineCount - 1 : lineCount));
  const largestBytes = Math.max(...shown.flatMap(({ uncompressedBytes, sentBytes }) => [uncompressedBytes, sentBytes]));
  // The bars have the scale of the buffer, unless they would be too short to compare.
  const scaleBytes =
    batchSizeBytes !== null && largestBytes * 8 >= batchSizeBytes
      ? Math.max(largestBytes, batchSizeBytes)
      : largestBytes;
  return (
    <>
      {hasCaption ? (
        <p className="sent-caption" aria-hidden="true">
          {strings.rows.sent}
        </p>
      ) : null}
      <ol className="sent-batches" aria-label={strings.rows.sent}>
        {failure === null ? null : (
          <li className="failed">{strings.rows.failed(failure.recordCount, failure.error)}</li>
        )}
        {shown.map((batch, i) => (
          <li key={i}>
            <Entrance sinceUs={batch.atUs} settles={SHRINK_SETTLES} />
            <b>
              {
                strings.rows.reasons[
                  batch.reason === 'linger' && batch.waitedUs === 0 ? 'atOnce' : (batch.reason ?? 'unknown')
                ]
              }
            </b>
            {width < ROOMY_WIDTH ? null : (
              <span className="sent-size">
                <i
                  style={
                    {
                      width: `${(batch.uncompressedBytes / scaleBytes) * 100}%`,
                      '--ratio': batch.sentBytes / batch.uncompressedBytes,
                    } as CSSProperties
                  }
                />
              </span>
            )}
            <span>{figuresOf(batch, width, strings).join(' · ')}</span>
          </li>
        ))}
      </ol>
    </>
  );
});

function figuresOf(
  { recordCount, waitedUs, codec, uncompressedBytes, sentBytes }: SentBatch,
  width: number,
  strings: PanelDictionary['producer'],
): readonly string[] {
  const isCompressed = codec !== 'none';
  const records = strings.records(recordCount);
  const shrinking = `${byteSize(uncompressedBytes)} → ${byteSize(sentBytes)}`;
  const size = isCompressed ? (width < ROOMY_WIDTH ? shrinking : `${shrinking} ${codec}`) : byteSize(sentBytes);
  if (waitedUs === null || waitedUs === 0) return [records, size];
  const wait = strings.rows.waited(waitedUs, isCompressed && width < ROOMY_WIDTH);
  return width < NARROW_WIDTH ? [records, isCompressed ? size : wait] : [records, wait, size];
}
