import { useRef, type CSSProperties } from 'react';
import type { AccumulatorView, BatchView, ProducerInternalsView } from '../../../projection/producer/producer-view.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { useFrame, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';

const US_PER_MS = 1000;
/** The number of batches drawn per partition. Any more are only counted. */
const MAX_SHOWN = 3;

/**
 * Draws the producer's accumulator with a row per partition and a box per batch, filled by size. Records move from left
 * to right.
 */
export function Accumulator({ inside }: { readonly inside: ProducerInternalsView }) {
  const strings = usePanelStrings();
  const { clients } = strings;
  if (inside.partitions.length === 0) return <p className="dim">{clients.emptyAccumulator}</p>;
  return (
    <>
      <div className="accumulator-head" aria-hidden>
        <span>{clients.filling}</span>
        <span>{clients.underWay}</span>
      </div>
      <ul className="stack accumulator">
        {inside.partitions.map((partition) => {
          const inFlight = inside.requests.flatMap((request) =>
            request.batches.filter((batch) => batch.key === partition.key),
          );
          return <Queue key={partition.key} partition={partition} inFlight={inFlight} lingerMs={inside.lingerMs} />;
        })}
      </ul>
      {inside.blockedCount === 0 ? null : (
        <p className="outlook bad">
          <Icon name="warning" size={13} /> {clients.blocked(inside.blockedCount)}
        </p>
      )}
    </>
  );
}

interface QueueProps {
  readonly partition: AccumulatorView;
  readonly inFlight: readonly BatchView[];
  readonly lingerMs: number;
}

function Queue({ partition, inFlight, lingerMs }: QueueProps) {
  const strings = usePanelStrings();
  const { key, leader, batches } = partition;
  const records = (list: readonly BatchView[]): number => list.reduce((sum, batch) => sum + batch.recordCount, 0);
  const waiting = batches.slice(0, MAX_SHOWN);
  return (
    <li aria-label={strings.clients.queueAria({ key, waiting: records(batches), underWay: records(inFlight), leader })}>
      <span className="mono">{key}</span>
      <span className="batches waiting" aria-hidden>
        {waiting.map((batch, place) => (
          <Batch key={batch.id} batch={batch} place={place} lingerMs={batch === batches.at(-1) ? lingerMs : 0} />
        ))}
        {batches.length > waiting.length ? (
          <small style={queueStyle(MAX_SHOWN)}>+{batches.length - waiting.length}</small>
        ) : null}
      </span>
      <span className="door" aria-hidden />
      <span className="batches under-way" aria-hidden>
        {inFlight.slice(0, MAX_SHOWN).map((batch, place) => (
          <Batch key={batch.id} batch={batch} place={place} lingerMs={0} />
        ))}
        {inFlight.length > MAX_SHOWN ? (
          <small style={queueStyle(MAX_SHOWN)}>+{inFlight.length - MAX_SHOWN}</small>
        ) : null}
      </span>
      <span className="queue-leader" title={strings.clients.leaderOf(key)}>
        <Icon name="crown" size={12} />
        {leader < 0 ? '?' : leader}
      </span>
    </li>
  );
}

/** Positions a batch by its place in the queue. The style sheet animates the move. */
function queueStyle(place: number): CSSProperties {
  return { transform: `translateX(calc(${place} * var(--pitch)))` };
}

/** Draws a batch with its record count and a bar that counts down `linger.ms`. */
function Batch({
  batch,
  place,
  lingerMs,
}: {
  readonly batch: BatchView;
  readonly place: number;
  readonly lingerMs: number;
}) {
  const strings = usePanelStrings();
  const linger = useRef<HTMLElement>(null);
  const { recordCount, sizeBytes, bufferBytes, createdUs, attempts } = batch;
  useFrame((nowUs) => {
    if (linger.current === null) return;
    const left = 1 - (nowUs - createdUs) / (lingerMs * US_PER_MS);
    linger.current.style.transform = `scaleX(${Math.max(0, Math.min(1, left)).toFixed(3)})`;
  });
  return (
    <span
      className={attempts > 0 ? 'batch again' : 'batch'}
      style={queueStyle(place)}
      title={strings.clients.batch({
        records: recordCount,
        size: byteSize(sizeBytes),
        of: byteSize(bufferBytes),
        attempts,
      })}
    >
      <i style={{ width: `${Math.max(6, Math.min(100, (sizeBytes / bufferBytes) * 100))}%` }} />
      <b key={recordCount}>{recordCount}</b>
      {lingerMs > 0 ? <em ref={linger} /> : null}
    </span>
  );
}
