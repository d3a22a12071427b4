import { mapKeys } from '../../engine/kernel/persistent-map.ts';
import { programOf, type Runner } from '../../engine/machine/runner.ts';
import { isRemoved } from '../../engine/world/client-machines.ts';
import type { ConsumerView } from '../machines-view.ts';
import type { ProcessView } from '../view.ts';
import { startFailureOf } from './project-machines.ts';

const MAX_VALUE_LENGTH = 80;

/** Returns the view of a share consumer's machine, or an empty array for any other machine. */
export function shareConsumerOf(runner: Runner, process: ProcessView): ConsumerView[] {
  const program = programOf(runner);
  if (program.kind !== 'shareConsumer' || isRemoved(runner)) return [];
  const { host } = runner.environment.spec;
  const { clientId: _clientId, bootstrap: _bootstrap, features: _features, ...spec } = program.config;
  const { topic, processingMs = 0, failEvery = 0, poisonValue } = spec;
  const running = runner.state.process.state;
  const state = running?.kind === 'shareConsumer' ? running.state : null;
  const { records = [], processedCount = 0, failedCount = 0, isPaused = false, closeByUs = null } = state ?? {};
  const held = state?.doneUs === Infinity ? undefined : records[0];
  return [
    {
      host,
      name: host,
      process,
      ...startFailureOf(runner),
      topic,
      group: null,
      member: null,
      application: {
        status: closeByUs !== null ? 'closing' : held === undefined ? 'polling' : 'processing',
        isPaused,
        waitingCount: records.length,
        processingMs,
        failEvery,
        commit: 'never',
        processedCount,
        failedCount,
        ...(poisonValue === undefined ? {} : { poisonValue }),
        blockedAt: null,
      },
      isolation: 'read_uncommitted',
      positions: [],
      consumedCount: processedCount + failedCount + records.length,
      share: {
        spec,
        memberId: state?.memberId ?? '',
        brokers: state === null ? [] : mapKeys(state.sessions).map(Number),
        current:
          held === undefined
            ? null
            : {
                key: `${topic}-${held.partition}`,
                offset: held.firstOffset,
                value: (held.record.value ?? '').slice(0, MAX_VALUE_LENGTH).trimEnd(),
                deliveryCount: held.deliveryCount,
              },
      },
    },
  ];
}
