import type { CSSProperties } from 'react';
import { HEADER_BYTES } from '../../../app/codecs/codec-facts.ts';
import type { BatchedRecordView, OpenBatch, SentBatch } from '../../../projection/producer/sender-view.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { Entrance } from '../motion/Entrance.tsx';
import { KeyShape } from '../shared/KeyShape.tsx';
import { shortValue } from '../shared/short-value.ts';

/** Records are drawn to scale if that makes them at least this wide on average. */
const MIN_SCALED_WIDTH = 18;
const TILE_WIDTH = 54;
/** The user's record stays readable, however few bytes it has. */
const MIN_FOLLOWED_WIDTH = 44;
const MIN_TEXT_WIDTH = 44;
/** The outline of a batch that was sent stays in an empty buffer for this long. */
const OUTLINE_US = 1_500_000;
const MIN_OUTLINE_WIDTH = 70;
/** Shrinking takes this many times as long as an effect on Replicas. */
export const SHRINK_SETTLES = 3;

interface BatchBufferProps {
  readonly width: number;
  readonly open: OpenBatch | null;
  readonly sent: SentBatch | undefined;
  readonly batchSizeBytes: number;
}

/** The buffer of a partition's open batch, whose whole width is the batch's capacity. */
export function BatchBuffer({ width, open, sent, batchSizeBytes }: BatchBufferProps) {
  const strings = usePanelStrings().producer.rows;
  const isJustSent = usePlayground(
    ({ view }) => sent?.isCurrent === true && sent.reason !== 'retry' && view.nowUs < sent.atUs + OUTLINE_US,
  );
  if (open !== null) return <Records width={width} batch={open} />;
  const share = Math.min(1, (sent?.uncompressedBytes ?? 0) / batchSizeBytes);
  return (
    <div className="batch-buffer unused" style={{ width }}>
      {sent !== undefined && isJustSent && share * width >= MIN_OUTLINE_WIDTH ? (
        <Outline key={sent.id} sent={sent} share={share} />
      ) : (
        strings.noBatch
      )}
    </div>
  );
}

/** The batch that has just left, which shrinks to the size that it was sent with. */
function Outline({ sent, share }: { readonly sent: SentBatch; readonly share: number }) {
  const strings = usePanelStrings().producer.rows;
  const ratio = Math.min(1 / share, sent.sentBytes / sent.uncompressedBytes);
  return (
    <div className="sent-outline" style={{ width: `${share * 100}%`, '--ratio': ratio } as CSSProperties}>
      <Entrance sinceUs={sent.atUs} settles={SHRINK_SETTLES} />
      <b>{strings.sentAs(sent.codec === 'none' ? null : sent.codec)}</b>
      {ratio < 0.9 ? <i /> : null}
    </div>
  );
}

/** Records that are too small to read get tiles of a fixed width, and a gauge shows the fill to scale. */
function Records({ width, batch }: { readonly width: number; readonly batch: OpenBatch }) {
  const strings = usePanelStrings().producer;
  const { records, recordCount, sizeBytes, uncompressedBytes, bufferBytes } = batch;
  const pixelsPerByte = (width - 4) / Math.max(bufferBytes, sizeBytes);
  const estimatedRatio = (sizeBytes - HEADER_BYTES) / (uncompressedBytes - HEADER_BYTES);
  const scaledWidth = (record: BatchedRecordView): number => record.sizeBytes * estimatedRatio * pixelsPerByte;
  const isToScale =
    records.length === recordCount && ((sizeBytes - HEADER_BYTES) * pixelsPerByte) / recordCount >= MIN_SCALED_WIDTH;
  const shown = isToScale ? records : lastRecords(records, Math.floor((width - 44) / TILE_WIDTH));
  const headerWidth = HEADER_BYTES * pixelsPerByte;
  return (
    <div
      className={isToScale ? 'batch-buffer' : 'batch-buffer gauged'}
      style={{ width }}
      role="img"
      aria-label={strings.rows.openBatch(recordCount)}
      data-batch={batch.id}
      data-records={recordCount}
    >
      {isToScale ? (
        <span className="header-tile" style={{ width: headerWidth }}>
          {headerWidth >= 42 ? strings.rows.header : ''}
        </span>
      ) : (
        <i className="batch-gauge" style={{ width: Math.max(2, sizeBytes * pixelsPerByte) }} />
      )}
      {shown.length < recordCount ? <span className="batch-earlier">+{recordCount - shown.length}</span> : null}
      {/* A tile keeps its place and takes the next record, because a busy producer replaces all of them in every frame. */}
      {shown.map((record, i) => (
        <Tile
          key={i}
          record={record}
          width={isToScale ? Math.max(scaledWidth(record), record.isFollowed ? MIN_FOLLOWED_WIDTH : 0) : TILE_WIDTH}
          addedUs={record.index === recordCount - 1 ? batch.addedUs : null}
        />
      ))}
    </div>
  );
}

/** Returns the last few records. The followed record takes the place of the first of them. */
function lastRecords(records: readonly BatchedRecordView[], count: number): readonly BatchedRecordView[] {
  const last = records.slice(-Math.max(1, count));
  const followed = records.find(({ isFollowed }) => isFollowed);
  return followed === undefined || last.includes(followed) ? last : [followed, ...last.slice(1)];
}

function Tile({
  record: { key, value, isFollowed },
  width,
  addedUs,
}: {
  readonly record: BatchedRecordView;
  readonly width: number;
  readonly addedUs: number | null;
}) {
  const text = (isFollowed ? (value ?? key) : (key ?? value)) ?? 'null';
  return (
    <span className={isFollowed ? 'batched-record mine' : 'batched-record'} style={{ width }}>
      <Entrance sinceUs={addedUs} />
      {key === null ? null : (
        <svg viewBox="0 0 12 12" width={11} height={11}>
          <KeyShape name={key} />
        </svg>
      )}
      {width < MIN_TEXT_WIDTH ? key === null && '•' : shortValue(text, width - 6)}
    </span>
  );
}
