import { memo } from 'react';
import type { FlowMessage } from '../../projection/flow/flow-view.ts';
import type { MessageKind } from '../../projection/view.ts';
import { Glyph } from '../components/Icon.tsx';
import type { PlacedLine } from '../layout/flow-layout.ts';

export const KIND_COLORS: Readonly<Record<MessageKind, string>> = {
  produce: 'var(--produce)',
  fetch: 'var(--fetch)',
  data: 'var(--fetch)',
  control: 'var(--control)',
  zk: 'var(--control)',
};

function colorOf({ deliveryStatus, kind }: FlowMessage): string {
  return deliveryStatus === 'lost' || deliveryStatus === 'held' ? 'var(--out)' : KIND_COLORS[kind];
}

interface LinesProps {
  readonly lines: readonly PlacedLine[];
  readonly selected: number | null;
  readonly cursor: number | null;
  readonly onPress: (id: number) => void;
}

/** Draws each message as a line from send to arrival. The part after the current time is dotted. */
export const FlowLines = memo(function FlowLines({ lines, selected, cursor, onPress }: LinesProps) {
  const ahead = lines.filter(({ message }) => message.deliveryStatus === 'underWay');
  return (
    <g aria-hidden="true">
      <g clipPath="url(#flow-ahead)">
        {ahead.map((line) => (
          <path
            key={line.message.id}
            d={pathOf(line)}
            stroke={colorOf(line.message)}
            strokeWidth={1.4}
            strokeDasharray="2 4"
            fill="none"
          />
        ))}
      </g>
      <g clipPath="url(#flow-passed)">
        {lines.map((line) => (
          <FlowLine
            key={line.message.id}
            line={line}
            isSelected={line.message.id === selected}
            isCursor={line.message.id === cursor}
            onPress={onPress}
          />
        ))}
      </g>
      {lines.map((line) => (
        <FlowLabel key={line.message.id} line={line} isSelected={line.message.id === selected} onPress={onPress} />
      ))}
    </g>
  );
});

function pathOf({ from, to }: PlacedLine): string {
  return `M${from.x} ${from.y.toFixed(1)}L${to.x} ${to.y.toFixed(1)}`;
}

interface LineProps {
  readonly line: PlacedLine;
  readonly isSelected: boolean;
  readonly isCursor?: boolean;
  readonly onPress: (id: number) => void;
}

const FlowLine = memo(function FlowLine({ line, isSelected, isCursor = false, onPress }: LineProps) {
  const { message, from, to } = line;
  const color = colorOf(message);
  const isGone = message.deliveryStatus === 'lost' || message.deliveryStatus === 'held';
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const isBold = isSelected || message.summary.type === 'records' || message.summary.type === 'produce';
  return (
    <g className="flow-line" data-message={message.id} onClick={() => onPress(message.id)}>
      <path d={pathOf(line)} className="flow-hit" />
      {isSelected ? (
        <path d={pathOf(line)} stroke={color} strokeWidth={9} strokeLinecap="round" opacity={0.24} />
      ) : null}
      {isCursor ? (
        <path d={pathOf(line)} stroke="var(--focus)" strokeWidth={6} strokeLinecap="round" opacity={0.5} />
      ) : null}
      <path
        d={pathOf(line)}
        stroke={color}
        strokeWidth={isSelected ? 2.6 : isBold ? 1.8 : 1.3}
        strokeDasharray={isGone ? '5 3' : undefined}
      />
      <circle cx={from.x} cy={from.y} r={3.2} fill="var(--bg)" stroke={color} strokeWidth={1.5} />
      {message.deliveryStatus === 'taken' ? (
        <path d="M-2 0l-8 -4v8z" fill={color} transform={`translate(${to.x} ${to.y}) rotate(${degrees})`} />
      ) : null}
      {isGone ? (
        <g>
          <circle cx={to.x} cy={to.y} r={7} fill="var(--bg)" stroke={color} strokeWidth={1.4} />
          <Glyph name="cross" x={to.x - 5} y={to.y - 5} size={10} color={color} weight={2.4} />
        </g>
      ) : null}
    </g>
  );
}, isSame);

/** Draws a label on a solid background, because lines would show through a text outline. */
const FlowLabel = memo(function FlowLabel({ line, isSelected, onPress }: LineProps) {
  const { message, label } = line;
  if (label === null) return null;
  const { halfWidth, halfHeight } = label.box;
  return (
    <g
      transform={`translate(${label.at.x.toFixed(1)} ${label.at.y.toFixed(1)}) rotate(${label.degrees.toFixed(2)})`}
      onClick={() => onPress(message.id)}
    >
      <rect
        className="flow-plate"
        x={-halfWidth}
        y={-halfHeight - 4}
        width={2 * halfWidth}
        height={2 * halfHeight}
        rx={4}
      />
      <text
        className={isSelected ? 'flow-name selected' : 'flow-name'}
        textAnchor="middle"
        style={{ fill: colorOf(message) }}
      >
        {label.text}
      </text>
    </g>
  );
}, isSame);

/** Compares lines by value, because each layout creates new objects for mostly unchanged positions. */
function isSame(a: LineProps, b: LineProps): boolean {
  const [one, other] = [a.line, b.line];
  return (
    one.message === other.message &&
    one.from.x === other.from.x &&
    one.from.y === other.from.y &&
    one.to.x === other.to.x &&
    one.to.y === other.to.y &&
    one.label?.text === other.label?.text &&
    one.label?.at.x === other.label?.at.x &&
    one.label?.at.y === other.label?.at.y &&
    a.isSelected === b.isSelected &&
    a.isCursor === b.isCursor
  );
}
