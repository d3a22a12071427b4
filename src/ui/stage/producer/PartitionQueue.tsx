import { memo } from 'react';
import { setUiState } from '../../../app/store/playground-store.ts';
import { byteSize, partitionNumber } from '../../../projection/narration/format.ts';
import type { FoldedRows, PartitionRow, SealedBatch } from '../../../projection/producer/sender-view.ts';
import { usePage, usePanelStrings } from '../../context/playground-context.tsx';
import type { Rect } from '../../layout/geometry.ts';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';
import { BatchBuffer } from './BatchBuffer.tsx';
import { Countdown } from './Countdown.tsx';
import { SentBatches } from './SentBatches.tsx';

/** The header, with the card's borders. */
const HEADER_HEIGHT = 28;
const BUFFER_HEIGHT = 42;
const LINE_HEIGHT = 18;
const CLOSED_WIDTH = 76;

interface PartitionQueueProps {
  readonly box: Rect | undefined;
  readonly host: string;
  readonly row: PartitionRow;
  /** This is null if the client's batches cannot be seen before they are sent. */
  readonly batchSizeBytes: number | null;
}

/** One partition's queue in the accumulator: the open batch, those ahead of it, and the last ones that were sent. */
export const PartitionQueue = memo(function PartitionQueue({ box, host, row, batchSizeBytes }: PartitionQueueProps) {
  const strings = usePanelStrings().producer.rows;
  const { key, open, closedCount } = row;
  const subject = useSubject({ kind: 'batches', host }, { kind: 'partition', key });
  if (box === undefined) return null;
  const hasBuffer = batchSizeBytes !== null;
  const lineCount = Math.floor((box.height - HEADER_HEIGHT - (hasBuffer ? BUFFER_HEIGHT : 0)) / LINE_HEIGHT);
  const slotCount = box.width < 420 ? 1 : 2;
  const closed = row.closed
    .toSorted((a, b) => Number(b.followed !== null) - Number(a.followed !== null))
    .slice(0, slotCount);
  const shown = row.closed.filter((batch) => closed.includes(batch));
  // The buffer keeps its width, and so its scale, when the first batch queues up beside it.
  const bufferWidth = box.width - 18 - CLOSED_WIDTH * Math.max(1, shown.length);
  return (
    <section
      className="producer-card producer-row"
      style={boxStyle(box)}
      aria-label={key}
      data-subject={subject}
      data-row={key}
      data-queued={row.queuedRecordCount}
    >
      <header>
        <h3>{key}</h3>
        {open === null || (box.width < 340 && row.wait !== null) ? null : (
          <p>
            {strings.fill(
              byteSize(open.sizeBytes),
              byteSize(open.bufferBytes),
              open.sizeBytes !== open.uncompressedBytes,
            )}
          </p>
        )}
        <Status row={row} />
      </header>
      {hasBuffer ? (
        <div className="producer-queue">
          <BatchBuffer width={bufferWidth} open={open} sent={row.sent[0]} batchSizeBytes={batchSizeBytes} />
          {shown.toReversed().map((batch, i) => (
            <ClosedBatch key={batch.id} batch={batch} moreCount={i === 0 ? closedCount - shown.length : 0} />
          ))}
        </div>
      ) : null}
      <SentBatches
        sent={row.sent}
        failure={row.failure}
        batchSizeBytes={batchSizeBytes}
        lineCount={lineCount}
        width={box.width}
      />
    </section>
  );
});

function Status({ row: { wait, leader } }: { readonly row: PartitionRow }) {
  const { waits } = usePanelStrings().producer.rows;
  if (wait === null) return null;
  if (wait.kind === 'linger')
    return <Countdown untilUs={wait.untilUs} totalUs={wait.untilUs - wait.sinceUs} text={waits.linger} />;
  return (
    <b className="producer-wait">
      {wait.kind === 'backoff' ? <Countdown untilUs={wait.untilUs} text={waits.backoff} /> : waits[wait.kind](leader)}
    </b>
  );
}

function ClosedBatch({ batch, moreCount }: { readonly batch: SealedBatch; readonly moreCount: number }) {
  const { rows, sequences, records } = usePanelStrings().producer;
  return (
    <p
      className={batch.followed === null ? 'closed-batch' : 'closed-batch mine'}
      data-batch={batch.id}
      data-records={batch.recordCount}
    >
      <b>{rows.closed[batch.closedBy]}</b>
      <span>{batch.sequences === null ? records(batch.recordCount) : sequences(batch.sequences, true)}</span>
      {moreCount === 0 ? null : <small title={rows.more(moreCount)}>+{moreCount}</small>}
    </p>
  );
}

/** The partitions without a row of their own, each with the number of its queued records. A click gives it a row. */
export const FoldedPartitions = memo(function FoldedPartitions({
  box,
  folded,
}: {
  readonly box: Rect | null;
  readonly folded: FoldedRows | null;
}) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().producer.rows;
  if (box === null || folded === null) return null;
  return (
    <div className="producer-card producer-folded" style={boxStyle(box)} data-queued={folded.queuedRecordCount}>
      <p>{strings.folded(folded.partitionCount, folded.queuedRecordCount)}</p>
      <div>
        {folded.partitions.map(({ key, queuedRecordCount }) => (
          <button
            key={key}
            type="button"
            className={queuedRecordCount > 0 ? 'filled' : undefined}
            aria-label={strings.open(key, queuedRecordCount)}
            title={strings.open(key, queuedRecordCount)}
            onClick={() => setUiState(store, { chosenPartition: key })}
          >
            {partitionNumber(key)}
          </button>
        ))}
      </div>
    </div>
  );
});
