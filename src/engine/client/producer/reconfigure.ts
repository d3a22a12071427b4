import { mapValues } from '../../kernel/persistent-map.ts';
import { failAllBlocked, hasIncompleteBatches } from './accumulator.ts';
import { rejectDeferredCalls } from './calls.ts';
import { newProducer, OWNER } from './new-producer.ts';
import type { AlterProducerCommand, ProducerConfig, Work } from './producer-state.ts';
import { abortTransaction } from './transactions.ts';
import { restartSchedule } from './workload.ts';

/** A KafkaProducer's configs are fixed, so changing them flushes and closes it and creates a new one. */

/** This applies a new workload immediately and starts closing the producer if any config differs. */
export function alter(work: Work, { config, fromFirstLine }: AlterProducerCommand): void {
  if (work.state.successor === 'exit') return;
  const before = work.state.successor ?? work.state.config;
  restartSchedule(work);
  work.state.config = { ...work.state.config, workload: config.workload };
  if (fromFirstLine === true) work.state.linesSince = work.state.generated;
  work.state.workloadSinceUs = work.scope.context.nowUs;
  if (work.state.successor === null) {
    if (sameConfigs(before.configs, config.configs)) return;
    const { acknowledged, failed } = work.state;
    work.state.lastReplacement = { start: { acknowledged, failed }, end: null, hasAborted: false };
  }
  work.state.successor = config;
}

/**
 * Closes the producer on SIGTERM, like the console producer's shutdown hook. Accumulated records are still sent until
 * `delivery.timeout.ms`, and blocked send() calls fail.
 */
export function terminate(work: Work): void {
  work.state.successor = 'exit';
  failAllBlocked(work);
  rejectDeferredCalls(work);
}

function sameConfigs(a: ProducerConfig['configs'], b: ProducerConfig['configs']): boolean {
  const names = Object.keys(a);
  return names.length === Object.keys(b).length && names.every((name) => a[name] === b[name]);
}

/** Returns whether all records have been sent or failed and no transaction is ending (KafkaProducer.close). */
export function hasSentAll(work: Work): boolean {
  const state = work.state.transactionManager?.state;
  const isCalling = work.state.blocked.length > 0 || work.state.deferredCalls.length > 0;
  return (
    state !== 'COMMITTING_TRANSACTION' &&
    state !== 'ABORTING_TRANSACTION' &&
    !isCalling &&
    !hasIncompleteBatches(work.state)
  );
}

/** Aborts a transaction that is still open at close (Sender.run). Returns false if there is none. */
export function abortOpenTransaction(work: Work): boolean {
  const state = work.state.transactionManager?.state;
  if (state !== 'IN_TRANSACTION' && state !== 'ABORTABLE_ERROR') return false;
  abortTransaction(work);
  const { lastReplacement } = work.state;
  if (lastReplacement?.end === null) work.state.lastReplacement = { ...lastReplacement, hasAborted: true };
  return true;
}

/**
 * Replaces the producer within the same process. The new one reconnects and gets a new producer id, and the
 * application's counters and its list of sent batches carry over.
 */
export function replaceProducer(work: Work, config: ProducerConfig): void {
  const { state, scope } = work;
  for (const node of mapValues(state.net.nodes))
    if (node.connection !== null) scope.effects.push({ type: 'close', connection: node.connection });
  scope.effects.push({ type: 'cancelTimer', owner: OWNER, name: 'network' });
  const previousAcks = state.settings.acks;
  const next = newProducer({ config, incarnation: state.incarnation }, scope.context.nowUs);
  const { generated, linesSince, acknowledged, failed, nextBatchId, inTransaction, lastDrained } = state;
  const lastReplacement = state.lastReplacement && {
    ...state.lastReplacement,
    end: { acknowledged, failed, atUs: scope.context.nowUs },
  };
  Object.assign(state, next, {
    generated,
    skipped: state.skipped,
    sendTimes: state.sendTimes,
    linesSince,
    acknowledged,
    failed,
    nextBatchId,
    inTransaction,
    lastDrained,
    lastReplacement,
  });
  scope.effects.push({
    type: 'trace',
    event: { type: 'ProducerReplaced', client: config.clientId, acks: next.settings.acks, previousAcks },
  });
}
