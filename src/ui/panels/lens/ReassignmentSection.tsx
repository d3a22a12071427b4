import { useMemo } from 'react';
import { latestReassignment, type ReassignmentEpoch } from '../../../projection/topics/reassignment.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { Icon } from '../../components/Icon.tsx';
import { NoWrapNames } from '../../components/NoWrapNames.tsx';
import type { Dictionary } from '../../i18n/en.ts';

/** How long a finished reassignment stays visible. */
const VISIBLE_FOR_US = 60_000_000;

/** Shows a reassignment's added and removed replicas and its leader epochs. */
export function ReassignmentSection({ partition }: { readonly partition: PartitionView }) {
  const strings = useStrings();
  const events = usePlayground((state) => state.view.events);
  const { topic, partition: number } = partition;
  const move = useMemo(() => latestReassignment(events, { topic, partition: number }), [events, topic, number]);
  const endedUs = move?.endedUs ?? null;
  const isPast = usePlayground((state) => endedUs !== null && state.view.nowUs - endedUs > VISIBLE_FOR_US);
  if (move === null || isPast) return null;
  return (
    <section className="sec move">
      <h3>
        <Icon name={move.isDone ? 'check' : 'move'} size={14} />
        {move.isCancelled ? strings.operator.takenBack : move.isDone ? strings.operator.moved : strings.operator.moving}
        <small>{[...move.comes.map((id) => `+${id}`), ...move.goes.map((id) => `−${id}`)].join('  ')}</small>
      </h3>
      <ol className="stack why">
        {move.epochs.map((one, i) => (
          <li key={one.leaderEpoch} className={move.isDone && i === move.epochs.length - 1 ? 'now' : undefined}>
            <b>
              <NoWrapNames text={strings.stage.epoch(one.leaderEpoch)} />
            </b>
            : <NoWrapNames text={stepText(strings, one)} />
          </li>
        ))}
        {move.isDone || partition.adding.every((id) => partition.isr.includes(id)) ? null : (
          <li className="now">
            {strings.operator.waitsToCatchUp}
            <CatchingUp partition={partition} />
          </li>
        )}
      </ol>
    </section>
  );
}

function stepText({ operator }: Dictionary, { step }: ReassignmentEpoch): string {
  switch (step.type) {
    case 'copies':
      return operator.epochSteps.copies;
    case 'announced':
      return operator.epochSteps.announced;
    case 'leads':
      return operator.epochSteps.leads(step.leader);
    case 'leaves':
      return operator.epochSteps.leaves(step.brokers.join(', '));
  }
}

/** Shows the progress of the replicas being added. */
function CatchingUp({ partition }: { readonly partition: PartitionView }) {
  const strings = useStrings();
  const brokers = usePlayground((state) => state.view.brokers);
  const endOn = (id: number | null): number =>
    brokers.find((broker) => broker.brokerId === id)?.replicas.find((replica) => replica.key === partition.key)
      ?.logEndOffset ?? 0;
  return (
    <>
      {partition.adding.map((id) => (
        <div key={id}>
          <NoWrapNames text={strings.operator.catchesUp(id, endOn(id), endOn(partition.leader))} />
        </div>
      ))}
    </>
  );
}
