import { useState } from 'react';
import { previewElections, type ElectionPreview } from '../../projection/topics/elections.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import type { Dictionary } from '../i18n/en.ts';
import { Modal } from '../components/Modal.tsx';
import { Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';

type ElectionType = 'PREFERRED' | 'UNCLEAN';

/** Offers both election types with a preview, so that the user sees the cost of an unclean election beforehand. */
export function ElectLeaderDialog() {
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  const view = usePlayground((state) => state.view);
  const [type, setType] = useState<ElectionType>('PREFERRED');
  const { progress, give } = useCommand('byKafka');
  if (partition === null) return null;
  const outlook = previewElections(view, partition);
  const options: readonly {
    readonly type: ElectionType;
    readonly title: string;
    readonly text: string;
    readonly isBad: boolean;
  }[] = [
    {
      type: 'PREFERRED',
      title: strings.operator.preferred,
      text: preferredText(strings, outlook.preferred),
      isBad: outlook.preferred.outcome === 'emptyDisk',
    },
    {
      type: 'UNCLEAN',
      title: strings.operator.unclean,
      text: uncleanText(strings, outlook.unclean),
      isBad: outlook.unclean.outcome === 'unclean',
    },
  ];
  return (
    <Modal
      help="learn/faults"
      title={strings.operator.electOf(partition.key)}
      submit={strings.operator.electNow}
      disabled={progress.step === 'waiting'}
      onSubmit={() =>
        give({ type: 'electLeaders', electionType: type, topic: partition.topic, partition: partition.partition })
      }
    >
      <div className="options" role="radiogroup" aria-label={strings.operator.electOf(partition.key)}>
        {options.map((option) => (
          <button
            key={option.type}
            type="button"
            role="radio"
            aria-checked={type === option.type}
            className="option"
            onClick={() => setType(option.type)}
          >
            <b>{option.title}</b>
            <span className={option.isBad ? 'outlook bad' : 'outlook'}>{option.text}</span>
          </button>
        ))}
      </div>
      {view.quorum.inQuorumCount === 0 ? (
        <p className="outlook bad">{strings.modes[view.run.mode].electWithoutQuorum}</p>
      ) : null}
      <Progress progress={progress} />
    </Modal>
  );
}

function preferredText({ operator }: Dictionary, { brokerId, outcome }: ElectionPreview['preferred']): string {
  return {
    leads: operator.preferredLeads,
    free: operator.preferredFree,
    refused: operator.preferredOut,
    emptyDisk: operator.preferredEmpty,
  }[outcome](brokerId);
}

function uncleanText({ operator }: Dictionary, outlook: ElectionPreview['unclean']): string {
  switch (outlook.outcome) {
    case 'notNeeded':
      return operator.uncleanNotNeeded(outlook.brokerId);
    case 'inSync':
      return operator.uncleanInSync(outlook.brokerId);
    case 'nobody':
      return operator.uncleanNoCandidate;
    case 'unclean':
      return outlook.lostCount === 0
        ? operator.uncleanCheap(outlook.brokerId)
        : operator.uncleanCosts(outlook.brokerId, outlook.lostCount);
  }
}
