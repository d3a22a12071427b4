import { usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { serverRoleText } from '../../i18n/quorum-status.ts';
import { ControllerPanel, ZnodesPanel } from './lazy-contents.ts';
import { MetadataPanel } from '../metadata/MetadataPanel.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import { Fold, SubjectLink, Table } from '../../subject/OverviewParts.tsx';
import { useRequestedSection } from '../../subject/use-subject.ts';

/** Lists the controllers or the ZooKeeper servers, and shows the metadata that they store. */
export function QuorumOverview() {
  const strings = usePanelStrings();
  const mode = usePlayground(({ view }) => view.run.mode);
  const servers = usePlayground(({ view }) => view.quorum.servers);
  const rows = servers.map((server) => ({
    id: server.host,
    cells: [
      <SubjectLink key="name" to={{ kind: 'machine', host: server.host }}>
        {mode === 'kraft' ? strings.controlPlane.controller(server.serverId) : server.host}
      </SubjectLink>,
      server.process === 'running' ? serverRoleText(strings, server, mode) : strings.stage.processes[server.process],
      server.role === 'none' ? '–' : server.epoch,
    ],
  }));
  return (
    <div className="stack">
      <section className="sec">
        <Table
          columns={[strings.inspector.server, strings.inspector.role, strings.inspector.epoch]}
          firstNumber={2}
          rows={rows}
        />
        <div className="actions">
          <WhyButton question={{ kind: 'quorum' }} about={strings.modes[mode].servers} text={strings.why.quorum} />
          <WhyButton
            question={{ kind: 'controller' }}
            about={strings.modes[mode].servers}
            text={strings.why.controller}
          />
        </div>
      </section>
      <ControlPlaneSections host={null} />
    </div>
  );
}

/** Shows what a machine holds of the control plane, or with null what the whole quorum does. */
export function ControlPlaneSections({ host }: { readonly host: string | null }) {
  const { inspector, panel } = usePanelStrings();
  const mode = usePlayground(({ view }) => view.run.mode);
  const isServer = usePlayground(({ view }) => host === null || view.quorum.servers.some((row) => row.host === host));
  const broker = usePlayground(({ view }) => view.brokers.find((row) => row.host === host)?.isController);
  const section = useRequestedSection();
  const startsOpen = broker === undefined && (mode === 'kraft' || section !== 'controller');
  return (
    <>
      {isServer ? (
        <Fold
          title={mode === 'kraft' ? inspector.metadataLog : panel.tabs.znodes}
          section="metadata"
          startsOpen={startsOpen}
        >
          {mode === 'kraft' ? <MetadataPanel host={host} /> : <ZnodesPanel server={host} />}
        </Fold>
      ) : null}
      {mode === 'zookeeper' && (host === null || broker === true) ? (
        <Fold title={panel.tabs.controller} section="controller">
          <ControllerPanel host={host} />
        </Fold>
      ) : null}
    </>
  );
}
