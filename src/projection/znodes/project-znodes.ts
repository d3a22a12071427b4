import { changedKeys } from '../../engine/kernel/map-changes.ts';
import { emptyMap, mapGet, mapKeys, type PersistentMap } from '../../engine/kernel/persistent-map.ts';
import type { ConnectionId, HostName, InstantUs, Zxid } from '../../engine/kernel/units.ts';
import { isServing, type ZooKeeperState } from '../../engine/control-plane/zookeeper/ensemble/state.ts';
import { statOf, type Znode, type ZnodeTree } from '../../engine/control-plane/zookeeper/ensemble/znode-tree.ts';
import type { World } from '../../engine/world/world-state.ts';
import { share } from '../share.ts';
import { clientNames, sessionsOf, transactionsOf, type ClientNames } from './session-rows.ts';
import type { Watcher, ZnodeRow, ZnodesDelta, ZnodesHead } from './znodes-view.ts';
import { instantOfDate } from '../clock.ts';

/** How long a deleted znode stays visible. */
const DELETED_VISIBLE_US = 4_000_000;

/**
 * The znode state last sent to the page. It holds references into engine state, so `===` detects unchanged subtrees.
 */
export interface ZnodesSnapshot {
  readonly host: HostName;
  readonly servers: readonly Server[];
  readonly tree: ZnodeTree | null;
  readonly leaderTree: ZnodeTree | null;
  readonly head: ZnodesHead;
  readonly names: ClientNames;
  /** The last rows of recently deleted znodes. */
  readonly gone: ReadonlyMap<string, ZnodeRow>;
}

interface Server {
  readonly host: HostName;
  /** Null while the server is not running. */
  readonly state: ZooKeeperState | null;
}

/**
 * Returns the changes to a ZooKeeper server's tree since `before` (the whole tree if it is null), and the snapshot to
 * pass next time. The delta is null if nothing changed. Returns null if the host is not a ZooKeeper server.
 */
export function projectZnodes(
  world: World,
  host: HostName,
  before: ZnodesSnapshot | null,
): { readonly image: ZnodesSnapshot; readonly delta: ZnodesDelta | null } | null {
  const servers = serversOf(world);
  const chosen = servers.find((server) => server.host === host);
  if (chosen === undefined) return null;
  const image = before?.host === host ? before : null;
  if (image !== null && image.gone.size === 0 && image.servers.every((server, i) => server.state === servers[i]?.state))
    return { image, delta: null };
  const leader = servers.find((server) => server.state?.leading?.stage === 'broadcast') ?? null;
  const tree = chosen.state?.tree ?? null;
  const leaderTree = leader === null || leader === chosen ? null : (leader.state?.tree ?? null);
  const names = clientNames(servers, { names: image?.names ?? new Map(), zxid: image === null ? -1 : seenZxid(image) });
  const trees: TreeState = { tree, leaderTree, servers, world };
  const gone = new Map(image?.gone);
  const rows: ZnodeRow[] = [];
  const removed: string[] = [];
  for (const [path, row] of image?.gone ?? []) {
    if (world.nowUs - (row.changedAtUs ?? 0) < DELETED_VISIBLE_US) continue;
    gone.delete(path);
    removed.push(path);
  }
  for (const path of changedPaths(image, trees)) {
    const row = rowOf(trees, path) ?? deletedRow(image, path, world.nowUs);
    if (row?.presence === 'gone') gone.set(path, row);
    else gone.delete(path);
    if (row === null) removed.push(path);
    else rows.push(row);
  }
  const head = share(image?.head, headOf({ chosen, leader, names, world, before: image }));
  const next: ZnodesSnapshot = { host, servers, tree, leaderTree, head, names, gone };
  const isFirstReport = image === null || head !== image.head || rows.length > 0 || removed.length > 0;
  return { image: next, delta: isFirstReport ? { whole: image === null, head, rows, removed } : null };
}

/** Returns the zxid up to which the logs of all running servers have been scanned. */
function seenZxid({ servers }: ZnodesSnapshot): Zxid {
  return servers.reduce((min, { state }) => (state === null ? min : Math.min(min, state.log.lastZxid)), Infinity);
}

function serversOf(world: World): Server[] {
  return world.runners.flatMap(({ environment, state }) =>
    environment.spec.process.kind === 'zooKeeper'
      ? [
          {
            host: environment.spec.host,
            state: state.process.state?.kind === 'zooKeeper' ? state.process.state.state : null,
          },
        ]
      : [],
  );
}

/** The current trees and servers from which rows are built. */
interface TreeState {
  readonly tree: ZnodeTree | null;
  /** Null if there is no leader, or if the selected server is the leader. */
  readonly leaderTree: ZnodeTree | null;
  readonly servers: readonly Server[];
  readonly world: World;
}

type Watches = PersistentMap<readonly ConnectionId[]>;
const NO_NODES = emptyMap<Znode>();
const NO_WATCHES: Watches = emptyMap<readonly ConnectionId[]>();

/** Returns the paths whose watches changed, or whose znode changed on this server or on the leader. */
function changedPaths(image: ZnodesSnapshot | null, trees: TreeState): readonly string[] {
  const nodesOf = (tree: ZnodeTree | null | undefined): PersistentMap<Znode> => tree?.nodes ?? NO_NODES;
  const paths = new Set(changedKeys(nodesOf(image?.tree), nodesOf(trees.tree)));
  const isOther = (before: ZnodeTree | null, now: ZnodeTree | null): boolean => (before === null) !== (now === null);
  if (image !== null && (isOther(image.leaderTree, trees.leaderTree) || isOther(image.tree, trees.tree))) {
    // One of the trees appeared or disappeared, so every path must be recomputed.
    for (const tree of [image.leaderTree, trees.leaderTree, trees.tree])
      for (const path of mapKeys(nodesOf(tree))) paths.add(path);
    for (const { state } of trees.servers)
      for (const key of mapKeys(state?.watches ?? NO_WATCHES)) paths.add(key.slice(key.indexOf(':') + 1));
  } else for (const path of changedKeys(nodesOf(image?.leaderTree), nodesOf(trees.leaderTree))) paths.add(path);
  trees.servers.forEach(({ state }, i) => {
    for (const key of changedKeys(image?.servers[i]?.state?.watches ?? NO_WATCHES, state?.watches ?? NO_WATCHES))
      paths.add(key.slice(key.indexOf(':') + 1));
  });
  return [...paths];
}

function rowOf(trees: TreeState, path: string): ZnodeRow | null {
  const own = trees.tree === null ? undefined : mapGet(trees.tree.nodes, path);
  const theirs = trees.leaderTree === null ? undefined : mapGet(trees.leaderTree.nodes, path);
  const watchers = watchersOf(trees.servers, path);
  const node = own ?? theirs;
  if (trees.tree === null || (node === undefined && watchers.length === 0)) return null;
  if (node === undefined)
    return { path, presence: 'awaited', data: '', stat: null, changedAtUs: null, leaderHas: null, watchers };
  return {
    path,
    presence: own === undefined ? 'ahead' : 'here',
    data: node.data,
    stat: statOf(node),
    changedAtUs: instantOfDate(trees.world, node.mtimeMs),
    leaderHas: own === undefined || trees.leaderTree === null ? null : differenceOf(own, theirs),
    watchers,
  };
}

function differenceOf(own: Znode, theirs: Znode | undefined): ZnodeRow['leaderHas'] {
  if (theirs === undefined || theirs.czxid !== own.czxid) return 'deleted';
  return theirs.mzxid === own.mzxid ? null : { data: theirs.data, version: theirs.version };
}

/** Returns the row of a znode that this server had and that has been deleted. */
function deletedRow(image: ZnodesSnapshot | null, path: string, nowUs: InstantUs): ZnodeRow | null {
  const node = image === null || image.tree === null ? undefined : mapGet(image.tree.nodes, path);
  if (node === undefined) return image?.gone.get(path) ?? null;
  return {
    path,
    presence: 'gone',
    data: node.data,
    stat: statOf(node),
    changedAtUs: nowUs,
    leaderHas: null,
    watchers: [],
  };
}

function watchersOf(servers: readonly Server[], path: string): readonly Watcher[] {
  const watchers: Watcher[] = [];
  for (const { host, state } of servers) {
    if (state === null) continue;
    for (const list of ['data', 'child'] as const)
      for (const connection of mapGet(state.watches, `${list}:${path}`) ?? []) {
        const client = mapGet(state.clients, String(connection));
        if (client !== undefined) watchers.push({ client: client.peer, list, server: host });
      }
  }
  return watchers.toSorted((a, b) => (a.client < b.client ? -1 : a.client > b.client ? 1 : 0));
}

interface HeadInput {
  readonly chosen: Server;
  readonly leader: Server | null;
  readonly names: ClientNames;
  readonly world: World;
  readonly before: ZnodesSnapshot | null;
}

function headOf({ chosen, leader, names, world, before }: HeadInput): ZnodesHead {
  const { state } = chosen;
  const lastZxid = state?.tree.lastZxid ?? 0;
  const isSame = before !== null && before.head.isUp === (state !== null) && before.head.lastZxid === lastZxid;
  return {
    host: chosen.host,
    isUp: state !== null,
    isServing: state !== null && isServing(state),
    lastZxid,
    leader: leader === null ? null : { host: leader.host, lastZxid: leader.state?.tree.lastZxid ?? 0 },
    sessions: state === null ? [] : sessionsOf(state.tree, leader?.state?.leading?.sessions ?? null, names),
    transactions: isSame ? before.head.transactions : state === null ? [] : transactionsOf(state, { names, world }),
  };
}
