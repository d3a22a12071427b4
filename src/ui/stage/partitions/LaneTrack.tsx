import type { Lane, Progress } from '../../../projection/lanes/lane.ts';
import { Glyph } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { bracketsOf, xOfOffset, type Bracket, type Slot } from '../../layout/lane-layout.ts';
import { LANE_ROWS, type LaneGeometry } from './lane-sizes.ts';
import { Log } from '../shared/Log.tsx';
import { RangeCell, RecordCell } from './LaneCells.tsx';
import { placeMarkLabels } from '../../layout/mark-labels.ts';
import { shareStateAt } from '../../../projection/share-groups-view.ts';
import { useSubject } from '../shared/use-subject.ts';

interface TrackProps {
  readonly lane: Lane;
  readonly slots: readonly Slot[];
  readonly width: number;
}

const LABEL = { size: 12, bold: true } as const;
/** A lost Produce request rests on the brackets at the log's end, and covers about this much before it. */
const LOST_LABEL_PX = 40;

/** Draws a partition's log, with its transactions or segments above and the marks of its readers below. */
export function LaneTrack({
  lane,
  geometry: { slots, wellWidth, scale },
  width,
  progress,
  duplicates,
}: Omit<TrackProps, 'slots'> & {
  readonly geometry: LaneGeometry;
  readonly progress: readonly Progress[];
  readonly duplicates: ReadonlyMap<number, number>;
}) {
  const { simple, partitions } = useStrings().stage;
  const failingOffset = usePlayground(
    ({ view }) =>
      view.consumers.find(
        ({ name, application }) =>
          application.blockedAt?.key === lane.key && progress.some(({ owner }) => owner === name),
      )?.application.blockedAt?.offset,
  );
  const brackets = bracketsOf(lane, slots);
  const { highWatermark, lastStableOffset } = lane;
  const { track, offsets, marks } = LANE_ROWS;
  const top =
    offsets + (brackets.length > 0 || lastStableOffset !== null || lane.rolledAt !== null ? LANE_ROWS.brackets : 0);
  const waterX = xOfOffset(slots, highWatermark);
  const fullLabel = `${highWatermark} ${simple.highWatermark}`;
  // Without room above the track, the name stands in the free slot after the last record.
  const isLabelled = waterX + measure(fullLabel, LABEL) <= width + 2;
  const label = isLabelled ? fullLabel : String(highWatermark);
  const labelEnd = waterX + 6 + measure(label, LABEL);
  const positioned = progress.filter((one) => one.share === undefined);
  // The cells can show the states of only one share group.
  const shares = progress.flatMap((one) => one.share ?? []);
  const share = shares.length === 1 ? shares[0] : undefined;
  const height = top + track + Math.max(6, marks * positioned.length);
  const faults = progress.flatMap((one) => one.faults);
  return (
    <div className="lane-log" style={{ zoom: scale, width, height, paddingTop: top - offsets }} aria-hidden="true">
      <Log
        columns={`${slots.map((slot) => `${slot.width}px`).join(' ')} minmax(0, 1fr)`}
        water={{
          cellCount: slots.filter(({ from }) => from < highWatermark).length,
          label: (
            <>
              {label}
              {isLabelled || highWatermark < lane.logEndOffset ? null : <small>{simple.highWatermark}</small>}
            </>
          ),
        }}
        anchor={`well ${lane.key}`}
        style={{ width: wellWidth }}
      >
        {slots.length === 0 && highWatermark === 0 ? <p className="lane-empty">{partitions.lane.empty}</p> : null}
        {slots.map((slot, index) => {
          const times = faults.findLast(({ from, end }) => from <= slot.from && slot.end <= end)?.times ?? 1;
          const isCommitted = slot.from < highWatermark;
          return slot.kind === 'record' ? (
            <RecordCell
              partitionKey={lane.key}
              key={`record ${slot.from}`}
              index={index}
              record={slot.record}
              width={slot.width}
              times={times}
              isCommitted={isCommitted}
              warning={
                slot.from === failingOffset
                  ? partitions.lane.failing
                  : duplicates.has(slot.from)
                    ? partitions.lane.duplicate
                    : null
              }
              shareState={share === undefined ? undefined : shareStateAt(share, slot.from)?.state}
              hasOffset={isCommitted || slot.x >= labelEnd}
            />
          ) : (
            <RangeCell
              partitionKey={lane.key}
              key={`${slot.kind} ${slot.from}`}
              index={index}
              kind={slot.kind}
              from={slot.from}
              end={slot.end}
              width={slot.width}
              times={times}
              isCommitted={isCommitted}
            />
          );
        })}
      </Log>
      <svg width={width} height={height}>
        <g transform={`translate(0 ${top})`}>
          <Brackets lane={lane} slots={slots} width={width} brackets={brackets} />
          {typeof share?.startOffset === 'number' ? (
            <g className="lane-stable">
              <path d={`M${xOfOffset(slots, share.startOffset)} 0V${track}`} />
            </g>
          ) : null}
          {positioned.map((one, i) => (
            <g key={one.reader} transform={`translate(0 ${track + marks * i})`}>
              <ProgressMarks lane={lane} slots={slots} width={width} progress={one} isNamed={progress.length > 1} />
            </g>
          ))}
        </g>
      </svg>
    </div>
  );
}

/** Draws the transactions or segments above the offsets. The label of the last stable offset takes precedence. */
function Brackets({
  lane: { key, lastStableOffset, logEndOffset },
  slots,
  width,
  brackets,
}: TrackProps & { readonly brackets: readonly Bracket[] }) {
  const { lane } = useStrings().stage.partitions;
  const subject = useSubject({ kind: 'lastStableOffset', key });
  const label = `${lane.lastStableOffset} ${lastStableOffset}`;
  const stableX = lastStableOffset === null ? Infinity : xOfOffset(slots, lastStableOffset);
  const labelWidth = measure(label, LABEL) + 10;
  const labelX = stableX + labelWidth > width ? stableX - labelWidth : stableX;
  const hasLostProduce = usePlayground(
    ({ stageStory }) =>
      stageStory?.messages.some((one) => one.key === key && one.api === 'Produce' && one.state === 'lost') === true,
  );
  const coveredX = hasLostProduce ? xOfOffset(slots, logEndOffset) - LOST_LABEL_PX : Infinity;
  return (
    <>
      {brackets.map(({ kind, from, end }) => {
        const [start, stop] = [xOfOffset(slots, from), xOfOffset(slots, end)];
        const [left, right] =
          start < labelX ? [start, Math.min(stop, labelX)] : [Math.max(start, labelX + labelWidth), stop];
        return (
          <Span
            key={from}
            left={left + 3}
            right={right - 3}
            y={-24}
            tick={5}
            texts={right > coveredX ? [] : lane.brackets[kind]}
            isBad={kind === 'aborted'}
          />
        );
      })}
      {lastStableOffset === null ? null : (
        <g className="lane-stable">
          <path d={`M${stableX} -30V${LANE_ROWS.track}`} />
          <text data-subject={subject} x={labelX + 5} y={-20}>
            {label}
          </text>
        </g>
      )}
    </>
  );
}

interface SpanProps extends Readonly<Record<'left' | 'right' | 'y' | 'tick', number>> {
  /** The first text that fits is shown. */
  readonly texts: readonly string[];
  readonly isBad: boolean;
}

function Span({ left, right, y, tick, texts, isBad }: SpanProps) {
  if (right - left < 16) return null;
  const text = texts.find((one) => measure(one, LABEL) + 12 <= right - left) ?? '';
  const [middle, half] = [(left + right) / 2, text === '' ? 0 : measure(text, LABEL) / 2 + 4];
  return (
    <g className={isBad ? 'lane-span bad' : 'lane-span'}>
      <path d={`M${left} ${y + tick}V${y}H${middle - half}M${middle + half} ${y}H${right}v${tick}`} />
      <text x={middle} y={y + 4}>
        {text}
      </text>
    </g>
  );
}

/** Draws a reader's committed offset and position, and brackets the records that it repeated or skipped. */
function ProgressMarks({
  lane: { key },
  slots,
  width,
  progress,
  isNamed,
}: TrackProps & { readonly progress: Progress; readonly isNamed: boolean }) {
  const { lane } = useStrings().stage.partitions;
  const subjects = {
    bookmark: useSubject({ kind: 'committedOffset', key }),
    triangle: useSubject({ kind: 'position', key }),
  };
  const prefix = isNamed ? `${progress.reader}: ` : '';
  const marks = (
    [
      ['bookmark', lane.committedOffset, progress.committed],
      ['triangle', lane.position, progress.position],
    ] as const
  )
    .flatMap(([icon, name, offset]) => (offset === null ? [] : [{ icon, name, offset }]))
    .sort((a, b) => a.offset - b.offset)
    .map(({ icon, name, offset }, i) => {
      const text = `${i === 0 ? prefix : ''}${name} `;
      return {
        icon,
        text,
        offset,
        number: String(offset),
        x: xOfOffset(slots, offset),
        width: measure(text, { size: 12 }) + measure(String(offset), LABEL),
      };
    });
  const [first, second] = marks;
  const joined = `${prefix}${lane.committedAndPosition} `;
  const relabel = (texts: readonly (string | null)[]): typeof marks =>
    marks.map((mark, i) => {
      const text = texts[i] ?? mark.text;
      // Two marks that share a label have their number once.
      const number = i === 0 && texts[1] === joined ? '' : mark.number;
      return { ...mark, text, number, width: measure(text, { size: 12 }) + measure(number, LABEL) };
    });
  // A label must stay beside its mark, so it is shortened instead of moved. The reader's name is dropped last.
  const choices = [
    [],
    ...(first?.offset === second?.offset ? [['', joined]] : []),
    [prefix],
    [null, ''],
    [prefix, ''],
    [''],
    ['', ''],
  ];
  const placed = choices.map((texts) => placeMarkLabels(relabel(texts), width)).find((one) => one !== null) ?? [];
  const spans = progress.faults.slice(-1).map(({ from, end, times }) => {
    let [left, right] = [xOfOffset(slots, from) + 3, xOfOffset(slots, end) - 3];
    for (const mark of placed) {
      const [start, stop] = [
        Math.min(mark.x - 10, mark.labelX - 4),
        Math.max(mark.x + 10, mark.labelX + mark.width + 4),
      ];
      // A mark at the edge leaves room for the bracket, and one further in does not.
      if (start < right && stop > left)
        [left, right] = stop - left < 24 ? [stop, right] : right - start < 24 ? [left, start] : [0, 0];
    }
    return (
      <Span
        key={from}
        left={left}
        right={right}
        y={10}
        tick={-5}
        texts={[lane.fault(times), ...(isNamed ? [lane.badge(times)] : [])]}
        isBad
      />
    );
  });
  return (
    <>
      {spans}
      {placed.map(({ icon, text, number, x, labelX }) => (
        <g key={icon} data-subject={subjects[icon]} className={icon}>
          <Glyph name={icon} x={x - 6} y={3} size={12} color="currentColor" />
          <text x={labelX} y={14}>
            {text}
            <tspan>{number}</tspan>
          </text>
        </g>
      ))}
    </>
  );
}
