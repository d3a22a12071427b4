import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { isDown } from '../../../projection/leading-replica.ts';
import { voterCountOf, type QuorumServerView, type QuorumView } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { Dictionary } from '../../i18n/en.ts';
import { serverRoleText } from '../../i18n/quorum-status.ts';
import { machineAppearance } from '../shared/appearance.ts';
import { LessonMarks, MachineButton, ProcessButton } from '../shared/CardParts.tsx';

/** Shows each controller or ZooKeeper server with its own role, epoch and vote. */
export function QuorumCards() {
  const quorum = usePlayground((state) => state.view.quorum);
  return (
    <div className="simple-quorum">
      {quorum.servers.map((server) => (
        <ServerCard key={server.host} server={server} quorum={quorum} />
      ))}
    </div>
  );
}

interface ServerProps {
  readonly server: QuorumServerView;
  readonly quorum: QuorumView;
}

function ServerCard({ server, quorum }: ServerProps) {
  const strings = useStrings();
  const { stage } = strings;
  const mode = usePlayground((state) => state.view.run.mode);
  const appearance = usePlayground(({ view }) => machineAppearance(server, quorum.servers, view.links));
  const isRunning = appearance === 'live' || appearance === 'isolated';
  const name = nameOf(strings, server, mode);
  const facts = [
    appearance === 'isolated' ? stage.chips.cut : null,
    ...(isDown(server) || server.role === 'none'
      ? []
      : [stage.epoch(server.epoch), voteText(strings, { server, quorum }, mode)]),
  ];
  return (
    <section className="simple-card simple-server" data-role={isRunning ? server.role : 'none'} aria-label={name}>
      <LessonMarks isAt={(target) => target.kind === 'machine' && target.host === server.host} />
      <header>
        <h2>
          <MachineButton host={server.host} name={name} />
        </h2>
        <ProcessButton machine={server} name={name} ends="kill" />
      </header>
      <p>
        <b>{isRunning ? serverRoleText(strings, server, mode) : stage.processes[server.process]}</b>
        {facts.map((fact) => (fact === null ? '' : ` · ${fact}`)).join('')}
      </p>
    </section>
  );
}

function nameOf({ controlPlane }: Dictionary, { serverId, host }: QuorumServerView, mode: ClusterMode): string {
  return mode === 'kraft' ? controlPlane.controller(serverId) : host;
}

function voteText(strings: Dictionary, { server, quorum }: ServerProps, mode: ClusterMode): string | null {
  const { controlPlane } = strings;
  const { candidacy, votedFor } = server;
  if (candidacy !== undefined)
    return controlPlane[candidacy.isPreVote ? 'preVotes' : 'votes'](candidacy.grantedCount, voterCountOf(quorum));
  const chosen = quorum.servers.find(({ serverId }) => serverId === votedFor);
  if (chosen === undefined) return null;
  return chosen === server ? controlPlane.votedForItself : controlPlane.votedFor(nameOf(strings, chosen, mode));
}
