import {
  CONSUMER_GROUP_TRANSITIONS,
  GROUP_TRANSITIONS,
  type ConsumerGroupState,
  type GroupState,
  type GroupView,
} from '../../../projection/groups-view.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import { usePage, usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { StateChart } from '../controller/StateChart.tsx';
import { AssignorTable } from './AssignorTable.tsx';
import { ConsumerConfigs } from './ConsumerConfigs.tsx';
import { LagSection } from './LagSection.tsx';
import { MemberControls } from './MemberControls.tsx';
import { Members } from './Members.tsx';
import { ProtocolSection } from './ProtocolSection.tsx';
import { RebalanceSection } from './RebalanceSection.tsx';
import { LastReadSection } from './LastReadSection.tsx';
import { StartFailure } from '../../components/StartFailure.tsx';
import { useGuard } from '../../components/use-guard.ts';

/** Shows a consumer group's assignments, idle members, lag and last rebalance. */
export function GroupSection({ groupId }: { readonly groupId: string }) {
  const guard = useGuard();
  const { playground } = usePage();
  const strings = usePanelStrings();
  const group = usePlayground((state) => state.view.groups.find((row) => row.groupId === groupId) ?? null);
  const rebalance = usePlayground((state) => state.clients?.rebalance ?? null);
  const { clients } = strings;
  return (
    <>
      <section className="stack sec">
        <h3 className="f15">
          {groupId}
          <small key={group?.state}>{group === null ? clients.noGroupYet : clients.groupIs[group.state]}</small>
        </h3>
        {group === null ? null : <GroupSummary group={group} />}
        <Members groupId={groupId} group={group} />
        <FailedMembers groupId={groupId} />
        <div className="actions">
          <button
            type="button"
            className="btn"
            {...guard('clients')}
            onClick={() => setUiState(playground.store, { dialog: 'addConsumer' })}
          >
            <Icon name="plus" size={12} />
            {clients.addMember}
          </button>
          <button
            type="button"
            className="btn"
            disabled={group === null}
            {...guard('admin')}
            onClick={() => setUiState(playground.store, { dialog: 'resetOffsets' })}
          >
            <Icon name="previous" size={12} />
            {clients.resetOffsets}
          </button>
        </div>
      </section>
      <LastReadSection hosts={group?.members.map(({ host }) => host) ?? []} />
      <MemberControls groupId={groupId} />
      {group === null ? null : (
        <LagSection reader={{ kind: 'group', groupId, partitions: group.offsets.map((offset) => offset.key) }} />
      )}
      {rebalance === null ? null : <RebalanceSection rebalance={rebalance} />}
      {group?.protocol === 'classic' ? <AssignorTable group={group} /> : null}
      <ConsumerConfigs groupId={groupId} />
      {group === null ? null : <ProtocolSection protocol={group.protocol} />}
      {group === null ? null : <GroupChart group={group} />}
    </>
  );
}

/** Lists the group's consumers that failed to start, which never become members. */
function FailedMembers({ groupId }: { readonly groupId: string }) {
  const consumers = usePlayground((state) => state.view.consumers);
  return consumers
    .filter(({ group, startFailure }) => group === groupId && startFailure !== undefined)
    .map(({ host }) => (
      <div key={host}>
        <b>{host}</b>
        <StartFailure host={host} />
      </div>
    ));
}

function GroupSummary({ group }: { readonly group: GroupView }) {
  const strings = usePanelStrings();
  const { clients, details } = strings;
  return (
    <>
      <dl className="facts group-facts">
        <div>
          <dt>{clients.generation}</dt>
          <dd>{group.generationId}</dd>
        </div>
        <div>
          <dt>{clients.assignor}</dt>
          <dd className="mono">{group.protocolName ?? '–'}</dd>
        </div>
        <div>
          <dt>{clients.coordinator}</dt>
          <dd>{group.coordinator ?? details.none}</dd>
        </div>
        <div>
          <dt>{clients.lag}</dt>
          <dd>{group.lag}</dd>
        </div>
      </dl>
      <p className="note">{clients.lagSinceCommit}</p>
    </>
  );
}

const NO_STATES: Readonly<Record<GroupState, number>> = {
  Empty: 0,
  PreparingRebalance: 0,
  CompletingRebalance: 0,
  Stable: 0,
  Dead: 0,
};
const NO_CONSUMER_GROUP_STATES: Readonly<Record<ConsumerGroupState, number>> = {
  Empty: 0,
  Assigning: 0,
  Reconciling: 0,
  Stable: 0,
};

function GroupChart({ group: { protocol, state } }: { readonly group: GroupView }) {
  const strings = usePanelStrings();
  return (
    <section className="sec">
      <h3>{strings.clients.groupStates}</h3>
      {protocol === 'classic' ? (
        <StateChart chart={GROUP_TRANSITIONS} counts={{ ...NO_STATES, [state]: 1 }} ringed={{}} isSingleItem />
      ) : (
        <StateChart
          chart={CONSUMER_GROUP_TRANSITIONS}
          counts={{ ...NO_CONSUMER_GROUP_STATES, [state]: 1 }}
          ringed={{}}
          isSingleItem
        />
      )}
    </section>
  );
}
