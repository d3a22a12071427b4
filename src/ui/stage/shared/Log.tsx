import type { ComponentProps, ReactNode } from 'react';
import '../../theme/log.css';
import { KeyShape } from './KeyShape.tsx';

interface LogProps extends ComponentProps<'div'> {
  /** The grid's columns: one for each cell, and then the free space. */
  readonly columns: string;
  /** The number of cells below the high watermark, with its label. Without it, the log has no water. */
  readonly water?: { readonly cellCount: number; readonly label: ReactNode };
  /** The name by which links find the row of cells. */
  readonly anchor?: string;
}

/**
 * Draws a partition's log from left to right, as a grid. Rows 1 and 2 are for what a stage puts above the offsets, and
 * rows from 5 on for what it puts below the cells.
 */
export function Log({ columns, water, anchor, className = '', style, children, ...grid }: LogProps) {
  return (
    <div
      className={`log ${water === undefined ? 'without-water' : ''} ${className}`}
      style={{ ...style, gridTemplateColumns: columns }}
      {...grid}
    >
      <i className="log-well" data-anchor={anchor} />
      {water === undefined || water.cellCount === 0 ? null : (
        <i className="log-water" style={{ gridColumnEnd: water.cellCount + 1 }} />
      )}
      {children}
      {water === undefined ? null : (
        <span className="log-watermark" style={{ gridColumnStart: water.cellCount + 1 }}>
          <svg width={6} height={58} aria-hidden="true">
            <path d="M3 0V14q-3 5.5 0 11t0 11t0 11t0 11" />
          </svg>
          {water.label}
        </span>
      )}
    </div>
  );
}

interface LogCellProps extends ComponentProps<'div'> {
  /** Its place in the log, from 0. */
  readonly index: number;
  /** Its first offset. */
  readonly offset: number;
  /** What is written in the row of offsets. */
  readonly label?: ReactNode;
  /** Its state, which chooses the colours in `log.css`. */
  readonly look: string;
  /** What is wrong with it, which is written on its corner. */
  readonly badge?: ReactNode;
  readonly below?: ReactNode;
}

/** Draws one record of a log, or a range of offsets. */
export function LogCell({ index, offset, label, look, badge = null, below, children, ...cell }: LogCellProps) {
  return (
    <div className="log-slot" style={{ gridColumn: index + 1 }} data-offset={offset}>
      <span className="log-offset">{label}</span>
      <div className="log-cell" data-look={look} {...cell}>
        {children}
      </div>
      {badge === null ? null : <span className="log-badge">{badge}</span>}
      {below}
    </div>
  );
}

/** Writes a record's key with its shape. */
export function RecordKey({ name, children = name }: { readonly name: string; readonly children?: ReactNode }) {
  return (
    <small className="log-key">
      <svg width={10} height={10} viewBox="0 0 12 12" aria-hidden="true">
        <KeyShape name={name} />
      </svg>
      {children}
    </small>
  );
}
