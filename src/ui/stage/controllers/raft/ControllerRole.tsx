import { isDown } from '../../../../projection/leading-replica.ts';
import type { RaftNodeView } from '../../../../projection/quorum/raft-view.ts';
import { cannotFetch } from '../../../../projection/quorum/raft-status.ts';
import { canVote, type QuorumServerView } from '../../../../projection/view.ts';
import { Icon } from '../../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { PanelDictionary } from '../../../i18n/panel-strings-en.ts';
import { SessionRing } from '../../simple/ControllerStrip.tsx';

type Strings = PanelDictionary['controllers'];

interface ControllerRoleProps {
  readonly node: RaftNodeView;
  readonly server: QuorumServerView;
  readonly leaderId: number | null;
  readonly showsDetails: boolean;
  readonly isShort: boolean;
}

const SECOND_US = 1_000_000;

/** Shows a controller's role, and either its epoch or the time until it starts an election. */
export function ControllerRole({ node, server, leaderId, showsDetails, isShort }: ControllerRoleProps) {
  const strings = usePanelStrings().controllers;
  const timer = server.process === 'paused' ? null : node.timer;
  const secondsLeft = usePlayground(({ view }) =>
    timer !== null && cannotFetch(view, node) ? Math.max(0, Math.ceil((timer.atUs - view.nowUs) / SECOND_US)) : null,
  );
  const isBroker = usePlayground(({ view }) => view.brokers.some(({ host }) => host === node.host));
  const role = roleOf(node, server, leaderId);
  const text = role === 'voted' ? strings.votedFor(node.votedFor ?? -1) : strings.roles[role];
  return (
    <p className="controller-role">
      <span className={`role-chip ${CHIPS[role]}`} data-role={role}>
        {role === 'active' && !isShort ? <Icon name="hexagon" size={12} /> : null}
        {text}
      </span>
      {timer === null || showsDetails || (isShort && node.role !== 'Follower') ? null : (
        <span className={secondsLeft === null ? 'fetch-timer' : 'fetch-timer late'} title={strings.timerHint}>
          <SessionRing session={timer} />
        </span>
      )}
      {showsDetails ? (
        <span>{strings.status.offsets(node.highWatermark, node.logEndOffset)}</span>
      ) : secondsLeft === null ? (
        <span>{statusText(node, server, { isShort, isBroker }, strings)}</span>
      ) : (
        <b role="timer">{(isShort ? strings.status.seconds : strings.status.timesOut)(secondsLeft)}</b>
      )}
    </p>
  );
}

type Role = keyof Strings['roles'] | 'voted';

const CHIPS: Readonly<Record<Role, string>> = {
  active: 'active',
  stale: 'stale',
  standby: 'control',
  prospective: 'control',
  candidate: 'control',
  voted: 'control',
  unattached: '',
  resigned: '',
  observer: '',
  starting: '',
  down: 'out',
};

function roleOf({ role, id, votedFor }: RaftNodeView, server: QuorumServerView, leaderId: number | null): Role {
  if (role === null) return isDown(server) ? 'down' : 'starting';
  if (role === 'Leader') return id === leaderId ? 'active' : 'stale';
  if (!canVote(server)) return 'observer';
  if (role === 'Unattached') return votedFor === null || votedFor === id ? 'unattached' : 'voted';
  return ({ Follower: 'standby', Prospective: 'prospective', Candidate: 'candidate', Resigned: 'resigned' } as const)[
    role
  ];
}

function statusText(
  { id, role, epoch, leaderId, logEndOffset }: RaftNodeView,
  server: QuorumServerView,
  { isShort, isBroker }: { readonly isShort: boolean; readonly isBroker: boolean },
  { status }: Strings,
): string {
  if (server.process === 'paused') return status.paused;
  if (role === null && logEndOffset === 0) return status.emptyDisk;
  if (role === null && leaderId === id && !isShort) return status.wasActive(epoch);
  if (role === null && isDown(server) && canVote(server)) return status.stillVoter;
  if (role !== null && server.hasLostVote === true) return isShort ? status.newDisk : status.oldDiskVotes;
  if (role !== null && server.isObserver === true) return status.noVote;
  return isBroker && !isShort && (role === 'Leader' || role === 'Follower')
    ? status.combined(epoch)
    : status.epoch(epoch);
}
