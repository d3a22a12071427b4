import type { ReactNode } from 'react';
import { highWatermarkOf } from '../../../projection/committed.ts';
import { diagnosisOf } from '../../../projection/diagnosis/diagnose.ts';
import { isDown, type ReplicaRow } from '../../../projection/leading-replica.ts';
import { isAbandonedLeader, isStaleReplica } from '../../../projection/stale-replicas.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { usePage, usePanelStrings, usePlayground } from '../../context/playground-context.tsx';
import { Term } from '../../glossary/Prose.tsx';
import { SubjectLink, Table } from '../../subject/OverviewParts.tsx';

interface ControllersViewProps {
  readonly partition: PartitionView;
  readonly minIsr: number | undefined;
}

/** Shows a partition's committed metadata. */
export function ControllersView({ partition, minIsr }: ControllersViewProps) {
  const { inspector, panel, details } = usePanelStrings();
  const lastKnown = usePlayground(({ view }) =>
    diagnosisOf(partition, view).kind === 'unavailable' ? highWatermarkOf(view, partition.key) : null,
  );
  const { leader, leaderEpoch, replicas, isr, elr } = partition;
  const listed = (ids: readonly number[]): ReactNode => (ids.length === 0 ? details.none : <b>{ids.join(', ')}</b>);
  return (
    <>
      <dl className="pairs controllers-view">
        <div>
          <dt>
            <Term id="leader" text={panel.leader} isStop={false} />
          </dt>
          <dd>
            <b>{leader === null || leader < 0 ? details.none : panel.lensBroker(leader)}</b>,{' '}
            <Term id="leaderEpoch" text={inspector.leaderEpoch(leaderEpoch)} isStop={false} />
          </dd>
        </div>
        <div>
          <dt>
            <Term id="replica" text={inspector.replicas} isStop={false} />
          </dt>
          <dd>{listed(replicas)}</dd>
        </div>
        <div>
          <dt>
            <Term id="isr" text={panel.isr} isStop={false} />
          </dt>
          <dd>
            {listed(isr.toSorted((a, b) => a - b))}
            {minIsr === undefined ? null : ` (${inspector.minIsr(minIsr)})`}
          </dd>
        </div>
        {elr === undefined ? null : (
          <div>
            <dt>
              <Term id="elr" text={inspector.elr} isStop={false} />
            </dt>
            <dd>{listed(elr.toSorted((a, b) => a - b))}</dd>
          </div>
        )}
      </dl>
      {lastKnown === null ? null : <p className="overview-note unavailable">{inspector.lastKnown(lastKnown)}</p>}
    </>
  );
}

interface OwnViewsProps {
  readonly partition: PartitionView;
  readonly rows: readonly ReplicaRow[];
}

/** Shows each replica's own role, high watermark and log end offset, and explains stale metadata. */
export function OwnViews({ partition, rows }: OwnViewsProps) {
  const { playground } = usePage();
  const { inspector, stage, panel, why } = usePanelStrings();
  const stale = rows.filter((row) => isStaleReplica(row, partition));
  const tableRows = rows.map((row) => {
    const { host, brokerId, process } = row.broker;
    const role = isDown(row.broker) ? inspector.down(stage.processes[process]) : inspector.roles[row.replica.role];
    const text = stale.includes(row) ? inspector.stale(role) : role;
    const cells = [
      <SubjectLink key="name" to={{ kind: 'machine', host }}>
        {stage.broker(brokerId)}
      </SubjectLink>,
      <button
        key="role"
        type="button"
        className={stale.includes(row) ? 'own-view stale' : 'own-view'}
        title={inspector.whyInIsr}
        aria-label={`${why.ask} ${panel.lensBroker(brokerId)}, ${text}`}
        onClick={() => playground.requestExplanation({ kind: 'replica', key: partition.key, brokerId })}
      >
        {text}
      </button>,
      row.replica.highWatermark,
      row.replica.logEndOffset,
    ];
    return { id: host, cells };
  });
  return (
    <>
      <Table columns={[inspector.replica, inspector.ownView, 'HW', 'LEO']} firstNumber={2} rows={tableRows} />
      {rows.some(({ broker }) => isDown(broker)) ? <p className="note">{inspector.fromDisk}</p> : null}
      {stale.map((row) => (
        <p key={row.broker.host} className="overview-note stale">
          <b>{inspector.hasStaleMetadata(row.broker.brokerId)}</b>{' '}
          {row.replica.role === 'follower'
            ? inspector.staleFollower(row.replica.leader, row.replica.leaderEpoch)
            : inspector[isAbandonedLeader(row, rows) ? 'abandonedLeader' : 'staleLeader'](row.replica.leaderEpoch)}
        </p>
      ))}
    </>
  );
}
