import type { ProcessorView } from '../../../projection/machines-view.ts';
import { Icon } from '../../components/Icon.tsx';
import { useStrings } from '../../context/playground-context.tsx';
import { shortValue } from '../shared/short-value.ts';

/** Shows how far a processor has come with its batch. */
export function ProcessorSteps({
  host,
  processor: { step, isTransactional, readValues, writtenCount, commitOffsets, error },
}: {
  readonly host: string;
  readonly processor: ProcessorView;
}) {
  const { processor } = useStrings().stage.partitions;
  if (step === 'starting' || step === 'fenced') return null;
  if (step === 'aborting')
    return (
      <p className="note bad">
        {processor.aborting} {error}
      </p>
    );
  const current = { reading: 0, processing: 1, writing: 1, committing: 2 }[step];
  const read =
    readValues.length > 2
      ? processor.records(readValues.length)
      : readValues.map((value) => shortValue(value, 70)).join(', ');
  const offsets = commitOffsets.length === 1 ? (commitOffsets[0]?.offset ?? null) : null;
  const rows = [
    [processor.read, current === 0 ? processor.waiting : read],
    [processor.write, current === 0 ? '' : processor.written(writtenCount, readValues.length)],
    [processor.commit, processor.commits(isTransactional, current === 0 ? null : offsets)],
  ];
  return (
    <ol className="processor-steps" data-anchor={`work ${host}`}>
      {rows.map(([name, detail], i) => (
        <li key={name} aria-current={i === current ? 'step' : undefined}>
          {i > current ? <i /> : <Icon name={i < current ? 'check' : 'clock'} size={12} />}
          <b>{name}</b> <span>{detail}</span>
        </li>
      ))}
    </ol>
  );
}
