import { mapGet } from '../../engine/kernel/persistent-map.ts';
import { readFile, type FileTree } from '../../engine/kernel/files.ts';
import type { HostName } from '../../engine/kernel/units.ts';
import { batchBytesAt } from '../../engine/log/recovery.ts';
import { allFileStatuses, fileStatus, type FileStatus } from '../../engine/machine/disk-view.ts';
import type { World } from '../../engine/world/world-state.ts';
import { fileKindOf } from '../files/decode-file.ts';

/** The selection in an open Files panel: a machine, a file, and a byte position that selects a part of it. */
export interface FilesWatch {
  readonly host: HostName;
  readonly path: string | null;
  readonly from: number;
}

/** A machine's files as seen through its page cache. */
export interface FilesView {
  readonly host: HostName;
  readonly files: readonly FileStatus[];
  readonly chosen: FilePart | null;
}

/** A part of a file that can be decoded on its own. */
export interface FilePart {
  readonly path: string;
  readonly from: number;
  readonly bytes: Uint8Array;
  /** The start positions of the adjacent parts, or null at either end of the file. */
  readonly previous: number | null;
  readonly next: number | null;
  readonly version: string;
}

export interface FileContent {
  readonly path: string;
  /** The file's content without its preallocated zeros. */
  readonly bytes: Uint8Array;
}

/** The target size of a part. A single large batch may exceed it. */
export const PART_BYTES = 65_536;

/** Returns the files on a machine's disk, or null for an unknown machine. */
export function projectFiles(world: World, watch: FilesWatch): FilesView | null {
  const runner = world.runners.find((one) => one.environment.spec.host === watch.host);
  if (runner === undefined) return null;
  const { disk } = runner.state;
  const status = watch.path === null ? null : fileStatus(disk, watch.path);
  return {
    host: watch.host,
    files: allFileStatuses(disk),
    chosen: status === null ? null : partOf(disk.cache, status, watch.from),
  };
}

/** Returns the content of the file or directory at `prefix`, for download. */
export function readFilesOf(world: World, host: HostName, prefix: string): readonly FileContent[] {
  const runner = world.runners.find((one) => one.environment.spec.host === host);
  if (runner === undefined) return [];
  const { cache } = runner.state.disk;
  return allFileStatuses(runner.state.disk)
    .filter(
      ({ path }) => path === prefix || path.startsWith(prefix.endsWith('/') || prefix === '' ? prefix : `${prefix}/`),
    )
    .flatMap(({ path }) =>
      mapGet(cache, path) === undefined ? [] : [{ path, bytes: Uint8Array.from(readFile(cache, path) ?? []) }],
    );
}

function partOf(cache: FileTree, status: FileStatus, from: number): FilePart {
  const content = readFile(cache, status.path) ?? new Uint8Array();
  return { path: status.path, version: status.version, ...cutPart(status.path, content, from) };
}

/** Returns a copy of the part that contains position `from`, or of the last part if `from` is past the end. */
export function cutPart(
  path: string,
  content: Uint8Array,
  from: number,
): Pick<FilePart, 'from' | 'bytes' | 'previous' | 'next'> {
  const starts = startsOfParts(path, content);
  let at = 0;
  while (at + 1 < starts.length && (starts[at + 1] ?? 0) <= from) at += 1;
  const start = starts[at] ?? 0;
  const next = starts[at + 1] ?? null;
  return {
    from: start,
    bytes: content.slice(start, next ?? content.length),
    previous: at === 0 ? null : (starts[at - 1] ?? null),
    next,
  };
}

/**
 * Returns where the parts start. Each must be decodable on its own, so it starts at a batch or an index entry. Files
 * with an overall checksum or count are not split.
 */
function startsOfParts(path: string, content: Uint8Array): number[] {
  const kind = fileKindOf(path);
  switch (kind) {
    case 'log':
      return batchParts(content);
    case 'index':
    case 'timeindex':
    case 'txnindex':
      return alignedParts(content.length, ENTRY_BYTES[kind]);
    case 'unknown':
      return alignedParts(content.length, 1);
    default:
      return content.length <= MAX_UNSPLIT_BYTES ? [0] : alignedParts(content.length, 1);
  }
}

/**
 * The size above which even unsplittable files are split. Brokers never write such files, but a user can drop one on
 * the page.
 */
const MAX_UNSPLIT_BYTES = 4 * 1024 * 1024;
const ENTRY_BYTES = { index: 8, timeindex: 12, txnindex: 34 } as const;

function alignedParts(sizeBytes: number, entryBytes: number): number[] {
  const partBytes = PART_BYTES - (PART_BYTES % entryBytes);
  const starts = [0];
  for (let at = partBytes; at < sizeBytes; at += partBytes) starts.push(at);
  return starts;
}

/** Splits a log at batch boundaries. Bytes after an invalid batch are split by size. */
function batchParts(content: Uint8Array): number[] {
  const starts = [0];
  let position = 0;
  let partStart = 0;
  while (position < content.length) {
    const batch = batchBytesAt(content, position);
    const end = batch === null ? Math.min(content.length, partStart + PART_BYTES) : position + batch.length;
    if (batch !== null && position > partStart && end - partStart > PART_BYTES) {
      starts.push(position);
      partStart = position;
    }
    position = end;
    if (batch === null && position < content.length) {
      starts.push(position);
      partStart = position;
    }
  }
  return starts;
}

function coldText({ coldPages }: FileStatus): string {
  return coldPages.map(({ from, to }) => `${from}-${to}`).join(' ');
}

/** Returns a string that changes whenever the view does, for cheap comparison. */
export function filesSignature(view: FilesView | null): string {
  if (view === null) return '';
  const files = view.files.map(
    (file) =>
      `${file.path} ${file.version} ${file.onDeviceUpTo} ${file.journalOnly} ${file.dirtySinceUs} ${file.flushing} ${coldText(file)}`,
  );
  const part = view.chosen === null ? '' : `${view.chosen.path} ${view.chosen.from} ${view.chosen.version}`;
  return `${view.host}|${part}|${files.join('|')}`;
}
