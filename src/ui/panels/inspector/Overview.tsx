import type { Selected } from '../../../scenario/links/view-state.ts';
import { Pairs } from '../../components/Pairs.tsx';
import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { MemberControls } from '../clients/MemberControls.tsx';
import { LinkDetails, MachineDetails, MessageDetails } from '../DetailsPanel.tsx';
import { ClientsPanel, ListingPanel, StatesPanel } from './lazy-contents.ts';
import { PartitionPanel } from './PartitionPanel.tsx';
import { ClusterOverview, TopicOverview } from './ClusterOverview.tsx';
import { Fold, SubjectLink } from '../../subject/OverviewParts.tsx';
import { ControlPlaneSections, QuorumOverview } from './QuorumOverview.tsx';
import { useHostsOf } from '../../subject/use-subject.ts';

/** The Overview tab of a thing that exists. */
export function Overview({ subject }: { readonly subject: Selected | null }) {
  switch (subject?.kind) {
    case undefined:
      return <ClusterOverview />;
    case 'partition':
      return <PartitionPanel partitionKey={subject.key} />;
    case 'topic':
      return <TopicOverview topic={subject.topic} />;
    case 'quorum':
      return <QuorumOverview />;
    case 'machine':
      return <MachineOverview subject={subject} />;
    case 'group':
      return <GroupOverview subject={subject} />;
    case 'link':
      return <LinkDetails a={subject.a} b={subject.b} />;
    case 'message':
      return <MessageDetails id={subject.id} />;
  }
}

function MachineOverview({ subject }: { readonly subject: Extract<Selected, { kind: 'machine' }> }) {
  const { inspector, panel } = usePanelStrings();
  const { host } = subject;
  const client = usePlayground(({ view }) => {
    if (view.producers.some((row) => row.host === host)) return 'producer';
    return view.consumers.some((row) => row.host === host && row.group === null) ? 'consumer' : null;
  });
  const group = usePlayground(({ view }) => view.consumers.find((row) => row.host === host)?.group ?? null);
  const hasCode = usePlayground(({ view }) =>
    [...view.consumers, ...(view.applications?.instances ?? [])].some((row) => row.host === host),
  );
  const hasStates = usePlayground(({ view }) =>
    [...view.brokers, ...view.quorum.servers, ...view.producers, ...view.consumers].some((row) => row.host === host),
  );
  return (
    <div className="stack">
      {client === null ? null : <ClientsPanel client={{ kind: client, host }} />}
      {group === null ? null : <MemberControls groupId={group} />}
      <MachineDetails host={host} />
      <ControlPlaneSections host={host} />
      {hasCode ? (
        <Fold title={panel.tabs.code} section="code">
          <ListingPanel host={host} />
        </Fold>
      ) : null}
      {hasStates ? (
        <Fold title={inspector.states} section="states">
          <StatesPanel subject={subject} />
        </Fold>
      ) : null}
    </div>
  );
}

function GroupOverview({ subject }: { readonly subject: Extract<Selected, { kind: 'group' }> }) {
  const { inspector, clients, details, stage } = usePanelStrings();
  const { group } = subject;
  const hosts = useHostsOf(subject) ?? [];
  const share = usePlayground(({ view }) => view.shareGroups.find(({ groupId }) => groupId === group));
  const isShared = usePlayground(({ view }) => view.consumers.some((row) => row.share?.spec.group === group));
  const members = (
    <p className="sec subject-links">
      {hosts.map((host) => (
        <SubjectLink key={host} to={{ kind: 'machine', host }}>
          {host}
        </SubjectLink>
      ))}
    </p>
  );
  if (share === undefined && !isShared)
    return (
      <div className="stack">
        <ClientsPanel client={subject} />
        {hosts.length === 0 ? null : <Fold title={inspector.eachMember}>{members}</Fold>}
      </div>
    );
  const coordinator = share?.coordinator ?? null;
  return (
    <div className="stack">
      <section className="sec">
        <h3>{stage.partitions.group.shareName(group)}</h3>
        <Pairs
          rows={[
            [clients.coordinator, coordinator === null ? details.none : stage.broker(coordinator)],
            [inspector.topics, share?.topics.join(', ') ?? details.none],
          ]}
        />
        <p className="note">{stage.partitions.group.shareNote}</p>
      </section>
      {members}
    </div>
  );
}
