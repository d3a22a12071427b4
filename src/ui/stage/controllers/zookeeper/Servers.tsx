import { memo } from 'react';
import { majorityOf } from '../../../../projection/quorum/raft-view.ts';
import type { EnsembleView, WriteView } from '../../../../projection/quorum/ensemble-view.ts';
import { canElectQuorumLeader } from '../../../../projection/story/narration/server-progress.ts';
import { hasQuorum, type QuorumServerView } from '../../../../projection/view.ts';
import { Icon } from '../../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { Rect } from '../../../layout/geometry.ts';
import { machineAppearance } from '../../shared/appearance.ts';
import { ProcessButton } from '../../shared/CardParts.tsx';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { MachineName } from '../parts/MachineName.tsx';
import type { EnsembleFrame } from './ensemble-frame.ts';

interface ServersProps extends Pick<EnsembleView, 'write' | 'zxids'> {
  readonly frame: EnsembleFrame;
}

/** Draws the ensemble's servers, and how many of them have the write that the leader is committing. */
export const Servers = memo(function Servers({ frame, write, zxids }: ServersProps) {
  const strings = usePanelStrings().controllers.ensemble;
  const servers = usePlayground(({ view }) => view.quorum.servers);
  const outage = usePlayground(({ view }) =>
    hasQuorum(view.quorum) ? null : canElectQuorumLeader(view) ? 'electing' : 'noMajority',
  );
  const subject = useSubject({ kind: 'ensemble' });
  const [needed, count] = [majorityOf(servers.length), servers.length];
  const pending = write?.isCommitted === false ? write : null;
  return (
    <>
      <header className="ensemble-head" style={boxStyle(frame.head)} data-subject={subject}>
        <h3>{strings.title}</h3>
        {pending !== null ? (
          <p className="pending-write" data-write={pending.zxid}>
            {strings.pending(pending.serverIds.length, count, needed)}
          </p>
        ) : (
          <p className={outage === null ? 'control-note' : 'control-note bad'}>
            {outage === null ? strings.rule(needed, count) : strings[outage]}
          </p>
        )}
      </header>
      {servers.map((server, i) => {
        const box = frame.servers[i];
        return box && <Server key={server.host} {...{ box, server, write }} zxid={zxids[server.host]} />;
      })}
    </>
  );
});

interface ServerProps {
  readonly box: Rect;
  readonly server: QuorumServerView;
  readonly zxid: number | undefined;
  readonly write: WriteView | null;
}

const MIN_WIDTH_FOR_ICONS = 205;
const MIN_WIDTH_FOR_ROLE = 140;

function Server({ box, server, zxid, write }: ServerProps) {
  const { stage, controllers } = usePanelStrings();
  const strings = controllers.ensemble;
  const { host, serverId, role, process, votedFor } = server;
  const appearance = usePlayground(({ view }) => machineAppearance(server, view.quorum.servers, view.links));
  const chosen = usePlayground(({ view }) => view.quorum.servers.find((row) => row.serverId === votedFor)?.host);
  const subject = useSubject({ kind: 'machine', host });
  const hasWrite = write?.serverIds.includes(serverId) === true;
  const isRunning = process === 'running' && role !== 'none';
  return (
    <section
      className={`zookeeper-server ${appearance}${box.width < MIN_WIDTH_FOR_ICONS ? ' narrow-card' : ''}${box.width < MIN_WIDTH_FOR_ROLE ? ' tiny-card' : ''}`}
      style={boxStyle(box)}
      aria-label={host}
      data-server={serverId}
      data-subject={subject}
    >
      <MachineName host={host} name={host} appearance={appearance} />
      <span className={`server-role ${isRunning ? role : 'none'}`}>
        {isRunning ? strings.roles[role] : stage.processes[process]}
      </span>
      <p className="zxid">
        {zxid === undefined ? null : role === 'looking' && chosen !== undefined ? (
          <span>{strings.votesFor(chosen)}</span>
        ) : (
          <span className="mono">{`zxid 0x${zxid.toString(16)}`}</span>
        )}
        {write === null || zxid === undefined || !(hasWrite || !write.isCommitted) ? null : (
          <span
            className={hasWrite ? 'has-write' : 'awaits-write'}
            role="img"
            aria-label={hasWrite ? strings.hasWrite : strings.awaitsWrite}
            title={hasWrite ? strings.hasWrite : strings.awaitsWrite}
          >
            <Icon name={hasWrite ? 'check' : 'hourglass'} size={12} />
          </span>
        )}
      </p>
      <ProcessButton machine={server} name={host} ends="kill" />
    </section>
  );
}
