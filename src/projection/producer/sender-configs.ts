import { settingsOf } from '../../engine/client/producer/producer-settings.ts';
import { hasMoreRecords } from '../../engine/client/producer/workload.ts';
import { configNumber, PRODUCER_DEFAULTS } from '../../engine/client/shared/client-configs.ts';
import { producerInProcess } from '../../engine/machine/process-kinds.ts';
import { programOf, type Runner } from '../../engine/machine/runner.ts';
import type { SenderConfigs } from '../sender-configs-view.ts';

/** Returns a producer's configs. One that is down has those with which it would start. */
export function senderConfigsOf(runner: Runner): SenderConfigs | null {
  const program = programOf(runner);
  const running = producerInProcess(runner.state.process.state);
  const config = running?.config ?? (program.kind === 'producer' ? program.config : null);
  if (config === null) return null;
  const { lingerMs, compression, bufferBytes, maxInFlight, acks, idempotence, transactionalId } = settingsOf(
    config.configs,
  );
  const hasFinished = running !== null && !hasMoreRecords(running);
  const recordsPerSecond = hasFinished ? 0 : config.workload.recordsPerSecond;
  return {
    // The settings raise 0 to 1.
    batchSizeBytes: configNumber(config.configs, PRODUCER_DEFAULTS, 'batch.size'),
    lingerMs,
    codec: compression.codec,
    bufferBytes,
    maxInFlight,
    acks,
    isIdempotent: idempotence,
    isTransactional: transactionalId !== null,
    ...(runner.environment.spec.profile.hardware !== null && { isUnderLoad: true }),
    recordsPerSecond: program.kind === 'producer' ? recordsPerSecond : null,
  };
}
