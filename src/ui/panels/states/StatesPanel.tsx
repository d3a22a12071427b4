import { useEffect } from 'react';
import {
  CONSUMER_GROUP_TRANSITIONS,
  GROUP_TRANSITIONS,
  MEMBER_TRANSITIONS,
  PARTITION_TRANSITIONS,
  PROCESS_CHART,
  REPLICA_TRANSITIONS,
  SESSION_CHART,
} from '../../../projection/states/machine-charts.ts';
import type { GroupView } from '../../../projection/groups-view.ts';
import { focusKey } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { StateCard } from './StateCard.tsx';

/** Shows the engine's state machines for the selected machine and the focused partition. */
export function StatesPanel() {
  const strings = useStrings();
  const host = usePlayground(({ uiState: look }) => (look.selected?.kind === 'machine' ? look.selected.host : null));
  const mode = usePlayground((state) => state.view.run.mode);
  return (
    <div className="stack">
      <p className="sec dim">{strings.charts.hint}</p>
      {host === null ? null : <MachineStates key={host} host={host} />}
      {mode === 'zookeeper' ? <PartitionStates /> : null}
    </div>
  );
}

function MachineStates({ host }: { readonly host: string }) {
  const strings = useStrings();
  const broker = usePlayground((state) => state.view.brokers.find((row) => row.host === host) ?? null);
  const client = usePlayground(
    ({ view }) =>
      view.producers.find((row) => row.host === host) ?? view.consumers.find((row) => row.host === host) ?? null,
  );
  const member = usePlayground((state) => state.view.consumers.find((row) => row.host === host)?.member ?? null);
  const group = usePlayground(({ view }) => {
    const id = view.consumers.find((row) => row.host === host)?.group;
    return view.groups.find((row) => row.groupId === id) ?? null;
  });
  const process = broker?.process ?? client?.process;
  const name = broker === null ? host : strings.stage.broker(broker.brokerId);
  return (
    <>
      {process === undefined ? null : (
        <StateCard title={strings.charts.process(name)} chart={PROCESS_CHART} state={process} />
      )}
      {broker === null || broker.registration !== undefined ? null : (
        <StateCard title={strings.charts.session(name)} chart={SESSION_CHART} state={broker.session} />
      )}
      {member === null ? null : (
        <StateCard title={strings.charts.member(name)} chart={MEMBER_TRANSITIONS} state={member.state} />
      )}
      {group === null ? null : <GroupStates group={group} />}
    </>
  );
}

function GroupStates({ group: { groupId, protocol, state } }: { readonly group: GroupView }) {
  const strings = useStrings();
  const title = strings.charts.group(groupId);
  if (protocol === 'classic' && state in GROUP_TRANSITIONS.states)
    return <StateCard title={title} chart={GROUP_TRANSITIONS} state={state as keyof typeof GROUP_TRANSITIONS.states} />;
  return (
    <StateCard
      title={title}
      chart={CONSUMER_GROUP_TRANSITIONS}
      state={state as keyof typeof CONSUMER_GROUP_TRANSITIONS.states}
    />
  );
}

/** Shows the partition and replica states as the controller tracks them. */
function PartitionStates() {
  const { playground } = usePage();
  const strings = useStrings();
  const focus = usePlayground(focusKey);
  const states = usePlayground(
    ({ controllers }) => (controllers?.find((one) => one.isElected) ?? controllers?.[0])?.focus ?? null,
  );
  useEffect(() => playground.watchControllers({ focus }), [playground, focus]);
  if (states === null) return <p className="empty">{strings.charts.noController}</p>;
  return (
    <>
      <StateCard
        key={states.key}
        title={strings.charts.partition(states.key)}
        chart={PARTITION_TRANSITIONS}
        state={states.partition}
      />
      {states.replicas.map(({ brokerId, state }) => (
        <StateCard
          key={`${states.key} ${brokerId}`}
          title={strings.charts.replica(states.key, brokerId)}
          chart={REPLICA_TRANSITIONS}
          state={state}
        />
      ))}
    </>
  );
}
