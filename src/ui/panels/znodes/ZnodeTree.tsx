import { memo, useEffect, useMemo, useRef, useState, type KeyboardEvent } from 'react';
import { truncationsOf, briefText } from '../../../projection/znodes/znode-text.ts';
import {
  parentPath,
  rowAt,
  treeLines,
  type TreeLine,
  type ZnodesView,
} from '../../../projection/znodes/znodes-state.ts';
import type { ZnodeRow } from '../../../projection/znodes/znodes-view.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle } from '../../context/palette-handles.ts';
import { Icon } from '../../components/Icon.tsx';
import { measure } from '../../interactions/measure.ts';
import { useMedia } from '../../interactions/use-media.ts';
import { useSize } from '../../interactions/use-size.ts';
import { revealRow, useVirtual } from '../../interactions/use-virtual.ts';

interface ZnodeTreeProps {
  readonly znodes: ZnodesView;
  readonly chosen: string;
  readonly onChoose: (path: string) => void;
}

const ROW = 24;
/** Rows are taller for touch. */
const PHONE_ROW = 44;
const OPEN_AT_FIRST: ReadonlySet<string> = new Set(['/brokers', '/brokers/ids', '/brokers/topics']);

/**
 * Shows the znode tree. Only visible rows are rendered, and they are recomputed only when znodes are added or removed.
 */
export function ZnodeTree({ znodes, chosen, onChoose }: ZnodeTreeProps) {
  const strings = usePanelStrings();
  const box = useRef<HTMLDivElement>(null);
  const rowHeight = useMedia('(max-width: 899px)') ? PHONE_ROW : ROW;
  const [open, setOpen] = useState(() => withAncestors(OPEN_AT_FIRST, chosen));
  const { children } = znodes;
  const lines = useMemo(() => treeLines(children, (path) => open.has(path)), [children, open]);
  const { first, end } = useVirtual(box, lines.length, rowHeight);
  const at = lines.findIndex((line) => line.path === chosen);

  useEffect(() => setOpen((before) => withAncestors(before, chosen)), [chosen]);
  useEffect(() => {
    if (at >= 0) revealRow(box.current, at, rowHeight);
  }, [at, rowHeight]);

  usePaletteHandle('znodeRows', (way) =>
    setOpen(
      new Set(
        way === 'fold'
          ? []
          : treeLines(children, () => true).flatMap(({ path, childCount }) => (childCount > 0 ? [path] : [])),
      ),
    ),
  );

  const setLine = (path: string, isOpen: boolean): void =>
    setOpen((before) => (isOpen ? new Set([...before, path]) : new Set([...before].filter((one) => one !== path))));
  const onKeyDown = (event: KeyboardEvent): void => {
    const line = lines[at];
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      Home: 0,
      End: lines.length - 1,
    };
    const next = moves[event.key];
    if (next !== undefined) onChoose(lines[Math.max(0, Math.min(lines.length - 1, next))]?.path ?? chosen);
    else if (line === undefined) return;
    else if (event.key === 'ArrowRight' && line.childCount > 0 && !line.isOpen) setLine(line.path, true);
    else if (event.key === 'ArrowRight' && line.isOpen) onChoose(lines[at + 1]?.path ?? chosen);
    else if (event.key === 'ArrowLeft' && line.isOpen) setLine(line.path, false);
    else if (event.key === 'ArrowLeft' && line.level > 1) onChoose(parentPath(line.path));
    else if (event.key === 'Enter' || event.key === ' ') setLine(line.path, !line.isOpen);
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={box}
      className="znode-tree"
      role="tree"
      aria-label={strings.znodes.treeLabel(znodes.head.host)}
      aria-activedescendant={at >= first && at < end ? idOf(chosen) : undefined}
      tabIndex={0}
      onKeyDown={onKeyDown}
    >
      <div role="none" style={{ height: lines.length * rowHeight }}>
        {lines.slice(first, end).map((line, i) => (
          <Line
            key={line.path}
            line={line}
            row={rowAt(znodes, line.path)}
            isChosen={line.path === chosen}
            top={(first + i) * rowHeight}
            height={rowHeight}
            onPress={() => {
              if (line.path === chosen || line.childCount > 0) setLine(line.path, !line.isOpen);
              onChoose(line.path);
            }}
          />
        ))}
      </div>
    </div>
  );
}

/** Expands the ancestors of a path, so that it is visible. */
function withAncestors(open: ReadonlySet<string>, path: string): ReadonlySet<string> {
  const added: string[] = [];
  for (let above = parentPath(path); above !== '/'; above = parentPath(above)) if (!open.has(above)) added.push(above);
  return added.length === 0 ? open : new Set([...open, ...added]);
}

function idOf(path: string): string {
  return `znode-${path}`;
}

/** Znodes written within this time are highlighted. */
const FRESH_US = 4_000_000;

interface LineProps {
  readonly line: TreeLine;
  readonly row: ZnodeRow | null;
  readonly isChosen: boolean;
  readonly top: number;
  readonly height: number;
  readonly onPress: () => void;
}

const Line = memo(
  function Line({ line, row, isChosen, top, height, onPress }: LineProps) {
    const strings = usePanelStrings();
    const changedAtUs = row?.changedAtUs ?? null;
    const isFresh = usePlayground((state) => changedAtUs !== null && state.view.nowUs - changedAtUs < FRESH_US);
    if (row === null) return null;
    const { presence, stat } = row;
    const isEphemeral = stat !== null && stat.ephemeralOwner !== null;
    const isStale = row.leaderHas !== null || presence === 'ahead';
    const marks = [
      strings.znodes.presence[presence],
      isEphemeral ? strings.znodes.ephemeral : '',
      isStale ? strings.znodes.stale : '',
      row.watchers.length === 0 ? '' : strings.znodes.watched(row.watchers.length),
    ].filter((mark) => mark !== '');
    return (
      <div
        id={idOf(line.path)}
        role="treeitem"
        aria-level={line.level}
        aria-expanded={line.childCount > 0 ? line.isOpen : undefined}
        aria-selected={isChosen}
        title={[line.name, ...marks].join(', ')}
        className={`znode-line ${presence}${isFresh ? ' fresh' : ''}${isStale ? ' stale' : ''}`}
        style={{ height, paddingLeft: 6 + (line.level - 1) * 13, transform: `translateY(${top}px)` }}
        onClick={onPress}
      >
        <span className="twist" aria-hidden="true">
          {line.childCount === 0 ? '' : line.isOpen ? '▾' : '▸'}
        </span>
        <span className="znode-name">{line.name}</span>
        <span className="sr-only">{marks.join(', ')}</span>
        {isEphemeral ? <Icon name="clock" size={11} /> : null}
        <Brief
          key={String(isEphemeral)}
          text={line.childCount > 0 && !line.isOpen && row.data === '' ? `(${line.childCount})` : briefText(row.data)}
        />
        {isStale ? (
          <span className="znode-differs" aria-hidden="true">
            ≠
          </span>
        ) : null}
        {row.watchers.length === 0 ? null : (
          <span className="znode-eye">
            <Icon name="eye" size={12} />
            {row.watchers.length}
          </span>
        )}
        <span key={stat?.version} className="znode-version">
          {stat === null ? '' : strings.znodes.version(stat.version)}
        </span>
      </div>
    );
  },
  (before, after) =>
    before.row === after.row &&
    before.isChosen === after.isChosen &&
    before.top === after.top &&
    before.height === after.height &&
    before.line.path === after.line.path &&
    before.line.isOpen === after.line.isOpen &&
    before.line.childCount === after.line.childCount,
);

const BRIEF = { size: 11, mono: true };

/** Shows as many complete fields as fit on the line. */
function Brief({ text }: { readonly text: string }) {
  const box = useRef<HTMLSpanElement>(null);
  const width = useSize(box)?.width ?? 0;
  return (
    <span ref={box} className="znode-brief">
      {truncationsOf(text).find((one) => measure(one, BRIEF) < width)}
    </span>
  );
}
