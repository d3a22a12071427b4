import { required } from '../../../kernel/assert.ts';
import { utf8Length } from '../../../kernel/bytes.ts';
import {
  emptyMap,
  mapDelete,
  mapFrom,
  mapGet,
  mapHas,
  mapKeys,
  mapSet,
  type PersistentMap,
} from '../../../kernel/persistent-map.ts';
import type { Zxid } from '../../../kernel/units.ts';
import type { TransactionBody, WireStat, ZabTransaction } from '../../../protocol/zookeeper-types.ts';
import { addInt32, addInt64, addText, CRC_START, finishCrc } from '../../../kernel/crc32.ts';

/** One znode (DataNode). */
export interface Znode {
  readonly data: string;
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  readonly ctimeMs: number;
  readonly mtimeMs: number;
  readonly version: number;
  /**
   * How many children were ever created: the next sequential suffix. Stat's cversion counts deletions too (`statOf`).
   */
  readonly createdChildren: number;
  readonly ephemeralOwner: string | null;
  readonly children: PersistentMap<true>;
  /** This znode's contribution to the tree digest. */
  readonly digest: number;
}

/** The DataTree and session table, which is all the state that transactions change. */
export interface ZnodeTree {
  readonly nodes: PersistentMap<Znode>;
  /** The negotiated timeout in ms, by session id. */
  readonly sessions: PersistentMap<number>;
  /** Session id to the paths of its ephemerals. */
  readonly ephemerals: PersistentMap<readonly string[]>;
  readonly lastZxid: Zxid;
  /** The sum of the znode digests (AdHash). Each transaction records the value of the leader's tree after it. */
  readonly digest: number;
}

export interface TreeChange {
  readonly event: 'created' | 'deleted' | 'dataChanged';
  readonly path: string;
  /** The new data version, or the last one for a deleted znode. */
  readonly version: number;
  /** The session that owns an ephemeral znode. */
  readonly owner: string | null;
}

const EMPTY: Znode = {
  data: '',
  czxid: 0,
  mzxid: 0,
  pzxid: 0,
  ctimeMs: 0,
  mtimeMs: 0,
  version: 0,
  createdChildren: 0,
  ephemeralOwner: null,
  children: emptyMap(),
  digest: 0,
};

export const CONFIG_PATH = '/zookeeper/config';
/** ZooKeeper's own znodes, which are there from the start and cannot be deleted. */
const OWN_PATHS = ['/', '/zookeeper', CONFIG_PATH, '/zookeeper/quota'];

export function emptyZnodeTree(): ZnodeTree {
  const withChildren = (path: string, names: readonly string[]): [string, Znode] => [
    path,
    withDigest(path, { ...EMPTY, children: mapFrom(names.map((name): [string, true] => [name, true])) }),
  ];
  const own = [
    withChildren('/', ['zookeeper']),
    withChildren('/zookeeper', ['config', 'quota']),
    withChildren(CONFIG_PATH, []),
    withChildren('/zookeeper/quota', []),
  ];
  return {
    nodes: mapFrom(own),
    sessions: emptyMap(),
    ephemerals: emptyMap(),
    lastZxid: 0,
    digest: own.reduce((sum, [, node]) => sum + node.digest, 0),
  };
}

/**
 * Stores the ensemble membership from the server's own config in `/zookeeper/config`
 * (ZKDatabase.initConfigInZKDatabase).
 */
export function withEnsemble(tree: ZnodeTree, data: string, nowMs: number): ZnodeTree {
  return { ...tree, nodes: mapSet(tree.nodes, CONFIG_PATH, { ...EMPTY, data, version: -1, mtimeMs: nowMs }) };
}

/**
 * Returns the znode with its digest recomputed (DigestCalculator). Znodes under `/zookeeper` differ between servers and
 * have none.
 */
export function withDigest(path: string, node: Znode): Znode {
  if (path.startsWith('/zookeeper/')) return node;
  let crc = addText(addText(CRC_START, path === '/' ? '' : path), node.data);
  crc = addInt64(addInt64(addInt64(crc, node.czxid), node.mzxid), node.pzxid);
  crc = addInt64(addInt64(crc, node.ctimeMs), node.mtimeMs);
  crc = addInt32(addInt32(addInt32(crc, node.version), node.createdChildren), NO_ACL_VERSION);
  const owner = node.ephemeralOwner;
  crc = addInt32(
    addInt32(crc, owner === null ? 0 : parseInt(owner.slice(0, 8), 16)),
    owner === null ? 0 : parseInt(owner.slice(8), 16),
  );
  return { ...node, digest: finishCrc(crc) };
}

const NO_ACL_VERSION = 0;

export function isOwnPath(path: string): boolean {
  return OWN_PATHS.includes(path);
}

export function parentOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns a znode's Stat (DataNode.copyStat). */
export function statOf(node: Znode): WireStat {
  return {
    czxid: node.czxid,
    mzxid: node.mzxid,
    pzxid: node.pzxid,
    ctimeMs: node.ctimeMs,
    mtimeMs: node.mtimeMs,
    version: node.version,
    cversion: node.createdChildren * 2 - node.children.size,
    ephemeralOwner: node.ephemeralOwner,
    dataLength: utf8Length(node.data),
    numChildren: node.children.size,
  };
}

export function childrenOf(node: Znode): readonly string[] {
  return mapKeys(node.children);
}

/** A transaction before its digest is known. */
export type TransactionWithoutDigest = Omit<ZabTransaction, 'digest' | 'xid'>;

/**
 * Applies a prepared transaction and returns the new tree and the changes for watches (DataTree.processTxn). After a
 * replaced disk, a server's tree can differ from its leader's. It then skips the operations that do not fit, and keeps
 * serving although its digest differs (DataTree.compareDigest).
 */
export function applyTransaction(
  tree: ZnodeTree,
  transaction: TransactionWithoutDigest,
): { readonly tree: ZnodeTree; readonly changes: readonly TreeChange[] } {
  const changes: TreeChange[] = [];
  const applied = applyBody({ ...tree, lastZxid: transaction.zxid }, transaction, { body: transaction.body, changes });
  return { tree: applied, changes };
}

function applyBody(
  tree: ZnodeTree,
  transaction: TransactionWithoutDigest,
  part: { body: TransactionBody; changes: TreeChange[] },
): ZnodeTree {
  const { body, changes } = part;
  switch (body.type) {
    case 'createSession':
      return { ...tree, sessions: mapSet(tree.sessions, transaction.sessionId, body.timeoutMs) };
    case 'closeSession': {
      let after = tree;
      for (const path of [...body.paths, ...(mapGet(tree.ephemerals, transaction.sessionId) ?? [])])
        after = applyBody(after, transaction, { body: { type: 'delete', path }, changes });
      return { ...after, sessions: mapDelete(after.sessions, transaction.sessionId) };
    }
    case 'create':
      if (mapHas(tree.nodes, body.path) || !mapHas(tree.nodes, parentOf(body.path))) return tree;
      changes.push({
        event: 'created',
        path: body.path,
        version: 0,
        owner: body.ephemeral ? transaction.sessionId : null,
      });
      return createNode(tree, transaction, body);
    case 'delete': {
      const node = mapGet(tree.nodes, body.path);
      if (node === undefined) return tree;
      let after = tree;
      for (const name of childrenOf(node))
        after = applyBody(after, transaction, { body: { type: 'delete', path: `${body.path}/${name}` }, changes });
      changes.push({ event: 'deleted', path: body.path, version: node.version, owner: node.ephemeralOwner });
      return deleteNode(after, transaction.zxid, body.path);
    }
    case 'setData': {
      const node = mapGet(tree.nodes, body.path);
      if (node === undefined) return tree;
      changes.push({ event: 'dataChanged', path: body.path, version: body.version, owner: node.ephemeralOwner });
      return withNode(tree, body.path, {
        ...node,
        data: body.data,
        version: body.version,
        mzxid: transaction.zxid,
        mtimeMs: transaction.timeMs,
      });
    }
    case 'multi': {
      let after = tree;
      for (const inner of body.bodies) after = applyBody(after, transaction, { body: inner, changes });
      return after;
    }
    case 'check':
    case 'error':
    case 'failedMulti':
      return tree;
  }
}

/** Adds or replaces a znode and updates the tree digest. */
function withNode(tree: ZnodeTree, path: string, node: Znode): ZnodeTree {
  const now = withDigest(path, node);
  const before = mapGet(tree.nodes, path)?.digest ?? 0;
  return { ...tree, nodes: mapSet(tree.nodes, path, now), digest: tree.digest - before + now.digest };
}

function createNode(
  tree: ZnodeTree,
  transaction: TransactionWithoutDigest,
  body: Extract<TransactionBody, { type: 'create' }>,
): ZnodeTree {
  const parentPath = parentOf(body.path);
  const parent = required(mapGet(tree.nodes, parentPath), `parent of ${body.path}`);
  const { zxid, timeMs, sessionId } = transaction;
  const ephemeralOwner = body.ephemeral ? sessionId : null;
  const node: Znode = {
    ...EMPTY,
    data: body.data,
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctimeMs: timeMs,
    mtimeMs: timeMs,
    ephemeralOwner,
  };
  const children = mapSet(parent.children, nameOf(body.path), true);
  const withParent = withNode(tree, parentPath, {
    ...parent,
    createdChildren: Math.max(parent.createdChildren, body.parentCVersion),
    pzxid: body.parentCVersion > parent.createdChildren ? zxid : parent.pzxid,
    children,
  });
  const created = withNode(withParent, body.path, node);
  if (!body.ephemeral) return created;
  return {
    ...created,
    ephemerals: mapSet(tree.ephemerals, sessionId, [...(mapGet(tree.ephemerals, sessionId) ?? []), body.path]),
  };
}

function deleteNode(tree: ZnodeTree, zxid: Zxid, path: string): ZnodeTree {
  const node = required(mapGet(tree.nodes, path), `znode ${path} to delete`);
  const parentPath = parentOf(path);
  const parent = required(mapGet(tree.nodes, parentPath), `parent of ${path}`);
  const without: ZnodeTree = { ...tree, nodes: mapDelete(tree.nodes, path), digest: tree.digest - node.digest };
  const deleted = withNode(without, parentPath, {
    ...parent,
    pzxid: zxid,
    children: mapDelete(parent.children, nameOf(path)),
  });
  if (node.ephemeralOwner === null) return deleted;
  const left = (mapGet(tree.ephemerals, node.ephemeralOwner) ?? []).filter((other) => other !== path);
  return {
    ...deleted,
    ephemerals:
      left.length === 0
        ? mapDelete(tree.ephemerals, node.ephemeralOwner)
        : mapSet(tree.ephemerals, node.ephemeralOwner, left),
  };
}
