import { useEffect, useRef } from 'react';
import { committedOffsetIn, contentsOf, isSamePlace, type Finding } from '../../app/code/findings.ts';
import { showLevel } from '../../app/store/levels.ts';
import { isValidOrder, orderIdOf } from '../../projection/application-code.ts';
import type { LaneRecord } from '../../projection/focus/lanes-view.ts';
import type { Lane } from '../../projection/lanes/lane.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { Log, LogCell, RecordKey } from '../stage/shared/Log.tsx';
import { lookOf } from '../stage/partitions/LaneCells.tsx';
import { isrText, leaderText } from '../stage/partitions/lane-text.ts';
import { MissingOrders, OrderBadge } from './OrderMarks.tsx';
import { shortOrder, useDerived, useExercise } from './use-exercise.ts';
import { sceneOf } from './use-findings.ts';

export type ShownLane = Omit<Lane, 'progress'>;

const MAX_SHOWN_RECORDS = 60;
/** Above it are two rows for the last polls, and the records with their offsets. */
const MARKS_ROW = 5;
const NO_RECORDS: readonly LaneRecord[] = [];

interface TopicCardProps {
  readonly lane: ShownLane;
  readonly side: 'input' | 'output';
  readonly findings: readonly Finding[];
}

/** Shows one partition's records. The input's are marked with what happened to their orders anywhere. */
export function TopicCard({ lane, side, findings }: TopicCardProps) {
  const { partitions, simple } = usePanelStrings().stage;
  const { key, topic, highWatermark } = lane;
  const all = usePlayground(({ focus }) => focus?.lanes?.logs.find((log) => log.key === key)?.records ?? NO_RECORDS);
  const records = all.slice(-MAX_SHOWN_RECORDS);
  const columnOf = (offset: number): number => 1 + records.filter((record) => record.offset < offset).length;
  const own = side === 'input' ? findings : findings.filter(({ place }) => isSamePlace(place, { topic }));
  const track = useRef<HTMLDivElement>(null);
  const newest = records.at(-1)?.offset;
  useEffect(() => {
    if (side === 'output' && newest !== undefined) track.current?.scrollTo({ left: track.current.scrollWidth });
  }, [side, newest]);
  return (
    <section className="code-card code-topic" aria-label={partitions.roles[side](key)}>
      <TopicHead lane={lane} title={partitions.roles[side](key)} />
      <div ref={track} className="code-track-scroll" role="group" aria-label={key} tabIndex={0}>
        <Log
          className="code-track"
          data-side={side}
          columns={`repeat(${Math.max(1, records.length)}, minmax(58px, 81px)) minmax(var(--rest), 1fr)`}
          water={{ cellCount: columnOf(highWatermark) - 1, label: `${highWatermark} ${simple.highWatermark}` }}
        >
          {records.map((record, i) => (
            <Record key={record.offset} record={record} column={i + 1} lane={lane} side={side} findings={own} />
          ))}
          {side === 'input' ? <ReaderMarks partitionKey={key} columnOf={columnOf} /> : null}
        </Log>
      </div>
      {side === 'output' ? <MissingOrders findings={own} /> : null}
    </section>
  );
}

function TopicHead({ lane, title }: { readonly lane: ShownLane; readonly title: string }) {
  const { store } = usePage().playground;
  const { partitions } = usePanelStrings().stage;
  const showReplicas = (): void => showLevel(store, { level: 'replicas', chosenPartition: lane.key });
  const whole = { ...lane, progress: [] };
  return (
    <header>
      <h3>{title}</h3>
      <span className={lane.problem === null ? 'code-aside lane-leader' : 'code-aside bad'}>
        {lane.problem === null ? (
          <i>
            <Icon name="crown" size={11} />
          </i>
        ) : null}
        {leaderText(whole, partitions)}
      </span>
      <span className="code-aside code-isr">{isrText(whole, partitions)}</span>
      <button
        type="button"
        className="code-link"
        aria-label={partitions.lane.replicasOf(lane.key)}
        onClick={showReplicas}
      >
        {partitions.views.replicas}
        <Icon name="chevronRight" size={11} />
      </button>
    </header>
  );
}

function Record({
  record,
  column,
  lane,
  side,
  findings,
}: TopicCardProps & { readonly record: LaneRecord; readonly column: number }) {
  const { results } = usePanelStrings().code;
  const session = useExercise();
  const { offset, key, value, control } = record;
  const look = lookOf({ ...record, isMine: false }, offset < lane.highWatermark);
  const isOrder = value !== null && control === null;
  const own =
    isOrder && look === 'committed' ? findings.filter(({ order }) => orderIdOf(order) === orderIdOf(value)) : [];
  // Only one of a repeated order's records may be out of place, but all of them are duplicates.
  const finding = own.find(({ kind }) => kind === 'duplicate') ?? own[0];
  const isPassed = usePlayground(({ view }) => offset < (committedOffsetIn(view, lane.key) ?? 0));
  const count = usePlayground((state) =>
    finding?.kind === 'duplicate'
      ? contentsOf(sceneOf(session, state), finding.place).stored.filter((one) => one === finding.order).length
      : 0,
  );
  const state = look === 'uncommitted' || look === 'open' || look === 'aborted' ? results.states[look] : null;
  const label = isOrder && !isValidOrder(value) ? results.invalid : side === 'input' ? key : null;
  return (
    <LogCell
      index={column - 1}
      offset={offset}
      label={offset < lane.highWatermark ? offset : <span className="sr-only">{offset}</span>}
      look={look}
      data-fault={finding?.isAllowed === false ? '' : undefined}
      title={[value, state].filter(Boolean).join(' · ')}
      below={finding === undefined ? null : <OrderBadge finding={finding} count={count} isPassed={isPassed} />}
    >
      {key !== null && (state ?? label) === key ? <RecordKey name={key} /> : null}
      <span>{control ?? shortOrder(value ?? '')}</span>
      {(state ?? label) === key ? null : <small>{state ?? label}</small>}
    </LogCell>
  );
}

/** Marks the committed offset, and each instance's position and last poll. */
function ReaderMarks({
  partitionKey,
  columnOf,
}: {
  readonly partitionKey: string;
  readonly columnOf: (offset: number) => number;
}) {
  const { code, stage } = usePanelStrings();
  const { committed, readers } = useDerived(({ view }) => {
    const instances = view.applications?.instances ?? [];
    return {
      committed: committedOffsetIn(view, partitionKey),
      readers: instances.map(({ host, execution }) => ({
        name: instances.length > 1 ? `${host}: ` : '',
        position: execution?.positions.find(({ key }) => key === partitionKey)?.offset ?? null,
        polled: (execution?.polled ?? []).filter(({ key }) => key === partitionKey).map(({ offset }) => offset),
      })),
    };
  });
  return (
    <>
      {committed === null ? null : (
        <span className="code-reader" style={{ gridRow: MARKS_ROW, gridColumnStart: columnOf(committed) }}>
          <Icon name="bookmark" size={12} />
          {stage.partitions.lane.committedOffset} <b>{committed}</b>
        </span>
      )}
      {readers.map(({ name, position }, i) =>
        position === null ? null : (
          <span
            key={name}
            className="code-reader position"
            style={{ gridRow: MARKS_ROW + 1 + i, gridColumnStart: columnOf(position) }}
          >
            <Icon name="triangle" size={12} />
            {name + stage.partitions.lane.position} <b>{position}</b>
          </span>
        ),
      )}
      {readers.slice(0, 2).map(({ name, polled: [first, ...later] }, i) =>
        first === undefined ? null : (
          <span
            key={name}
            className="code-polled"
            style={{ gridRow: 2 - i, gridColumn: `${columnOf(first)} / ${columnOf((later.at(-1) ?? first) + 1)}` }}
          >
            {name + (later.length >= 2 && name === '' ? code.results.returnedByLastPoll : code.results.lastPoll)}
          </span>
        ),
      )}
    </>
  );
}
