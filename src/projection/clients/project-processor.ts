import { isTransactional, NO_BATCH, writtenCount } from '../../engine/client/processor/processor-state.ts';
import { programOf, type Runner } from '../../engine/machine/runner.ts';
import type { ConsumerView } from '../machines-view.ts';
import { topicOf } from '../../engine/client/shared/metadata.ts';
import { offsetsAfter } from '../../engine/client/embedding/input-offsets.ts';

/** Returns what a processor adds to the view of its consumer, and nothing for any other machine. */
export function processorOf(runner: Runner): Pick<ConsumerView, 'processor'> {
  const program = programOf(runner);
  if (program.kind !== 'processor') return {};
  const process = runner.state.process.state;
  const state = process?.kind === 'processor' ? process.state : null;
  const batch = state?.batch ?? NO_BATCH;
  const output =
    state?.clients.producer === 'open' ? topicOf(state.producer.metadata, program.config.spec.outputTopic) : undefined;
  return {
    processor: {
      spec: program.config.spec,
      outputTopic: program.config.spec.outputTopic,
      outputBrokers: output?.partitions.map(({ leader }) => leader) ?? [],
      isTransactional: isTransactional(program.config),
      producerEpoch: state?.producer.transactionManager?.producerEpoch ?? -1,
      step: state?.step ?? 'starting',
      call: batch.call,
      readValues: batch.records.map(({ value }) => value),
      writtenCount: state === null ? 0 : writtenCount(state),
      commitOffsets: offsetsAfter(batch.records).map(({ topic, partition, offset }) => ({
        key: `${topic}-${partition}`,
        offset,
      })),
      error: state?.error ?? null,
    },
  };
}
