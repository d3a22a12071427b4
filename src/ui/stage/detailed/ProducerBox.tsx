import { memo } from 'react';
import type { ProducerView } from '../../../projection/machines-view.ts';
import type { ColumnBox } from '../../layout/side-column.ts';
import {
  type PortSide,
  useSelect,
  fitting,
  accessibleName,
  BoxFrame,
  ClientFrame,
  FactRows,
  ClientPort,
  type FactRow,
} from './ClientFrame.tsx';
import { useStrings, usePlayground } from '../../context/playground-context.tsx';
import { focusKey } from '../../../app/store/selectors.ts';
import { machineAppearance } from '../shared/appearance.ts';
import { stateLabel } from '../shared/broker-chips.ts';
import { STATE_COLORS } from './CardFrame.tsx';
import { recentProduceError } from '../shared/client-status.ts';
import { measure } from '../../interactions/measure.ts';
import { producerInset, ROW, nameY, lineY } from '../shared/client-sizes.ts';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';
import type { PartitionView } from '../../../projection/view.ts';

export const ProducerBox = memo(function ProducerBox({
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
