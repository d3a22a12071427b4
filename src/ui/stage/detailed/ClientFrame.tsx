import { memo } from 'react';
import type { Rect } from '../../layout/geometry.ts';
import { clientPort } from '../../layout/routes.ts';
import { Port } from './NetworkLinks.tsx';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { setUiState } from '../../../app/store/playground-store.ts';
import type { MachineAppearance } from '../shared/appearance.ts';
import { FrameShape } from './CardFrame.tsx';
import { nameStyle, nameY, ROW } from '../shared/client-sizes.ts';
import { SvgText } from '../shared/SvgText.tsx';
import { measure } from '../../interactions/measure.ts';

export type PortSide = 'side' | null;

export function ClientPort({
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

export function useSelect(host: string): {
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

export interface BoxFrameProps {
  readonly box: Rect;
  readonly isSelected: boolean;
  readonly appearance: MachineAppearance;
}

export function BoxFrame({ box, isSelected, appearance }: BoxFrameProps) {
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

export interface ClientFrameProps extends Omit<BoxFrameProps, 'isSelected'> {
  readonly name: string;
  /** The coloured edge. */
  readonly stripe: 'left' | 'right';
  /** The offset of the name from the left edge. */
  readonly nameX: number;
  readonly maxWidth: number;
}

/** Draws the coloured edge and name shared by producer and consumer boxes. */
export const ClientFrame = memo(function ClientFrame({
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

export function accessibleName(name: string, facts: readonly string[]): string {
  const details = facts.filter((fact) => fact !== '').join(', ');
  return details === '' ? name : `${name}: ${details}`;
}

/** Returns the first text that fits, or an empty string. */
export function fitting(texts: readonly string[], space: number): string {
  return texts.find((text) => measure(text, { size: 11 }) <= space) ?? '';
}

export interface FactRow {
  readonly name: string;
  /** Used if the name does not fit. */
  readonly short?: string;
  readonly value: string;
  readonly color: string;
}

export function FactRows({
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
