import { memo } from 'react';
import { byteSize } from '../../../projection/narration/format.ts';
import type { BrokerLane, RequestInFlight, SealedBatch } from '../../../projection/producer/sender-view.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { clamp, type Rect } from '../../layout/geometry.ts';
import { Entrance } from '../motion/Entrance.tsx';
import { shortValue } from '../shared/short-value.ts';
import { useSubject } from '../shared/use-subject.ts';
import { boxStyle } from '../simple/box-style.ts';

const HEADER_HEIGHT = 28;
const LINE_HEIGHT = 17;
/** A request's border, padding and gap. */
const REQUEST_SPACE = 8;
const MAX_LINES = 3;
const MAX_SLOTS = 5;

interface RequestLaneProps {
  readonly box: Rect | undefined;
  readonly host: string;
  readonly lane: BrokerLane;
  /** This is null for a real client. */
  readonly maxInFlight: number | null;
}

/** The Produce requests that one broker has not answered yet. Those that do not fit are only counted. */
export const RequestLane = memo(function RequestLane({
  box,
  host,
  lane: { brokerId, requests },
  maxInFlight,
}: RequestLaneProps) {
  const strings = usePanelStrings().producer.lanes;
  const subject = useSubject({ kind: 'inFlight', host });
  if (box === undefined) return null;
  const { shown, maxLines, spareHeight } = fitting(requests, box.height - HEADER_HEIGHT);
  const hidden = requests.filter((request) => !shown.includes(request));
  const freeCount = (maxInFlight ?? 0) - requests.length;
  const hiddenRecordCount = hidden
    .flatMap(({ batches }) => batches)
    .reduce((sum, { recordCount }) => sum + recordCount, 0);
  return (
    <section
      className="producer-card request-lane"
      style={boxStyle(box)}
      aria-label={strings.to(brokerId)}
      data-subject={subject}
      data-lane={brokerId}
    >
      <header>
        <h3>{strings.to(brokerId)}</h3>
        <p className={freeCount === 0 && requests.length > 0 ? 'bad' : undefined}>
          {strings.count(requests.length, maxInFlight)}
        </p>
      </header>
      {shown.map((request) => (
        <Request key={request.id} request={request} maxLines={maxLines} isNarrow={box.width < 240} />
      ))}
      {hidden.length > 0 ? (
        <p className="more-requests" data-records={hiddenRecordCount}>
          {strings.more(hidden.length)}
        </p>
      ) : spareHeight < LINE_HEIGHT ? null : (
        <p className="free-slots" aria-hidden="true">
          {Array.from({ length: Math.min(MAX_SLOTS, freeCount) }, (_, i) => (
            <i key={i} />
          ))}
        </p>
      )}
    </section>
  );
});

function isRetry({ batches }: RequestInFlight): boolean {
  return batches.some(({ retryCount }) => retryCount > 0);
}

function isFollowed({ followed }: SealedBatch): boolean {
  return followed !== null;
}

/** The line that says that a request is a retry, and the one with the followed record. */
function noteCountOf(request: RequestInFlight): number {
  return Number(isRetry(request)) + Number(request.batches.some(isFollowed));
}

function heightOf(request: RequestInFlight, maxLines: number): number {
  return (clamp(request.batches.length, 1, maxLines) + noteCountOf(request)) * LINE_HEIGHT + REQUEST_SPACE;
}

/**
 * Chooses the oldest requests that fit into a height, and the most lines that each may take for its batches. The request
 * with the followed record comes first.
 */
function fitting(
  requests: readonly RequestInFlight[],
  height: number,
): { readonly shown: readonly RequestInFlight[]; readonly maxLines: number; readonly spareHeight: number } {
  const spareHeight = requests.reduce((left, request) => left - heightOf(request, MAX_LINES), height);
  const ordered = [...new Set([...requests.filter(({ batches }) => batches.some(isFollowed)), ...requests])];
  const [first] = ordered;
  if (spareHeight >= 0 || first === undefined) return { shown: requests, maxLines: MAX_LINES, spareHeight };
  let left = requests.length > 1 ? height - LINE_HEIGHT : height;
  const maxLines = clamp(Math.floor((left - REQUEST_SPACE) / LINE_HEIGHT) - noteCountOf(first), 1, MAX_LINES);
  const kept = ordered.filter((request) => (left -= heightOf(request, maxLines)) >= 0);
  return { shown: requests.filter((request) => kept.includes(request)), maxLines, spareHeight: 0 };
}

const Request = memo(function Request({
  request,
  maxLines,
  isNarrow,
}: {
  readonly request: RequestInFlight;
  readonly maxLines: number;
  readonly isNarrow: boolean;
}) {
  const { lanes, sequences, records } = usePanelStrings().producer;
  const { batches } = request;
  const shown =
    batches.length <= maxLines
      ? batches
      : [...new Set([...batches.filter(isFollowed), ...batches])].slice(0, maxLines - 1);
  const followed = batches.find(isFollowed);
  return (
    <div className="produce-request" data-records={batches.reduce((sum, { recordCount }) => sum + recordCount, 0)}>
      <Entrance sinceUs={request.sentUs} />
      {isRetry(request) ? (
        <b className="retry">{lanes.retry(Math.max(...batches.map(({ retryCount }) => retryCount)))}</b>
      ) : null}
      {batches.length === 0 ? <p className="bad">{lanes.expired}</p> : null}
      {shown.map((batch) => (
        <div key={batch.id} className={batch === followed ? 'mine' : undefined} data-batch={batch.id}>
          <p>
            <span>{batch.key}</span>
            <b>{batch.sequences === null ? records(batch.recordCount) : sequences(batch.sequences, isNarrow)}</b>
            {isNarrow ? null : <small>{byteSize(batch.sizeBytes)}</small>}
          </p>
          {batch.followed === null ? null : (
            <p>
              <mark>{shortValue(batch.followed, 64)}</mark>
              {lanes.batchOf(batch.recordCount)}
            </p>
          )}
        </div>
      ))}
      {shown.length < batches.length ? (
        <p>{lanes[shown.length === 0 ? 'batches' : 'moreBatches'](batches.length - shown.length)}</p>
      ) : null}
    </div>
  );
});
