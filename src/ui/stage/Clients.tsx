import { memo, useMemo } from 'react';
import type { ConsumerView, ProducerView } from '../../projection/machines-view.ts';
import { consumerLagOf } from '../../projection/leading-replica.ts';
import { memoize } from '../../projection/memoize.ts';
import type { PartitionView } from '../../projection/view.ts';
import { showClient } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { useSampled, type Pace } from '../context/use-sampled.ts';
import { Glyph } from '../components/Icon.tsx';
import { measure } from '../interactions/measure.ts';
import type { Rect } from '../layout/geometry.ts';
import { clientPort } from '../layout/routes.ts';
import type { ColumnBox, ColumnLayout } from '../layout/side-column.ts';
import type { StageLayout } from '../layout/stage-types.ts';
import { AddButton } from './AddButton.tsx';
import { machineAppearance, type MachineAppearance } from './appearance.ts';
import { stateLabel } from './broker-chips.ts';
import { Port } from './NetworkLinks.tsx';
import { FrameShape, STATE_COLORS } from './CardFrame.tsx';
import { partitionTexts, rebalances, recentProduceError, shownPositions } from './client-status.ts';
import {
  consumerHead,
  MIN_WIDTH_FOR_NAME,
  MIN_WIDTH_FOR_LONG_NAME,
  lineY,
  nameStyle,
  nameY,
  producerInset,
  ROW,
} from './client-sizes.ts';
import { GroupBox } from './GroupBox.tsx';
import { Pressable } from './Pressable.tsx';
import { SvgText } from './SvgText.tsx';

/** Draws the producers on the left, the consumers on the right and the add buttons. */
export const Clients = memo(function Clients({ layout }: { readonly layout: StageLayout }) {
  // When packets are drawn, numbers must change as their packets arrive.
  const pace = layout.traffic === 'packets' ? 'exact' : 'sampled';
  const producers = useSampled((state) => state.view.producers, pace);
  const consumers = useSampled((state) => state.view.consumers, pace);
  const strings = useStrings();
  const { left, right } = layout;
  // Ports face the brokers. There are none without routes, and a phone draws them with its bus.
  const port = layout.traffic === 'matrix' || layout.form === 'phone' ? null : 'side';
  return (
    <g>
      {left.boxes.map((box) => {
        const producer = producers.find((row) => row.host === box.host);
        return producer === undefined ? null : <ProducerBox key={box.host} producer={producer} box={box} port={port} />;
      })}
      {right.frames?.map((frame) => (
        <GroupBox key={frame.group} frame={frame} />
      ))}
      {right.boxes.map((box) => {
        const consumer = consumers.findIndex((row) => row.host === box.host);
        const row = consumers[consumer];
        return row === undefined ? null : (
          <ConsumerBox
            key={box.host}
            consumer={row}
            pace={pace}
            box={box}
            number={consumer + 1}
            port={port}
            form={layout.form}
          />
        );
      })}
      {left.add === null ? null : (
        <AddButton box={left.add} dialog="addProducer" text={strings.stage.producer} more={left.hiddenCount} />
      )}
      {right.add === null ? null : (
        <AddButton box={right.add} dialog="addConsumer" text={strings.stage.consumer} more={right.hiddenCount} />
      )}
      <MoreButton
        line={left}
        next={producers[left.boxes.length]?.host}
        text={strings.stage.producer}
        color="var(--produce)"
      />
      <MoreButton
        line={right}
        next={consumers[right.boxes.length]?.host}
        text={strings.stage.consumer}
        color="var(--fetch)"
      />
      {layout.admins.map((box) => (
        <AdminBox key={box.host} host={box.host} box={box} />
      ))}
    </g>
  );
});

type PortSide = 'side' | null;

function ClientPort({
  box,
  side,
  color,
}: {
  readonly box: Rect;
  readonly side: 'left' | 'right' | null;
  readonly color: string;
}) {
  if (side === null) return null;
  const { x, y } = clientPort(box, side);
  return <Port x={x} y={y} color={color} />;
}

function useSelect(host: string): {
  readonly isSelected: boolean;
  readonly openMenu: (at: { readonly x: number; readonly y: number }) => void;
} {
  const { playground } = usePage();
  const isSelected = usePlayground(
    (state) => state.uiState.selected?.kind === 'machine' && state.uiState.selected.host === host,
  );
  const openMenu = (at: { readonly x: number; readonly y: number }): void =>
    setUiState(playground.store, {
      menu: { kind: 'machine', host, peer: null, at },
      selected: { kind: 'machine', host },
    });
  return { isSelected, openMenu };
}

interface BoxFrameProps {
  readonly box: Rect;
  readonly isSelected: boolean;
  readonly appearance: MachineAppearance;
}

function BoxFrame({ box, isSelected, appearance }: BoxFrameProps) {
  const isDown = appearance === 'dead';
  return (
    <>
      <rect
        className="hit"
        x={box.x + 0.5}
        y={box.y + 0.5}
        width={box.width - 1}
        height={box.height - 1}
        rx={12}
        fill={isDown ? 'var(--bg-2)' : 'var(--card)'}
        stroke={
          isSelected
            ? 'var(--focus)'
            : isDown
              ? 'var(--dead)'
              : appearance === 'isolated'
                ? 'var(--out)'
                : 'var(--line)'
        }
        strokeWidth={isSelected ? 2 : 1.2}
        strokeDasharray={isDown ? '6 5' : undefined}
      />
      <g transform={`translate(${box.x} ${box.y})`}>
        <FrameShape appearance={appearance} width={box.width} height={box.height} />
      </g>
    </>
  );
}

interface ClientFrameProps extends Omit<BoxFrameProps, 'isSelected'> {
  readonly name: string;
  /** The coloured edge. */
  readonly stripe: 'left' | 'right';
  /** The offset of the name from the left edge. */
  readonly nameX: number;
  readonly maxWidth: number;
}

/** Draws the coloured edge and name shared by producer and consumer boxes. */
const ClientFrame = memo(function ClientFrame({
  box,
  appearance,
  name,
  stripe,
  nameX,
  maxWidth: space,
}: ClientFrameProps) {
  const isDown = appearance === 'dead';
  const isLeft = stripe === 'left';
  const inset = isLeft ? 14 : 12;
  const { size = 12, bold = true } = nameStyle(name, space) ?? {};
  return (
    <>
      <path
        d={`M${isLeft ? box.x + 1.2 : box.x + box.width - 1.2} ${box.y + inset}V${box.y + box.height - inset}`}
        stroke={isDown ? 'var(--dead)' : isLeft ? 'var(--produce)' : 'var(--fetch)'}
        strokeWidth={3}
        strokeLinecap="round"
      />
      <SvgText
        x={box.x + nameX}
        y={nameY(box)}
        text={name}
        isName
        size={size}
        bold={bold}
        maxWidth={space}
        color={isDown ? 'var(--ink-2)' : 'var(--ink)'}
      />
    </>
  );
});

const ProducerBox = memo(function ProducerBox({
  producer,
  box,
  port: side,
}: {
  readonly producer: ProducerView;
  readonly box: ColumnBox;
  readonly port: PortSide;
}) {
  const strings = useStrings();
  const focus = usePlayground(focusKey);
  const partitions = usePlayground((state) => state.view.partitions);
  const { isSelected, openMenu } = useSelect(producer.host);
  const appearance = usePlayground((state) => machineAppearance(producer, state.view.brokers, state.view.links));
  const rows = producerRows(producer, { focus, partitions, strings });
  // An unhealthy producer shows its state instead of its request count.
  const word = stateLabel(strings, appearance, producer.process);
  if (word !== '') rows[rows.length - 2] = { name: word, value: '', color: STATE_COLORS[appearance] };
  const rejection = usePlayground((state) => recentProduceError(state.view, producer.name));
  const failed = producer.failedCount === 0 ? '' : `${strings.stage.failed} ${producer.failedCount}`;
  const fault =
    rejection === null ? failed : failed === '' ? strings.stage.refused : `${strings.stage.refused}, ${failed}`;
  const { compression } = producer;
  const percent =
    compression === null || compression.recordBytes === 0
      ? ''
      : `${Math.round((100 * compression.compressedBytes) / compression.recordBytes)}%`;
  const size = percent === '' ? '' : strings.stage.size(percent);
  const besideName = fitting([size, percent], box.width - 30 - measure(producer.name, { size: 12, bold: true }));
  // If the size does not fit beside the name, it replaces acks.
  const belowName =
    besideName === '' && word === '' && rejection === null ? fitting([size, percent], box.width - 16) : '';
  const acks = `acks=${acksText(producer)}`;
  const inset = producerInset(box);
  const lastY = box.y + 41 + rows.length * ROW - 5;
  return (
    <g>
      <Pressable
        press={openMenu}
        data-host={producer.host}
        label={accessibleName(`${strings.stage.producer} ${producer.name}`, [fault, compression?.codec ?? '', size])}
        hasMenu
        hit={<BoxFrame box={box} isSelected={isSelected} appearance={appearance} />}
      >
        <ClientFrame
          box={box}
          appearance={appearance}
          name={producer.name}
          stripe="left"
          nameX={inset}
          maxWidth={box.width - inset - 4}
        />
        {besideName === '' ? null : (
          <SvgText
            x={box.x + box.width - 11}
            y={nameY(box)}
            text={besideName}
            size={11}
            color="var(--produce)"
            anchor="end"
          />
        )}
        {rejection === null ? null : (
          <rect
            x={box.x + 0.5}
            y={box.y + 0.5}
            width={box.width - 1}
            height={box.height - 1}
            rx={12}
            fill="transparent"
            stroke="var(--out)"
            strokeWidth={1.5}
          >
            <title>{rejection}</title>
          </rect>
        )}
        {box.form !== 'line' ? (
          <FactRows rows={rows} box={box} top={41} inset={14} />
        ) : belowName !== '' ? (
          <SvgText x={box.x + inset} y={lineY(box)} text={belowName} size={11} color="var(--produce)" />
        ) : (
          <SvgText
            x={box.x + inset}
            y={lineY(box)}
            text={
              word !== ''
                ? word
                : rejection === null
                  ? acks
                  : fitting([`${acks}, ${strings.stage.refused}`], box.width - 18) || strings.stage.refused
            }
            maxWidth={box.width - 18}
            size={11}
            color={word === '' && rejection !== null ? 'var(--out)' : 'var(--ink-2)'}
          />
        )}
        {box.form === 'line' ? null : fault === '' ? (
          <WaitingMeter count={producer.waitingRecordCount} x={box.x + 14} y={lastY} width={box.width - 25} />
        ) : (
          <SvgText
            x={box.x + 14}
            y={lastY + 6}
            text={fault}
            size={11}
            bold
            color="var(--out)"
            maxWidth={box.width - 20}
          />
        )}
      </Pressable>
      <ClientPort box={box} side={side === 'side' ? 'right' : side} color="var(--produce)" />
    </g>
  );
});

function accessibleName(name: string, facts: readonly string[]): string {
  const details = facts.filter((fact) => fact !== '').join(', ');
  return details === '' ? name : `${name}: ${details}`;
}

/** Returns the first text that fits, or an empty string. */
function fitting(texts: readonly string[], space: number): string {
  return texts.find((text) => measure(text, { size: 11 }) <= space) ?? '';
}

interface FactRow {
  readonly name: string;
  /** Used if the name does not fit. */
  readonly short?: string;
  readonly value: string;
  readonly color: string;
}

function acksText(producer: ProducerView): string {
  return producer.acks === -1 ? 'all' : String(producer.acks);
}

function producerRows(
  producer: ProducerView,
  input: {
    readonly focus: string | null;
    readonly partitions: readonly PartitionView[];
    readonly strings: ReturnType<typeof useStrings>;
  },
): FactRow[] {
  const { stage } = input.strings;
  const rows: FactRow[] = [{ name: stage.acks, value: acksText(producer), color: 'var(--ink-2)' }];
  const shown = producer.leaders.find((row) => row.key === input.focus) ?? producer.leaders[0];
  if (shown !== undefined) {
    const metadata = input.partitions.find((row) => row.key === shown.key);
    const fresh = metadata?.leader === shown.leader;
    rows.push({
      name: stage.leaderOf(shown.key),
      short: stage.legend.leader,
      value: shown.leader < 0 ? '?' : String(shown.leader),
      color: fresh ? 'var(--leader)' : 'var(--stale)',
    });
  }
  if (producer.lastError !== null) rows.push({ name: producer.lastError, value: '', color: 'var(--out)' });
  else rows.push({ name: stage.inFlight, value: String(producer.inFlightCount), color: 'var(--ink-2)' });
  rows.push({ name: stage.waiting, value: String(producer.waitingRecordCount), color: 'var(--ink-2)' });
  return rows;
}

function FactRows({
  rows,
  box,
  top,
  inset,
}: {
  readonly rows: readonly FactRow[];
  readonly box: Rect;
  readonly top: number;
  readonly inset: number;
}) {
  return (
    <g>
      {rows.map((row, i) => {
        const space = box.width - inset - 16 - measure(row.value, { size: 11 });
        return (
          <g key={i}>
            <SvgText
              x={box.x + inset}
              y={box.y + top + i * ROW}
              text={measure(row.name, { size: 11 }) > space ? (row.short ?? row.name) : row.name}
              size={11}
              color={row.value === '' ? row.color : 'var(--ink-3)'}
              isName
              maxWidth={space}
            />
            <SvgText
              x={box.x + box.width - 11}
              y={box.y + top + i * ROW}
              text={row.value}
              size={11}
              color={row.color}
              anchor="end"
            />
          </g>
        );
      })}
    </g>
  );
}

const METER_CELLS = 6;

/** Draws one cell per waiting record, with the last cell representing any excess. */
function WaitingMeter({
  count,
  x,
  y,
  width,
}: {
  readonly count: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}) {
  const cells = Math.min(METER_CELLS, count);
  const cell = width / METER_CELLS;
  return (
    <g>
      {Array.from({ length: METER_CELLS }, (_, i) => (
        <rect
          key={i}
          x={x + i * cell}
          y={y}
          width={cell - 3}
          height={8}
          rx={2}
          fill={i < cells ? 'var(--produce)' : 'none'}
          stroke="var(--produce)"
          strokeOpacity={i < cells ? 1 : 0.5}
        />
      ))}
    </g>
  );
}

interface ConsumerBoxProps {
  readonly pace: Pace;
  readonly consumer: ConsumerView;
  readonly box: ColumnBox;
  /** The short name, as on the consumer's marker on a tank. */
  readonly number: number;
  readonly port: PortSide;
  readonly form: StageLayout['form'];
}

/** Memoised, so the list is unchanged while only the positions change. */
const assignmentOf = memoize((_box: ColumnBox, positions: ConsumerView['positions']) =>
  positions.map(({ key }) => ({ key })),
);

function positionRow({ positions }: ConsumerView, key: string): FactRow {
  return { name: key, value: String(positions.find((row) => row.key === key)?.position ?? '–'), color: 'var(--fetch)' };
}

const ConsumerBox = memo(function ConsumerBox({ consumer, box, number, pace, port: side, form }: ConsumerBoxProps) {
  const strings = useStrings();
  const focus = usePlayground(focusKey);
  const { isSelected, openMenu } = useSelect(consumer.host);
  const appearance = usePlayground((state) => machineAppearance(consumer, state.view.brokers, state.view.links));
  const unread = useSampled(
    ({ view }) => consumerLagOf(view, view.consumers.find(({ host }) => host === consumer.host) ?? consumer),
    pace,
  );
  const assignment = assignmentOf(box, consumer.positions);
  const shown = useMemo(() => shownPositions(assignment, focus), [assignment, focus]);
  const partitions = useMemo(() => partitionTexts(assignment), [assignment]);
  const rows = shown.map(({ key }) => positionRow(consumer, key));
  const word = stateLabel(strings, appearance, consumer.process);
  const differ = usePlayground(({ view }) => view.consumers.some(({ isolation }) => isolation !== consumer.isolation));
  const isNarrow = box.form === 'line' && box.width < (differ ? MIN_WIDTH_FOR_LONG_NAME : MIN_WIDTH_FOR_NAME);
  const { idle, joining } = isNarrow ? strings.stage.memberShort : strings.stage;
  const head = consumerHead({ name: consumer.name, number, width: box.width, isNarrow });
  const isNameless = head.name === '';
  const nothing =
    consumer.member === null ? strings.stage.noPosition : consumer.member.state === 'STABLE' ? idle : joining;
  // The assignment goes beside the short name or the lag. Two digits are reserved for the lag, so that the layout stays
  // stable.
  const taken = isNameless
    ? head.shortEnd - 4
    : measure(`${strings.stage.unread} ${Math.max(10, unread)}`, { size: 11 });
  // A phone has no group frame to show the state, and a narrow box has no distinguishing name.
  const isRebalancing =
    usePlayground(({ view }) => form === 'phone' && rebalances(view, consumer.group)) && word === '' && rows.length > 0;
  const hasSpace = isNameless || !(isRebalancing || (isNarrow && differ));
  const assigned = box.form === 'line' && word === '' && hasSpace ? fitting(partitions, box.width - 24 - taken) : '';
  // If only one item fits, a group member shows its assignment.
  const share =
    isNarrow && !isNameless && assigned === '' && consumer.member !== null ? fitting(partitions, box.width - 14) : '';
  const reads = strings.stage.reads[consumer.isolation];
  const reading = isNarrow && differ && reads !== head.name ? reads : share || `${strings.stage.unread} ${unread}`;
  const rebalancing = isNarrow ? strings.stage.memberShort.rebalancing : strings.stage.groupStates.rebalancing;
  const line = isRebalancing ? rebalancing : rows.length === 0 && consumer.member !== null ? nothing : reading;
  const inset = isNarrow ? 8 : 12;
  if (rows.length === 0) rows.push({ name: nothing, value: '', color: 'var(--ink-3)' });
  rows.push(
    word === ''
      ? { name: strings.stage.unread, value: String(unread), color: unread > 0 ? 'var(--dirty)' : 'var(--ink-2)' }
      : { name: word, value: '', color: STATE_COLORS[appearance] },
  );
  return (
    <g>
      <Pressable
        press={openMenu}
        data-host={consumer.host}
        label={accessibleName(
          `${strings.stage.consumer} ${consumer.name}`,
          partitions.slice(0, 1).map(strings.stage.assigned),
        )}
        hasMenu
        hit={<BoxFrame box={box} isSelected={isSelected} appearance={appearance} />}
      >
        <ClientFrame
          box={box}
          appearance={appearance}
          name={head.name}
          stripe="right"
          nameX={inset}
          maxWidth={head.nameWidth}
        />
        {head.dropX === null ? null : (
          <Glyph name="drop" x={box.x + head.dropX} y={nameY(box) - 9} size={10} color="var(--fetch)" />
        )}
        <SvgText
          x={box.x + head.shortEnd}
          y={nameY(box)}
          text={head.short}
          size={11}
          bold
          color="var(--fetch)"
          anchor="end"
        />
        {assigned === '' ? null : (
          <SvgText
            x={box.x + box.width - 8}
            y={isNameless ? nameY(box) : lineY(box)}
            text={assigned}
            size={11}
            color="var(--fetch)"
            anchor="end"
          />
        )}
        {box.form === 'line' ? (
          <SvgText
            x={box.x + inset}
            y={lineY(box)}
            text={word === '' ? line : word}
            maxWidth={box.width - inset - 4}
            size={11}
            color={isRebalancing ? 'var(--control)' : 'var(--ink-2)'}
          />
        ) : (
          <FactRows rows={rows} box={box} top={41} inset={12} />
        )}
      </Pressable>
      <ClientPort box={box} side={side === 'side' ? 'left' : side} color="var(--fetch)" />
    </g>
  );
});

function AdminBox({ host, box }: { readonly host: string; readonly box: Rect }) {
  const strings = useStrings();
  const { isSelected, openMenu } = useSelect(host);
  const hasSign = measure(strings.stage.admin, { size: 12 }) <= box.width - 40;
  const inset = hasSign ? 32 : 11;
  return (
    <Pressable
      press={openMenu}
      label={strings.stage.admin}
      hit={<BoxFrame box={box} isSelected={isSelected} appearance="live" />}
    >
      {hasSign ? <Glyph name="gear" x={box.x + 11} y={box.y + 13} size={14} color="var(--ink-2)" /> : null}
      <SvgText
        x={box.x + inset}
        y={box.y + 25}
        text={strings.stage.admin}
        size={12}
        color="var(--ink-2)"
        maxWidth={box.width - inset - 8}
      />
    </Pressable>
  );
}

interface MoreButtonProps {
  readonly line: ColumnLayout;
  /** The first hidden client. */
  readonly next: string | undefined;
  readonly text: string;
  readonly color: string;
}

/** Shows the number of clients hidden on a phone and opens the Clients panel. */
const MoreButton = memo(function MoreButton({ line: { more: box, hiddenCount }, next, text, color }: MoreButtonProps) {
  const { playground } = usePage();
  const strings = useStrings();
  if (box === undefined || next === undefined) return null;
  const more = strings.stage.more(hiddenCount);
  return (
    <Pressable
      press={() => showClient(playground.store, next)}
      label={`${text} ${more}`}
      hit={<BoxFrame box={box} isSelected={false} appearance="live" />}
    >
      <SvgText
        x={box.x + box.width / 2}
        y={box.y + box.height / 2 + 4}
        text={more}
        size={11}
        bold
        color={color}
        anchor="middle"
        maxWidth={box.width - 8}
      />
    </Pressable>
  );
});
