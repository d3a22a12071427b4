import { concatBytes } from '../../engine/kernel/bytes.ts';
import type { DeviceWrite } from './contract.ts';

/** The maximum size of an extent row. Rows are keyed by their offset in the file. */
export const EXTENT_BYTES = 65536;

/** A file's metadata. Extents are found by inode number, so its size does not depend on the file's. */
export interface Inode {
  readonly ino: number;
  /** The file size is the greater of this and `dataEnd`. */
  readonly minSizeBytes: number;
  readonly dataEnd: number;
}

/** The table of a device's files. */
export interface InodeTable {
  readonly inodes: Map<string, Inode>;
  nextIno: number;
  /** The total over all files, used to detect missing rows. */
  dataBytes: number;
}

export function emptyInodeTable(): InodeTable {
  return { inodes: new Map(), nextIno: 1, dataBytes: 0 };
}

/** The operations of one transaction, in order. */
export interface BatchPlan {
  /** Files whose stored extents are all deleted. */
  readonly droppedInos: readonly number[];
  /** Files whose stored bytes are deleted from `end` on. */
  readonly cuts: readonly { readonly ino: number; readonly end: number }[];
  readonly extents: readonly { readonly ino: number; readonly start: number; readonly bytes: Uint8Array }[];
  /** The changed inode rows by path; null deletes the row. An append changes none. */
  readonly entries: readonly { readonly path: string; readonly inode: Inode | null }[];
  /** The changes to apply to the table once the transaction is durable. */
  readonly changes: readonly { readonly path: string; readonly inode: Inode | null }[];
  readonly nextIno: number;
  readonly dataBytes: number;
}

/** A file's content during planning: the remaining stored bytes and the pending bytes after them. */
interface Content {
  readonly existed: boolean;
  storedEnd: number;
  cutTo: number | null;
  pending: { start: number; parts: Uint8Array[]; lengthBytes: number }[];
}

interface Draft {
  readonly table: InodeTable;
  /** The current inode of each path that this batch touched. */
  readonly paths: Map<string, Inode | null>;
  readonly contents: Map<number, Content>;
  readonly dropped: number[];
  nextIno: number;
  dataBytes: number;
}

/** Plans a batch without accessing storage. An append only adds rows and never reads or rewrites stored data. */
export function planBatch(table: InodeTable, writes: readonly DeviceWrite[]): BatchPlan {
  const draft: Draft = {
    table,
    paths: new Map(),
    contents: new Map(),
    dropped: [],
    nextIno: table.nextIno,
    dataBytes: table.dataBytes,
  };
  for (const write of writes) apply(draft, write);
  const changes = [...draft.paths]
    .map(([path, inode]) => ({ path, inode }))
    .filter(({ path, inode }) => inode !== null || table.inodes.has(path));
  return {
    droppedInos: draft.dropped,
    cuts: [...draft.contents].flatMap(([ino, { cutTo }]) => (cutTo === null ? [] : [{ ino, end: cutTo }])),
    extents: [...draft.contents].flatMap(([ino, { pending }]) =>
      pending.map(({ start, parts }) => ({ ino, start, bytes: freshBytes(parts) })),
    ),
    entries: changes.filter(({ path, inode }) => !isSameEntry(table.inodes.get(path), inode)),
    changes,
    nextIno: draft.nextIno,
    dataBytes: draft.dataBytes,
  };
}

/** Applies a committed plan to the table. */
export function acceptPlan(table: InodeTable, plan: BatchPlan): void {
  for (const { path, inode } of plan.changes) {
    if (inode === null) table.inodes.delete(path);
    else table.inodes.set(path, inode);
  }
  table.nextIno = plan.nextIno;
  table.dataBytes = plan.dataBytes;
}

function isSameEntry(before: Inode | undefined, after: Inode | null): boolean {
  return (
    after !== null && before !== undefined && before.ino === after.ino && before.minSizeBytes === after.minSizeBytes
  );
}

function apply(draft: Draft, write: DeviceWrite): void {
  switch (write.op) {
    case 'append':
      return append(draft, write.path, inodeAt(draft, write.path) ?? newInode(draft, 0), write.bytes);
    case 'put': {
      drop(draft, inodeAt(draft, write.path));
      return append(draft, write.path, newInode(draft, 0), write.bytes);
    }
    case 'resize':
      return resize(draft, write.path, inodeAt(draft, write.path) ?? newInode(draft, 0), write.sizeBytes);
    case 'rename': {
      const moved = inodeAt(draft, write.from);
      if (moved === null || write.from === write.to) return;
      drop(draft, inodeAt(draft, write.to));
      draft.paths.set(write.from, null);
      draft.paths.set(write.to, moved);
      return;
    }
    case 'delete': {
      drop(draft, inodeAt(draft, write.path));
      draft.paths.set(write.path, null);
    }
  }
}

function inodeAt(draft: Draft, path: string): Inode | null {
  const touched = draft.paths.get(path);
  return touched === undefined ? (draft.table.inodes.get(path) ?? null) : touched;
}

function newInode(draft: Draft, minSizeBytes: number): Inode {
  const ino = draft.nextIno++;
  draft.contents.set(ino, { existed: false, storedEnd: 0, cutTo: null, pending: [] });
  return { ino, minSizeBytes, dataEnd: 0 };
}

function contentOf(draft: Draft, inode: Inode): Content {
  let content = draft.contents.get(inode.ino);
  if (content === undefined) {
    content = { existed: true, storedEnd: inode.dataEnd, cutTo: null, pending: [] };
    draft.contents.set(inode.ino, content);
  }
  return content;
}

/** Appends bytes, merging them into this batch's last row while it has space. */
function append(draft: Draft, path: string, inode: Inode, bytes: Uint8Array): void {
  const { pending } = contentOf(draft, inode);
  let at = 0;
  while (at < bytes.length) {
    let last = pending[pending.length - 1];
    if (last === undefined || last.lengthBytes === EXTENT_BYTES) {
      last = { start: inode.dataEnd + at, parts: [], lengthBytes: 0 };
      pending.push(last);
    }
    const end = Math.min(bytes.length, at + EXTENT_BYTES - last.lengthBytes);
    last.parts.push(bytes.subarray(at, end));
    last.lengthBytes += end - at;
    at = end;
  }
  draft.dataBytes += bytes.length;
  draft.paths.set(path, {
    ino: inode.ino,
    minSizeBytes: inode.minSizeBytes,
    dataEnd: inode.dataEnd + bytes.length,
  });
}

function resize(draft: Draft, path: string, inode: Inode, sizeBytes: number): void {
  const dataEnd = Math.min(inode.dataEnd, sizeBytes);
  draft.paths.set(path, { ino: inode.ino, minSizeBytes: sizeBytes, dataEnd });
  if (dataEnd === inode.dataEnd) return;
  draft.dataBytes -= inode.dataEnd - dataEnd;
  const content = contentOf(draft, inode);
  if (dataEnd < content.storedEnd) {
    content.storedEnd = dataEnd;
    content.cutTo = dataEnd;
  }
  content.pending = content.pending.flatMap(({ start, parts }) => {
    const left = Math.max(0, dataEnd - start);
    const retained = freshBytes(parts).subarray(0, left);
    return retained.length === 0 ? [] : [{ start, parts: [retained], lengthBytes: retained.length }];
  });
}

function drop(draft: Draft, inode: Inode | null): void {
  if (inode === null) return;
  draft.dataBytes -= inode.dataEnd;
  if (contentOf(draft, inode).existed) draft.dropped.push(inode.ino);
  draft.contents.delete(inode.ino);
}

/** Returns the bytes in an exactly sized buffer, because storing a view would store its entire buffer. */
function freshBytes(parts: readonly Uint8Array[]): Uint8Array {
  const [only] = parts;
  return parts.length === 1 && only !== undefined && only.byteLength === only.buffer.byteLength
    ? only
    : concatBytes(parts);
}
