import { Popover } from '@base-ui/react/popover';
import { memo, useState, type KeyboardEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { byteRateText, figureText, percentText } from '../../../projection/load/figure-text.ts';
import { busiestGauge, type GaugeId } from '../../../projection/load/finding.ts';
import { BROKER_RESOURCES, type BrokerResource } from '../../../projection/load-view.ts';
import { isAbout } from '../../../projection/story/narration/report-subject.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { bottomOf, clamp, rightOf } from '../../layout/geometry.ts';
import { GAUGE_HEIGHT, type GridColumn, type GridFrame } from './grid-frame.ts';
import { useSession } from './use-session.ts';
import { useSubject } from '../shared/use-subject.ts';
import { SessionRing } from '../simple/ControllerStrip.tsx';
import { GaugeBar } from '../load/GaugeBar.tsx';
import { GaugeDetails } from '../load/GaugeDetails.tsx';
import { isBottleneck } from '../load/shown-bottleneck.ts';

interface GaugesProps {
  readonly frame: GridFrame;
  readonly columns: readonly GridColumn[];
}

const PADDING = 4;
const STEPS: Readonly<Record<string, readonly [column: number, row: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Draws how busy each broker is, at the foot of its column. The gauges are one Tab stop, with arrow keys inside. */
export const Gauges = memo(function Gauges({ frame, columns }: GaugesProps) {
  const strings = usePanelStrings().load;
  const hasAll = frame.load?.gauges === 'all';
  const measured = usePlayground(useShallow(({ view }) => view.load?.brokers.map(({ host }) => host) ?? []));
  const serving = usePlayground(
    useShallow(({ view }) => view.brokers.filter(({ process }) => process === 'running').map(({ host }) => host)),
  );
  const shown = columns.filter(({ host }) => measured.includes(host) && serving.includes(host));
  const [cursor, setCursor] = useState({ column: 0, row: 0 });
  const stop = { column: clamp(cursor.column, 0, shown.length - 1), row: hasAll ? cursor.row : 0 };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const step = STEPS[event.key];
    // A popup's keys also arrive here, although it is drawn elsewhere.
    if (step === undefined || !(event.target instanceof Node) || !event.currentTarget.contains(event.target)) return;
    event.preventDefault();
    event.stopPropagation();
    event.currentTarget
      .querySelector<HTMLElement>(`[data-place="${stop.column + step[0]} ${stop.row + step[1]}"]`)
      ?.focus();
  };
  const { grid, rowsBottom } = frame;
  return (
    <div
      role="toolbar"
      className={hasAll ? 'gauges' : 'gauges busiest'}
      style={{ left: grid.x, top: rowsBottom, width: grid.width, height: bottomOf(grid) - rowsBottom }}
      aria-label={strings.gauges}
      onKeyDown={onKeyDown}
    >
      {hasAll
        ? BROKER_RESOURCES.map((resource, row) => (
            <GaugeRow key={resource} {...{ resource, row, frame, columns: shown }} />
          ))
        : null}
      {shown.flatMap((column, i) =>
        (hasAll ? BROKER_RESOURCES : [null]).map((resource, row) => (
          <Gauge
            key={`${column.host} ${resource}`}
            {...{ frame, column, resource, row }}
            place={`${i} ${row}`}
            isStop={stop.column === i && stop.row === row}
            onFocus={() => setCursor({ column: i, row })}
          />
        )),
      )}
      {columns.map((column) => (
        <Absence key={column.host} frame={frame} column={column} isMeasured={shown.includes(column)} />
      ))}
    </div>
  );
});

/** Names a row of gauges, explains its colours, and outlines the bottleneck. Tied neighbours share one outline. */
function GaugeRow({
  resource,
  row,
  frame,
  columns,
}: GaugesProps & { readonly resource: BrokerResource; readonly row: number }) {
  const strings = usePanelStrings().load;
  const capacity = usePlayground(({ view }) => view.run.hardware?.networkBytesPerSecond);
  const hasMove = usePlayground(({ view }) => view.load?.links.some(({ kind }) => kind === 'move') === true);
  const full = usePlayground(
    useShallow((state) =>
      columns.filter(({ host }) => {
        const use = state.view.load?.brokers.find((broker) => broker.host === host)?.gauges[resource].use ?? 0;
        return isBottleneck(state, host, resource, use);
      }),
    ),
  );
  const top = PADDING + row * GAUGE_HEIGHT;
  const starts = full.filter(({ index }, i) => full[i - 1]?.index !== index - 1);
  const ends = full.filter(({ index }, i) => full[i + 1]?.index !== index + 1);
  const { followers, consumers, move, writing, reading } = strings.legend;
  const isRoomy = rightOf(frame.grid) - frame.statusX >= 150;
  const keys = resource === 'disk' ? [writing, reading] : [followers, consumers, ...(hasMove ? [move] : [])];
  return (
    <>
      <p className={full.length === 0 ? 'gauge-name' : 'gauge-name bad'} style={{ top }} aria-hidden="true">
        {strings.resources[resource]}
      </p>
      {starts.map(({ host, x }, i) => (
        <i
          key={host}
          className="bottleneck-outline"
          style={{ left: x - frame.grid.x + 2, top, width: (ends[i]?.x ?? x) - x + frame.columnWidth - 4 }}
        />
      ))}
      <p
        className={isRoomy && keys.length < 3 ? 'gauge-note' : 'gauge-note small'}
        style={{ top, left: frame.statusX - frame.grid.x + 3 }}
        aria-hidden="true"
      >
        {resource === 'requestThreads'
          ? strings.timeBusy
          : resource !== 'disk' && capacity === undefined
            ? strings.noLimit
            : resource === 'networkIn'
              ? strings.eachWay(byteRateText(capacity ?? 0))
              : keys.map((key, shade) => (
                  <span key={key}>
                    <i className={`shade-${shade}`} />
                    {key}
                  </span>
                ))}
      </p>
    </>
  );
}

interface GaugeProps {
  readonly frame: GridFrame;
  readonly column: GridColumn;
  /** With null, it shows the gauge that a lesson is about, the broker's bottleneck, or else its busiest gauge. */
  readonly resource: BrokerResource | null;
  readonly row: number;
  readonly place: string;
  readonly isStop: boolean;
  readonly onFocus: () => void;
}

function Gauge({ frame, column, resource: wanted, row, place, isStop, onFocus }: GaugeProps) {
  const { load: strings, stage } = usePanelStrings();
  const { host, brokerId, x, width } = column;
  const broker = usePlayground(({ view }) => view.load?.brokers.find((one) => one.host === host));
  const capacity = usePlayground(({ view }) => view.run.hardware?.networkBytesPerSecond);
  const limit = usePlayground((state) =>
    BROKER_RESOURCES.find((one) => isBottleneck(state, host, one, broker?.gauges[one].use ?? 0)),
  );
  const discussed = usePlayground(({ uiState: { subjects } }) =>
    BROKER_RESOURCES.find((name) => subjects !== null && isAbout({ about: [{ kind: 'gauge', host, name }] }, subjects)),
  );
  const resource =
    wanted ?? discussed ?? limit ?? busiestGauge(broker === undefined ? [] : [broker])?.resource ?? 'networkOut';
  const subject = useSubject({ kind: 'gauge', host, name: resource });
  const [isOpen, setOpen] = useState(false);
  if (broker === undefined) return null;
  const { use, parts } = broker.gauges[resource];
  const bytesPerSecond = resource.startsWith('network') && capacity !== undefined ? use * capacity : null;
  const value = bytesPerSecond === null ? percentText(use) : byteRateText(bytesPerSecond);
  const name = `${stage.broker(brokerId)}, ${strings.resources[resource]}`;
  const id: GaugeId = { host, resource };
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger
        className={limit === resource ? 'gauge bad' : 'gauge'}
        style={{ left: x - frame.grid.x + 2, top: PADDING + row * GAUGE_HEIGHT, width: width - 4 }}
        tabIndex={isStop ? 0 : -1}
        aria-label={`${name}, ${value}${limit === resource ? `, ${strings.bottleneck}` : ''}`}
        data-gauge={`${host} ${resource}`}
        data-place={place}
        data-subject={subject}
        onFocus={onFocus}
      >
        {wanted === null ? (
          <span className="gauge-label">{(width < 130 ? strings.shortResources : strings.resources)[resource]}</span>
        ) : null}
        {wanted !== null && frame.cells === 'icons' ? null : (
          <span className="gauge-value">
            {wanted === null
              ? percentText(use)
              : width < 130 && bytesPerSecond !== null
                ? figureText(bytesPerSecond / 1000)
                : value}
          </span>
        )}
        <GaugeBar parts={parts} />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner className="popup-layer" side="top" sideOffset={6} collisionPadding={8}>
          <Popover.Popup className="menu load-details" aria-label={name}>
            <GaugeDetails gauge={id} listsAll={wanted === null} onAct={() => setOpen(false)} />
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** Shows the session of a broker that has no gauges, because the strip that would show it is folded away. */
function Absence({
  frame,
  column,
  isMeasured,
}: {
  readonly frame: GridFrame;
  readonly column: GridColumn;
  readonly isMeasured: boolean;
}) {
  const strings = usePanelStrings().load;
  const { status, session, secondsLeft, text } = useSession(column);
  if (isMeasured) return null;
  const isNarrow = column.width < 80;
  return (
    <p
      className={`column-session ${status}`}
      style={{ left: column.x - frame.grid.x, width: column.width }}
      title={text}
      data-session={column.host}
    >
      {status === 'healthy' ? null : <SessionRing session={session} />}
      <span className={isNarrow ? 'sr-only' : undefined} role={secondsLeft === null ? undefined : 'timer'}>
        {status === 'healthy' ? strings.notMeasured : text}
      </span>
    </p>
  );
}
