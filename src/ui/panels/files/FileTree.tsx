import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import type { FileStatus } from '../../../engine/machine/disk-view.ts';
import { byteSize } from '../../../projection/narration/format.ts';
import { useStrings } from '../../context/playground-context.tsx';
import { usePaletteHandle } from '../../context/palette-handles.ts';
import { CacheBar } from '../../components/CacheBar.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { FileName } from './FileName.tsx';
import { treeRows, type TreeRow } from './file-tree.ts';

interface FileTreeProps {
  readonly files: readonly FileStatus[];
  readonly chosen: string | null;
  /** The failed log dirs. An empty string means the entire disk. */
  readonly failedDirs: readonly string[];
  readonly onChoose: (path: string) => void;
}

/** Shows the directory tree, with a bar for each file's flushed share. */
export function FileTree({ files, chosen, failedDirs, onChoose }: FileTreeProps) {
  const strings = useStrings();
  const fails = (row: TreeRow): boolean =>
    failedDirs.some((dir) => dir === '' || row.path === dir || row.path.startsWith(`${dir}/`));
  // Only the open file's folder is unfolded, until the user decides otherwise.
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  const chosenFolder = chosen?.slice(0, Math.max(0, chosen.lastIndexOf('/'))) ?? '';
  const isOpen = (folder: string): boolean => toggled.get(folder) ?? folder === chosenFolder;
  const [focused, setFocused] = useState<string | null>(null);
  const rows = treeRows(files, isOpen);
  const current =
    rows.find((row) => row.path === focused)?.path ?? rows.find((row) => row.path === chosen)?.path ?? rows[0]?.path;
  const toggle = (path: string): void => setToggled(new Map(toggled).set(path, !isOpen(path)));
  usePaletteHandle('fileRows', (way) =>
    setToggled(new Map(rows.filter(({ kind }) => kind === 'folder').map(({ path }) => [path, way !== 'fold']))),
  );
  const list = useRef<HTMLUListElement>(null);
  const isListed = rows.some(({ path }) => path === chosen);
  useEffect(() => {
    if (isListed) list.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }, [chosen, isListed]);
  const press = (row: TreeRow): void => {
    setFocused(row.path);
    if (row.kind === 'folder') toggle(row.path);
    else {
      setToggled(new Map(toggled).set(chosenFolder, isOpen(chosenFolder)));
      onChoose(row.path);
    }
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const at = rows.findIndex((row) => row.path === current);
    const row = rows[at];
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      Home: 0,
      End: rows.length - 1,
    };
    const next = moves[event.key];
    const moveTo = (to: TreeRow | undefined): void => {
      if (to === undefined) return;
      setFocused(to.path);
      document.getElementById(idOf(to.path))?.focus();
    };
    if (next !== undefined) moveTo(rows[Math.max(0, Math.min(rows.length - 1, next))]);
    else if (
      row?.kind === 'folder' &&
      ((event.key === 'ArrowRight' && !row.isOpen) || (event.key === 'ArrowLeft' && row.isOpen))
    )
      toggle(row.path);
    else if (event.key === 'ArrowLeft' && row?.level === 2)
      moveTo(rows.slice(0, at).findLast((one) => one.kind === 'folder'));
    else if (event.key === 'Enter' || event.key === ' ') {
      if (row !== undefined) press(row);
    } else return;
    event.preventDefault();
  };
  return (
    <ul ref={list} className="stack file-tree" role="tree" aria-label={strings.files.treeLabel} onKeyDown={onKeyDown}>
      {rows.map((row) => (
        <li
          key={row.path}
          id={idOf(row.path)}
          role="treeitem"
          aria-level={row.level}
          aria-expanded={row.kind === 'folder' ? row.isOpen : undefined}
          aria-selected={row.path === chosen}
          aria-label={`${row.name}, ${fails(row) ? 'EIO, ' : ''}${byteSize(row.dataBytes)}${row.unwrittenBytes > 0 ? `, ${strings.files.onlyInCache(byteSize(row.unwrittenBytes))}` : ''}${fails(row) ? `, ${strings.files.deviceFails}` : ''}`}
          tabIndex={row.path === current ? 0 : -1}
          className={fails(row) ? `${row.kind} failing` : row.kind}
          title={row.kind === 'file' ? hintOf(strings, row.name) : undefined}
          onClick={() => press(row)}
        >
          <span className="twist" aria-hidden="true">
            {row.kind === 'folder' ? (row.isOpen ? '▾' : '▸') : ''}
          </span>
          <FileName name={row.name} />{' '}
          {fails(row) ? (
            <span className="eio">EIO</span>
          ) : (
            <CacheBar bytes={row.dataBytes} unwrittenBytes={row.unwrittenBytes} isFlushing={row.flushing} />
          )}{' '}
          <span key={byteSize(row.dataBytes)} className="file-size">
            {byteSize(row.dataBytes)}
          </span>
        </li>
      ))}
    </ul>
  );
}

function idOf(path: string): string {
  return `file-${path}`;
}

/** Returns a one-sentence description of a file's purpose. */
export function hintOf(strings: Dictionary, path: string): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const { hints } = strings.files;
  if (name.endsWith('.deleted')) return hints.deleted;
  if (name.endsWith('.cleaned') || name.endsWith('.swap')) return hints.cleaned;
  if (name.endsWith('.tmp')) return hints.tmp;
  if (name.endsWith('.log') && /^\d/.test(name)) return hints.log;
  if (name.endsWith('.timeindex')) return hints.timeindex;
  if (name.endsWith('.txnindex')) return hints.txnindex;
  if (name.endsWith('.index')) return hints.index;
  if (name.endsWith('.snapshot')) return hints.snapshot;
  switch (name) {
    case 'meta.properties':
      return hints.meta;
    case 'replication-offset-checkpoint':
      return hints.replication;
    case 'recovery-point-offset-checkpoint':
      return hints.recovery;
    case 'log-start-offset-checkpoint':
      return hints.logStart;
    case 'cleaner-offset-checkpoint':
      return hints.cleaner;
    case 'leader-epoch-checkpoint':
      return hints.epochs;
    case 'partition.metadata':
      return hints.partition;
    case '.lock':
      return hints.lock;
    case '.kafka_cleanshutdown':
      return hints.cleanShutdown;
    default:
      return hints.other;
  }
}
