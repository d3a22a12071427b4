import { mapValues } from '../../kernel/persistent-map.ts';
import { failAllBlocked, hasIncompleteBatches } from './accumulator.ts';
import { refuseDeferredCalls } from './calls.ts';
import { newProducer, OWNER } from './new-producer.ts';
import type { AlterProducerCommand, ProducerConfig, Work } from './producer-state.ts';
import { abortTransaction } from './transactions.ts';

/**
 * A KafkaProducer keeps the configs that it was made with. An application that wants others closes it, which sends all that it still has, and makes a new one.
 */

/** The workload changes at once; where a config does, this producer is being closed from now on. */
export function alter(work: Work, { config, fromFirstLine }: AlterProducerCommand): void {
  if (work.state.successor === 'nobody') return;
  const before = work.state.successor ?? work.state.config;
  work.state.config = { ...work.state.config, workload: config.workload };
  if (fromFirstLine === true) work.state.linesSince = work.state.generated;
  work.state.grid = null;
  work.state.workloadSinceUs = work.scope.context.nowUs;
  if (!sameConfigs(before.configs, config.configs)) work.state.successor = config;
  else if (work.state.successor !== null) work.state.successor = config;
}

/**
 * SIGTERM: the application's shutdown hook closes its producer, as the console producer's does. What stands in the accumulator is still sent, at the latest until
 * `delivery.timeout.ms` is over; calls of send() that block fail.
 */
export function terminate(work: Work): void {
  work.state.successor = 'nobody';
  failAllBlocked(work);
  refuseDeferredCalls(work);
}

function sameConfigs(a: ProducerConfig['configs'], b: ProducerConfig['configs']): boolean {
  const names = Object.keys(a);
  return names.length === Object.keys(b).length && names.every((name) => a[name] === b[name]);
}

/** KafkaProducer.close: everything has been sent or given up, and no transaction is being ended. */
export function hasSentAll(work: Work): boolean {
  const state = work.state.transactionManager?.state;
  const isCalling = work.state.blocked.length > 0 || work.state.deferredCalls.length > 0;
  return (
    state !== 'COMMITTING_TRANSACTION' && state !== 'ABORTING_TRANSACTION' && !isCalling && !hasIncompleteBatches(work)
  );
}

/** A transaction that is still open when its producer has sent all is aborted (Sender.run); false when there is none. */
export function abortOpenTransaction(work: Work): boolean {
  const state = work.state.transactionManager?.state;
  if (state !== 'IN_TRANSACTION' && state !== 'ABORTABLE_ERROR') return false;
  abortTransaction(work);
  return true;
}

/** The new producer in the same process: it connects anew and gets another producer id; the application counts on. */
export function succeed(work: Work, config: ProducerConfig): void {
  const { state, scope } = work;
  for (const node of mapValues(state.net.nodes))
    if (node.connection !== null) scope.effects.push({ type: 'close', connection: node.connection });
  scope.effects.push({ type: 'cancelTimer', owner: OWNER, name: 'network' });
  const next = newProducer({ config, incarnation: state.incarnation }, scope.context.nowUs);
  const { generated, linesSince, acknowledged, failed, nextBatchId, inTransaction } = state;
  Object.assign(state, next, { generated, linesSince, acknowledged, failed, nextBatchId, inTransaction });
  scope.effects.push({ type: 'trace', event: { type: 'ProducerReplaced', client: config.clientId } });
}
