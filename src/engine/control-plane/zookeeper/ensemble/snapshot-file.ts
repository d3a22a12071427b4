import { assert } from '../../../kernel/assert.ts';
import { mapEntries, mapFrom, mapGet, mapSet } from '../../../kernel/persistent-map.ts';
import type { Zxid } from '../../../kernel/units.ts';
import {
  DecodeError,
  newReader,
  newWriter,
  readInt32,
  writeInt32,
  type Reader,
  type Writer,
} from '../../../protocol/codec.ts';
import { INT, LONG, record, SESSION, TEXT, vector, ZNODE_DATA, type Jute } from '../../../protocol/jute.ts';
import { OWNER } from '../../../protocol/zookeeper-operations.ts';
import { adler32 } from './adler32.ts';
import {
  childrenOf,
  CONFIG_PATH,
  withDigest,
  isOwnPath,
  nameOf,
  parentOf,
  type Znode,
  type ZnodeTree,
} from './znode-tree.ts';

/**
 * The header of log and snapshot files. In a snapshot (FileSnap, DataTree.serialize) it is followed by sessions, ACLs,
 * znodes in preorder, an end marker and a checksum.
 */
export interface FileHeader {
  readonly magic: number;
  readonly version: number;
  readonly dbid: number;
}
export const FILE_HEADER: Jute<FileHeader> = record<FileHeader>({ magic: INT, version: INT, dbid: LONG });
export const FILE_HEADER_BYTES = 16;
/** `ZKSN`. */
const MAGIC = 0x5a4b534e;
export const FILE_VERSION = 2;
const END_MARK = '/';
/** A checksum of all preceding bytes, and a marker (SnapStream.sealStream). */
const SEAL_BYTES = 8 + 5;
/** The tree digest (ZxidDigest). It was added to the format later, so there is a seal both before and after it. */
interface StoredDigest {
  readonly zxid: Zxid;
  readonly version: number;
  readonly digest: number;
}
const DIGEST = record<StoredDigest>({ zxid: LONG, version: INT, digest: LONG });
const DIGEST_VERSION = 2;

/** An ACL other than the open one. ACL 1 is ZooKeeper's world-readable ACL for `/zookeeper/config`. */
interface AccessList {
  readonly id: number;
  readonly entries: readonly { readonly permissions: number; readonly scheme: string; readonly who: string }[];
}
const ACCESS_LISTS = vector(
  record<AccessList>({ id: LONG, entries: vector(record({ permissions: INT, scheme: TEXT, who: TEXT })) }),
);
const OPEN_ACL_ID = -1;
const READ_ACL_ID = 1;
const OWN_ACCESS_LISTS: readonly AccessList[] = [
  { id: READ_ACL_ID, entries: [{ permissions: 1, scheme: 'world', who: 'anyone' }] },
];

interface StoredZnode extends Omit<Znode, 'children' | 'digest'> {
  readonly aclId: number;
  readonly aclVersion: number;
}
const ZNODE_FIELDS = {
  data: ZNODE_DATA,
  aclId: LONG,
  czxid: LONG,
  mzxid: LONG,
  ctimeMs: LONG,
  mtimeMs: LONG,
  version: INT,
  createdChildren: INT,
  aclVersion: INT,
  ephemeralOwner: OWNER,
  pzxid: LONG,
};
const ZNODE = record<StoredZnode>(ZNODE_FIELDS);
/** Empty data is stored as zero bytes in ZooKeeper's own znodes, and as null in all others. */
const OWN_ZNODE = record<StoredZnode>({ ...ZNODE_FIELDS, data: TEXT });

interface Visited {
  /** The root's path is stored as an empty string, because `/` is the end marker. */
  readonly path: string;
  readonly node: Znode;
}

function storedZnode({ path, node }: Visited): StoredZnode {
  const isConfig = path === CONFIG_PATH;
  return { ...node, aclId: isConfig ? READ_ACL_ID : OPEN_ACL_ID, aclVersion: isConfig ? -1 : 0 };
}

function formatOf(path: string): Jute<StoredZnode> {
  return isOwnPath(path === '' ? '/' : path) ? OWN_ZNODE : ZNODE;
}

/** Encodes a tree as a snapshot file. `Simplified:` znodes and sessions are sorted, not in hash map order. */
export function encodeSnapshot(tree: ZnodeTree): Uint8Array {
  const visits = preorder(tree, '', []);
  const sessions = mapEntries(tree.sessions);
  const digest: StoredDigest = {
    zxid: tree.lastZxid,
    version: DIGEST_VERSION,
    digest: tree.lastZxid === 0 ? 0 : tree.digest,
  };
  let sizeBytes =
    FILE_HEADER_BYTES +
    4 +
    sessions.length * 12 +
    ACCESS_LISTS.size(OWN_ACCESS_LISTS) +
    TEXT.size(END_MARK) +
    SEAL_BYTES +
    DIGEST.size(digest) +
    SEAL_BYTES;
  for (const visited of visits)
    sizeBytes += TEXT.size(visited.path) + formatOf(visited.path).size(storedZnode(visited));
  const writer = newWriter(sizeBytes);
  FILE_HEADER.write(writer, { magic: MAGIC, version: FILE_VERSION, dbid: -1 });
  writeInt32(writer, sessions.length);
  for (const [sessionId, timeoutMs] of sessions) {
    SESSION.write(writer, sessionId);
    writeInt32(writer, timeoutMs);
  }
  ACCESS_LISTS.write(writer, OWN_ACCESS_LISTS);
  for (const visited of visits) {
    TEXT.write(writer, visited.path);
    formatOf(visited.path).write(writer, storedZnode(visited));
  }
  TEXT.write(writer, END_MARK);
  seal(writer);
  DIGEST.write(writer, digest);
  seal(writer);
  assert(writer.at === sizeBytes, `to write the ${sizeBytes} bytes that were counted, wrote ${writer.at}`);
  return writer.bytes;
}

function seal(writer: Writer): void {
  LONG.write(writer, adler32(writer.bytes, 0, writer.at));
  TEXT.write(writer, END_MARK);
}

function preorder(tree: ZnodeTree, path: string, visits: Visited[]): Visited[] {
  const node = mapGet(tree.nodes, path === '' ? '/' : path);
  if (node === undefined) return visits;
  visits.push({ path, node });
  if (node.children.size > 0) for (const name of childrenOf(node)) preorder(tree, `${path}/${name}`, visits);
  return visits;
}

/** Decodes a snapshot file, or returns null if it is corrupt or not a snapshot. */
export function decodeSnapshot(bytes: Uint8Array, lastZxid: Zxid): ZnodeTree | null {
  if (bytes.length < FILE_HEADER_BYTES + SEAL_BYTES) return null;
  const sealAt = bytes.length - SEAL_BYTES;
  const reader = newReader(bytes);
  reader.at = sealAt;
  try {
    if (LONG.read(reader) !== adler32(bytes, 0, sealAt) || TEXT.read(reader) !== END_MARK) return null;
    reader.at = 0;
    return readTree(reader, lastZxid);
  } catch (error) {
    if (error instanceof DecodeError) return null;
    throw error;
  }
}

function readTree(reader: Reader, lastZxid: Zxid): ZnodeTree | null {
  const header = FILE_HEADER.read(reader);
  if (header.magic !== MAGIC || header.version !== FILE_VERSION) return null;
  const sessions: [string, number][] = [];
  for (let left = readInt32(reader); left > 0; left--) sessions.push([SESSION.read(reader), readInt32(reader)]);
  ACCESS_LISTS.read(reader);
  let tree: ZnodeTree = {
    nodes: mapFrom<Znode>([]),
    sessions: mapFrom(sessions),
    ephemerals: mapFrom<readonly string[]>([]),
    lastZxid,
    digest: 0,
  };
  for (let path = TEXT.read(reader); path !== END_MARK; path = TEXT.read(reader))
    tree = withZnode(tree, path === '' ? '/' : path, formatOf(path).read(reader));
  reader.at += SEAL_BYTES;
  const { zxid, digest } = DIGEST.read(reader);
  return zxid === lastZxid && zxid > 0 && digest !== tree.digest ? null : tree;
}

/** Adds a znode whose parent already exists. */
function withZnode(tree: ZnodeTree, path: string, stored: StoredZnode): ZnodeTree {
  const { data, czxid, mzxid, pzxid, ctimeMs, mtimeMs, version, createdChildren, ephemeralOwner } = stored;
  const children = mapFrom<true>([]);
  const node = withDigest(path, {
    data,
    czxid,
    mzxid,
    pzxid,
    ctimeMs,
    mtimeMs,
    version,
    createdChildren,
    ephemeralOwner,
    children,
    digest: 0,
  });
  let nodes = mapSet(tree.nodes, path, node);
  const parentPath = parentOf(path);
  const parent = path === '/' ? undefined : mapGet(nodes, parentPath);
  if (parent !== undefined)
    nodes = mapSet(nodes, parentPath, { ...parent, children: mapSet(parent.children, nameOf(path), true) });
  const ephemerals =
    ephemeralOwner === null
      ? tree.ephemerals
      : mapSet(tree.ephemerals, ephemeralOwner, [...(mapGet(tree.ephemerals, ephemeralOwner) ?? []), path]);
  return { ...tree, nodes, ephemerals, digest: tree.digest + node.digest };
}
