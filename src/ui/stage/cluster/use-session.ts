import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { brokerByHost, isTaught } from '../../../app/store/selectors.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { sessionStatusOf } from '../simple/session-status.ts';
import type { GridColumn } from './grid-frame.ts';

const SECOND_US = 1_000_000;
/** Heartbeats arrive with the records of a partition, so without one a healthy session's ring stays full. */
const UNTIMED = { atUs: Infinity, timeoutMs: 1 };

/** The texts of ZooKeeper mode say the same without the word "fenced". */
export function wordingOf(state: PlaygroundState): ClusterMode {
  return isTaught(state, 'brokerFencing') ? state.view.run.mode : 'zookeeper';
}

export function sessionOf(state: PlaygroundState, { host, brokerId }: GridColumn) {
  const { view, focus } = state;
  const broker = brokerByHost(view, host);
  const status = broker === null ? 'none' : sessionStatusOf(view, broker);
  const session = broker?.sessionExpiry ?? focus?.sessions.find((row) => row.brokerId === brokerId);
  const isCurrent = view.metadata.controller === brokerId || !view.metadata.known;
  return {
    status,
    session: status === 'healthy' ? (session ?? UNTIMED) : status === 'silent' ? session : undefined,
    secondsLeft:
      status === 'silent' && session !== undefined
        ? Math.max(0, Math.ceil((session.atUs - view.nowUs) / SECOND_US))
        : null,
    controller: broker?.isController === true ? (isCurrent ? 'current' : 'stale') : null,
    isStopping: broker?.process === 'stopping',
    wording: wordingOf(state),
    peer: view.quorum.servers.find(({ role }) => role === 'leading')?.host ?? host,
  } as const;
}

/** Returns a broker's session with the control plane, and the words for it. */
export function useSession(column: GridColumn) {
  const { stage } = usePanelStrings();
  const { strip } = stage.simple;
  const session = usePlayground(useShallow((state) => sessionOf(state, column)));
  const { status, secondsLeft, isStopping, wording } = session;
  const text =
    secondsLeft !== null
      ? strip.short.expiresIn(secondsLeft)
      : status === 'expired' || status === 'none'
        ? strip.short[status][wording]
        : isStopping
          ? stage.processes.stopping
          : strip[status];
  return { ...session, text };
}
