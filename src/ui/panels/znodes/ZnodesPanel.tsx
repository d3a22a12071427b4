import { useEffect } from 'react';
import { rowAt } from '../../../projection/znodes/znodes-state.ts';
import type { ZnodesHead } from '../../../projection/znodes/znodes-view.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { focusPartition } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import type { PanelDictionary } from '../../i18n/panel-strings-en.ts';
import { zxidText } from './znode-text.ts';
import { ZnodeDetails } from './ZnodeDetails.tsx';
import { ZnodeTree } from './ZnodeTree.tsx';

/** Shows a ZooKeeper server's tree, or that of any running server, and subscribes only while it is mounted. */
export function ZnodesPanel({ server }: { readonly server: string | null }) {
  const { playground } = usePage();
  const strings = usePanelStrings();
  const host = usePlayground((state) => server ?? defaultServer(state.view.quorum.servers));
  const chosen = usePlayground((state) => state.uiState.znodePath);
  const partition = usePlayground(focusPartition);
  const znodes = usePlayground((state) => (state.znodes?.head.host === host ? state.znodes : null));
  useEffect(() => {
    if (host === null) return undefined;
    playground.watchZnodes(host);
    return () => playground.watchZnodes(null);
  }, [playground, host]);
  // Default to the focused partition's state znode.
  const path =
    chosen ??
    (partition === null ? '/controller' : `/brokers/topics/${partition.topic}/partitions/${partition.partition}/state`);
  const choose = (to: string): void => setUiState(playground.store, { znodePath: to });
  return (
    <div>
      {server === null && host !== null ? <p className="znode-level">{strings.inspector.treeOf(host)}</p> : null}
      {znodes === null ? (
        <p className="empty">{strings.znodes.reading}</p>
      ) : !znodes.head.isUp ? (
        <p className="empty">{strings.znodes.down(znodes.head.host)}</p>
      ) : (
        <>
          <SyncStatus head={znodes.head} />
          <ZnodeTree znodes={znodes} chosen={path} onChoose={choose} />
          <ZnodeDetails head={znodes.head} path={path} row={rowAt(znodes, path)} onChoose={choose} />
        </>
      )}
    </div>
  );
}

/** Returns the default server, preferring one that is up. */
function defaultServer(servers: readonly { readonly host: string; readonly process: string }[]): string | null {
  return (servers.find(({ process }) => process === 'running' || process === 'paused') ?? servers[0])?.host ?? null;
}

/** Shows how far this server is behind the leader. */
function SyncStatus({ head }: { readonly head: ZnodesHead }) {
  const strings = usePanelStrings();
  const { text, isStale } = syncStatusOf(strings, head);
  return (
    <p className={isStale ? 'znode-level stale' : 'znode-level'}>
      <span>{text}</span>
      <span key={zxidText(head.lastZxid).length} className="mono">
        {strings.znodes.zxid(zxidText(head.lastZxid))}
      </span>
    </p>
  );
}

function syncStatusOf(
  { znodes }: PanelDictionary,
  { host, leader, isServing, lastZxid }: ZnodesHead,
): { readonly text: string; readonly isStale: boolean } {
  if (!isServing) return { text: znodes.notServing, isStale: true };
  if (leader === null) return { text: znodes.noLeader, isStale: true };
  if (leader.host === host) return { text: znodes.leads, isStale: false };
  return lastZxid < leader.lastZxid
    ? { text: znodes.behind(leader.host), isStale: true }
    : { text: znodes.level(leader.host), isStale: false };
}
