import { useRef, type ComponentProps } from 'react';
import { isTaught } from '../../../app/store/selectors.ts';
import type { Lane } from '../../../projection/lanes/lane.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { measure } from '../../interactions/measure.ts';
import { useSize } from '../../interactions/use-size.ts';
import { Log, LogCell, RecordKey } from '../shared/Log.tsx';
import { LessonMarks } from '../shared/CardParts.tsx';
import { useIsScripted } from '../../messages/use-is-scripted.ts';
import { useSubject } from '../shared/use-subject.ts';

const MIN_SLOTS = 4;
const VALUE_STYLE = { size: 13, bold: true } as const;
/** A cell's border and padding, and the gap to the next cell. */
const AROUND_VALUE_PX = 14;

/** Draws the newest readable records of a log, the free slot at its end, and the consumer's position. */
export function LogCard({ lane, slotWidth }: { readonly lane: Lane; readonly slotWidth: number }) {
  const isScripted = useIsScripted();
  const { plainLog, stage } = usePanelStrings();
  const list = useRef<HTMLDivElement>(null);
  const all = usePlayground(({ focus }) => focus?.lanes?.logs.find(({ key }) => key === lane.key)?.records) ?? [];
  const fittingWidth = Math.max(slotWidth, ...all.map(({ value }) => widthForNumbered(value ?? '')));
  const slotCount = Math.max(MIN_SLOTS, Math.floor((useSize(list)?.width ?? 0) / fittingWidth));
  const isNamed = usePlayground((state) => isTaught(state, 'partition'));
  const hasBroker = usePlayground((state) => isTaught(state, 'broker'));
  const hasKeys = usePlayground((state) => isTaught(state, 'key'));
  const { logStartOffset, highWatermark } = lane;
  const from = highWatermark - logStartOffset < slotCount ? logStartOffset : highWatermark - (slotCount - 2);
  const records = all.filter(({ offset }) => offset >= from && offset < highWatermark);
  const olderCount = from - logStartOffset;
  const firstIndex = Math.min(1, olderCount);
  const name = isNamed ? `${stage.simple.pick} ${lane.key}` : plainLog.log;
  return (
    <section className="simple-card plain-log" aria-label={name} data-link-end={`log ${lane.key}`}>
      <LessonMarks isAt={(target) => target.kind === 'partition' && target.key === lane.key} />
      <h2>
        {name} <span>{hasBroker && lane.leader !== null ? plainLog.onBroker(lane.leader) : plainLog.inKafka}</span>
      </h2>
      <Log ref={list} columns={`repeat(${slotCount}, minmax(0, 1fr))`}>
        {olderCount === 0 ? null : (
          <LogCell
            index={0}
            offset={logStartOffset}
            label={`${logStartOffset}–${from - 1}`}
            look="fold"
            below={<Position lane={lane} from={0} end={from} />}
          >
            {plainLog.older(olderCount)}
          </LogCell>
        )}
        {records.map(({ offset, key, value, isMine }, i) => (
          <RecordCell
            key={offset}
            partitionKey={lane.key}
            index={firstIndex + i}
            offset={offset}
            label={
              <>
                <span className={i === 0 ? undefined : 'sr-only'}>{plainLog.offset} </span>
                {offset}
              </>
            }
            look={isMine || isScripted({ key, value }) ? 'mine' : 'committed'}

            title={value ?? ''}
            below={<Position lane={lane} from={offset} end={offset + 1} />}
          >
            {hasKeys && key !== null ? <RecordKey name={key} /> : null}
            <b>{value}</b>
            {isMine ? <small>{plainLog.yours}</small> : null}
          </RecordCell>
        ))}
        <LogCell
          index={firstIndex + records.length}
          offset={highWatermark}
          look="fold"
          data-link-end={`end ${lane.key}`}
          below={<Position lane={lane} from={highWatermark} end={Infinity} />}
        >
          {plainLog.end}
        </LogCell>
      </Log>
    </section>
  );
}

/**
 * Returns the slot width at which a sample value such as `order #1042` fits on one line, and 0 for any other value.
 * Sample values differ only at their end, so they must not be cut. Zeros keep the width the same from record to record.
 */
function widthForNumbered(value: string): number {
  return /^\p{L}+ #\d+ *$/u.test(value)
    ? measure(value.trimEnd().replaceAll(/\d/g, '0'), VALUE_STYLE) + AROUND_VALUE_PX
    : 0;
}

function RecordCell({
  partitionKey: key,
  ...cell
}: ComponentProps<typeof LogCell> & { readonly partitionKey: string }) {
  return <LogCell {...cell} data-subject={useSubject({ kind: 'record', key, offset: cell.offset })} />;
}

/** Marks the next offset that the consumer will read, if that is in a slot's range. */
function Position({ lane, from, end }: { readonly lane: Lane; readonly from: number; readonly end: number }) {
  const { plainLog } = usePanelStrings();
  const isShown = usePlayground((state) => isTaught(state, 'position'));
  const { position = null, committed = null } = lane.progress[0] ?? {};
  const subject = useSubject({ kind: 'position', key: lane.key });
  const next = position ?? committed;
  return !isShown || next === null || next < from || next >= end ? null : (
    <span className="plain-position" data-subject={subject}>
      <Icon name="triangle" size={12} />
      {position === null ? plainLog.stoppedAt(next) : plainLog.position(next)}
    </span>
  );
}
