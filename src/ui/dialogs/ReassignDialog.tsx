import { useState } from 'react';
import { aliveBrokers } from '../../projection/topics/alive-brokers.ts';
import { previewReassignment, type ReassignmentPreview } from '../../projection/topics/reassignment.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { Modal } from '../components/Modal.tsx';
import { Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';

/** Selects the brokers for the focused partition and previews the reassignment. */
export function ReassignDialog() {
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  const brokers = usePlayground((state) => state.view.brokers);
  const metadata = usePlayground((state) => state.view.metadata);
  const liveBrokers = aliveBrokers({ metadata, brokers });
  const [target, setTarget] = useState<readonly number[]>(
    () => partition?.replicas.filter((id) => !partition.removing.includes(id)) ?? [],
  );
  const { progress, give } = useCommand('byKafka');
  if (partition === null) return null;
  const plan = previewReassignment(partition, target, { brokers, liveBrokers });
  const toggle = (id: number): void =>
    setTarget(target.includes(id) ? target.filter((one) => one !== id) : [...target, id]);
  return (
    <Modal
      help="learn/faults"
      title={strings.operator.reassignOf(partition.key)}
      submit={strings.operator.move}
      disabled={progress.step === 'waiting'}
      onSubmit={() =>
        give({
          type: 'alterPartitionReassignments',
          topic: partition.topic,
          partition: partition.partition,
          replicas: target,
        })
      }
    >
      <div className="field" role="group" aria-label={strings.operator.pickBrokers}>
        <span>{strings.operator.pickBrokers}</span>
        <div className="broker-picks">
          {brokers.map(({ brokerId, rack }) => {
            const place = target.indexOf(brokerId);
            const notes = [
              rack === null ? '' : strings.operator.onRack(rack),
              liveBrokers.includes(brokerId) ? '' : strings.operator.dead,
            ];
            return (
              <button
                key={brokerId}
                type="button"
                role="checkbox"
                aria-checked={place >= 0}
                className={place === 0 ? 'broker-pick first' : 'broker-pick'}
                onClick={() => toggle(brokerId)}
              >
                <span className="place">
                  {place === 0 ? <Icon name="crown" size={13} /> : place > 0 ? place + 1 : ''}
                </span>
                <span>{strings.stage.broker(brokerId)}</span>
                <small>{notes.filter((note) => note !== '').join(', ')}</small>
              </button>
            );
          })}
        </div>
        <small>{strings.operator.pickHint}</small>
      </div>
      <ul className="plan">
        {planTexts(strings, plan, {
          before: partition.replicas.length - partition.adding.length,
          after: target.length,
        }).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <Progress progress={progress} />
    </Modal>
  );
}

function planTexts(
  { operator }: Dictionary,
  plan: ReassignmentPreview,
  factor: { readonly before: number; readonly after: number },
): readonly string[] {
  const ids = (list: readonly number[]): string => list.join(', ');
  return [
    plan.isSame ? operator.sameReplicas : '',
    plan.comes.length === 0 ? '' : operator.comes(ids(plan.comes)),
    plan.goes.length === 0 ? '' : operator.goes(ids(plan.goes)),
    plan.refused.length === 0 ? '' : operator.deadRefused(ids(plan.refused)),
    plan.awaited.length === 0 ? '' : operator.deadAwaited(ids(plan.awaited)),
    plan.onlyRack === null ? '' : operator.oneRack(plan.onlyRack),
    factor.after === 0 || factor.before === factor.after ? '' : operator.factorChanges(factor.before, factor.after),
  ].filter((text) => text !== '');
}
