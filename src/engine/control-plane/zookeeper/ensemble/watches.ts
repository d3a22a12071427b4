import { emptyMap, mapDelete, mapGet, mapKeys, mapSet } from '../../../kernel/persistent-map.ts';
import type { ConnectionId } from '../../../kernel/units.ts';
import type { WatchEventType, WireOperation, ZkServerMessage } from '../../../protocol/zookeeper-types.ts';
import { clientOf, putClient } from './client-table.ts';
import { sendMessage, update, type ClientConnection, type Work } from './state.ts';
import { parentOf, type TreeChange } from './znode-tree.ts';

/** One-shot watches (WatchManager), local to the server that the client is connected to. */
type WatchedList = 'data' | 'child';

function keyOf(list: WatchedList, path: string): string {
  return `${list}:${path}`;
}

export function watch(
  work: Work,
  connection: ConnectionId,
  watched: { readonly list: WatchedList; readonly path: string },
): void {
  const key = keyOf(watched.list, watched.path);
  const waiting = mapGet(work.state.watches, key) ?? [];
  const client = clientOf(work, connection);
  if (client === undefined || waiting.includes(connection)) return;
  update(work, { watches: mapSet(work.state.watches, key, [...waiting, connection]) });
  putClient(work, { ...client, watching: mapSet(client.watching, key, true) });
}

/** Removes the watches of a closed connection. */
export function removeWatches(work: Work, client: ClientConnection): void {
  for (const key of mapKeys(client.watching)) {
    const left = (mapGet(work.state.watches, key) ?? []).filter((other) => other !== client.connection);
    update(work, {
      watches: left.length === 0 ? mapDelete(work.state.watches, key) : mapSet(work.state.watches, key, left),
    });
  }
}

/**
 * Restores watches after a reconnect. Those whose znode changed since the client's last zxid fire immediately
 * (DataTree.setWatches).
 */
export function setWatches(
  work: Work,
  connection: ConnectionId,
  operation: Extract<WireOperation, { op: 'setWatches' }>,
): void {
  const { nodes } = work.state.tree;
  const since = operation.relativeZxid;
  for (const path of operation.data) {
    const node = mapGet(nodes, path);
    if (node === undefined) fire(work, connection, 'deleted', path);
    else if (node.mzxid > since) fire(work, connection, 'dataChanged', path);
    else watch(work, connection, { list: 'data', path });
  }
  for (const path of operation.exists) {
    if (mapGet(nodes, path) !== undefined) fire(work, connection, 'created', path);
    else watch(work, connection, { list: 'data', path });
  }
  for (const path of operation.children) {
    const node = mapGet(nodes, path);
    if (node === undefined) fire(work, connection, 'deleted', path);
    else if (node.pzxid > since) fire(work, connection, 'childrenChanged', path);
    else watch(work, connection, { list: 'child', path });
  }
}

function fire(work: Work, connection: ConnectionId, event: WatchEventType, path: string): void {
  sendMessage<ZkServerMessage>(work, connection, { kind: 'zkWatchEvent', event, path });
}

/**
 * Fires the data watches of a changed znode. A creation or deletion also fires the parent's child watches, and a
 * deletion the znode's own.
 */
export function fireWatches(work: Work, change: TreeChange): void {
  const notified = takeWatchers(work, keyOf('data', change.path));
  for (const connection of notified) fire(work, connection, change.event, change.path);
  if (change.event === 'dataChanged') return;
  // A connection that watches both the data and the children of a deleted znode gets one event.
  if (change.event === 'deleted')
    for (const connection of takeWatchers(work, keyOf('child', change.path)))
      if (!notified.includes(connection)) fire(work, connection, 'deleted', change.path);
  const parent = parentOf(change.path);
  for (const connection of takeWatchers(work, keyOf('child', parent)))
    fire(work, connection, 'childrenChanged', parent);
}

/** Removes and returns the connections that watch a key. */
function takeWatchers(work: Work, key: string): readonly ConnectionId[] {
  const waiting = mapGet(work.state.watches, key);
  if (waiting === undefined) return [];
  update(work, { watches: mapDelete(work.state.watches, key) });
  for (const connection of waiting) {
    const client = clientOf(work, connection);
    if (client !== undefined) putClient(work, { ...client, watching: mapDelete(client.watching, key) });
  }
  return waiting;
}

export const NO_WATCHES = emptyMap<true>();
