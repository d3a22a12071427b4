import { useEffect } from 'react';
import { rowAt } from '../../../projection/znodes/znodes-state.ts';
import type { ZnodesHead } from '../../../projection/znodes/znodes-view.ts';
import { changeLook } from '../../../app/store/playground-store.ts';
import { focusPartition } from '../../../app/store/selectors.ts';
import { usePage, usePlayground } from '../../context/playground-context.tsx';
import { usePanelWords } from '../../context/use-panel-words.ts';
import type { PanelDictionary } from '../../i18n/panel-words-en.ts';
import { zxidText } from './znode-words.ts';
import { ZnodeAbout } from './ZnodeAbout.tsx';
import { ZnodeTree } from './ZnodeTree.tsx';

/** Shows one ZooKeeper server's tree, and subscribes only while it is mounted. */
export function ZnodesPanel() {
  const { playground } = usePage();
  const words = usePanelWords();
  const host = usePlayground((state) => state.look.znodes.host ?? firstToAsk(state.view.quorum.servers));
  const chosen = usePlayground((state) => state.look.znodes.path);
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
  const choose = (to: string): void => changeLook(playground.store, { znodes: { host, path: to } });
  return (
    <div className="znodes">
      <ServerPicks host={host} />
      {znodes === null ? (
        <p className="empty">{words.znodes.reading}</p>
      ) : !znodes.head.isUp ? (
        <p className="empty">{words.znodes.down(znodes.head.host)}</p>
      ) : (
        <>
          <Level head={znodes.head} />
          <ZnodeTree znodes={znodes} chosen={path} onChoose={choose} />
          <ZnodeAbout head={znodes.head} path={path} row={rowAt(znodes, path)} onChoose={choose} />
        </>
      )}
    </div>
  );
}

/** Returns the default server, preferring one that is up. */
function firstToAsk(servers: readonly { readonly host: string; readonly process: string }[]): string | null {
  return (servers.find(({ process }) => process === 'running' || process === 'paused') ?? servers[0])?.host ?? null;
}

function ServerPicks({ host }: { readonly host: string | null }) {
  const { playground } = usePage();
  const words = usePanelWords();
  const servers = usePlayground((state) => state.view.quorum.servers);
  return (
    <div className="seg znode-servers" role="radiogroup" aria-label={words.znodes.servers}>
      {servers.map((server) => (
        <button
          key={server.host}
          type="button"
          role="radio"
          aria-checked={server.host === host}
          className={server.role === 'leading' ? 'leads' : undefined}
          onClick={() =>
            changeLook(playground.store, { znodes: { ...playground.store.getState().look.znodes, host: server.host } })
          }
        >
          {server.host}
          <small>
            {server.process === 'running' ? words.stage.roles[server.role] : words.stage.processes[server.process]}
          </small>
        </button>
      ))}
    </div>
  );
}

/** Shows how far this server is behind the leader. */
function Level({ head }: { readonly head: ZnodesHead }) {
  const words = usePanelWords();
  const { text, isStale } = levelOf(words, head);
  return (
    <p className={isStale ? 'znode-level stale' : 'znode-level'}>
      <span>{text}</span>
      <span key={zxidText(head.lastZxid).length} className="mono">
        {words.znodes.zxid(zxidText(head.lastZxid))}
      </span>
    </p>
  );
}

function levelOf(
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
