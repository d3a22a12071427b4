import { memo } from 'react';
import { useStrings } from '../context/playground-context.tsx';
import { measure } from '../interactions/measure.ts';
import type { FlowLayout } from '../layout/flow-layout.ts';
import { SvgText } from '../components/SvgText.tsx';
import type { FlowColumn } from './use-columns.ts';

export const HEAD_PIXELS = 54;
const BOX_HEIGHT = 44;
const MAX_WIDTH = 132;

/** Draws the sticky column headers. */
export const FlowHeaders = memo(function FlowHeaders({
  columns,
  layout,
}: {
  readonly columns: readonly FlowColumn[];
  readonly layout: FlowLayout;
}) {
  const places = columns.map(({ id }) => layout.columns.get(id) ?? 0);
  const gap = places.length < 2 ? MAX_WIDTH : (places[1] ?? 0) - (places[0] ?? 0);
  const width = Math.min(MAX_WIDTH, gap - 4);
  return (
    <div className="flow-heads" style={{ width: layout.width, height: HEAD_PIXELS }}>
      <svg width={layout.width} height={HEAD_PIXELS} data-picture="heads">
        {columns.map((column, i) => (
          <ColumnHeader key={column.id} column={column} x={places[i] ?? 0} width={width} />
        ))}
      </svg>
    </div>
  );
});

function ColumnHeader({
  column,
  x,
  width,
}: {
  readonly column: FlowColumn;
  readonly x: number;
  readonly width: number;
}) {
  const { stage } = useStrings();
  const { name, kind, isRole, isDown } = column;
  const color = isRole && column.state !== '' ? 'var(--control)' : isDown ? 'var(--out)' : 'var(--ink-2)';
  const size = width < 80 ? 11 : 13;
  const isShort = measure(name, { size, bold: true }) > width - 6;
  // Omit a role that would be truncated. A client with an abbreviated name shows its type instead.
  const role = isRole && measure(column.state, { size: 11 }) > width - 4 ? '' : column.state;
  const what =
    isShort && (kind === 'producer' || kind === 'consumer') && measure(stage[kind], { size: 11 }) <= width - 4
      ? stage[kind]
      : '';
  const state = role === '' ? what : role;
  return (
    <g role="img" aria-label={state === '' ? name : `${name}, ${state}`}>
      {isShort ? <title>{name}</title> : null}
      <rect
        x={x - width / 2 + 0.5}
        y={4.5}
        width={width - 1}
        height={BOX_HEIGHT}
        rx={width < 80 ? 7 : 10}
        fill="var(--card)"
        stroke={isDown ? 'var(--dead)' : 'var(--line)'}
        strokeDasharray={isDown ? '5 4' : undefined}
      />
      <SvgText
        x={x}
        y={state === '' ? 31 : 24}
        text={isShort ? column.shortName : name}
        size={size}
        bold
        anchor="middle"
        maxWidth={width - 6}
        isName
      />
      {state === '' ? null : (
        <SvgText x={x} y={40} text={state} size={11} color={color} anchor="middle" maxWidth={width - 4} />
      )}
    </g>
  );
}
