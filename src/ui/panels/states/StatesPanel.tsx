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
import { brokerByHost, focusKey } from '../../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { StateCard } from './StateCard.tsx';
import type { Selected } from '../../../scenario/links/view-state.ts';
import { useHostsOf } from '../../subject/use-subject.ts';

/** Shows the engine's state machines for a machine or a partition. A broker's include those of the focused partition. */
export function StatesPanel({ subject }: { readonly subject: Extract<Selected, { kind: 'machine' | 'partition' }> }) {
  const hosts = useHostsOf(subject) ?? [];
  // Only a ZooKeeper-mode controller has state machines for partitions and replicas.
  const key = usePlayground((state) => {
    if (state.view.run.mode === 'kraft') return null;
    if (subject.kind === 'partition') return subject.key;
    return brokerByHost(state.view, subject.host) === null ? null : focusKey(state);
  });
  return (
    <div className="stack">
      {subject.kind === 'machine' || key === null
        ? hosts.map((host) => <MachineStates key={host} host={host} />)
        : null}
      {key === null ? null : <PartitionStates focus={key} />}
    </div>
  );
}

function MachineStates({ host }: { readonly host: string }) {
  const strings = useStrings();
  const broker = usePlayground((state) => state.view.brokers.find((row) => row.host === host) ?? null);
  const client = usePlayground(
    ({ view }) =>
      [...view.producers, ...view.consumers, ...view.quorum.servers].find((row) => row.host === host) ?? null,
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
function PartitionStates({ focus }: { readonly focus: string }) {
  const { playground } = usePage();
  const strings = useStrings();
  const states = usePlayground(
    ({ controllers }) => (controllers?.find((one) => one.isElected) ?? controllers?.[0])?.focus ?? null,
  );
  useEffect(() => playground.watchControllers({ focus }), [playground, focus]);
  if (states?.key !== focus) return <p className="empty">{strings.charts.noController}</p>;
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
