import type { ProducerBatch, ProducerState } from '../../engine/client/producer/producer-state.ts';
import { mapValues } from '../../engine/kernel/persistent-map.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import type { ProducerView } from '../machines-view.ts';
import type { PartitionKey } from '../view.ts';
import {
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  findLastEvent,
  rankOf,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { isRequest, lastStepOf, lastLeaderOrIsrEvent, partitionOf, replicaOn } from './evidence.ts';
import { fencedProducer, isFence } from './fence-rules.ts';
import { leaderlessSteps } from './leader-rules.ts';
import { throttleStep } from './quota-rule.ts';
import { appendChain } from './record-causes.ts';
import { explainRequest, RETRIED_US } from './rejection-rules.ts';
import { downtimeCause } from './unreachability.ts';
import { unreachabilityChain, causalChainOf } from './causal-chain.ts';
import { highWatermarkSteps } from './high-watermark-rules.ts';
import type { Explanation, WhyStep } from './why-view.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';

/**
 * Explains a producer's state: what its oldest batch is waiting for, why records failed, or that all were acknowledged.
 */
export function explainProducer(context: ExplanationContext, { host }: ProducerView): Explanation {
  const process = runnerOf(context.world, host)?.state.process.state;
  const state = process?.kind === 'producer' ? process.state : null;
  const waiting = state === null ? null : oldestBatch(state);
  if (waiting !== null)
    return { subject: { type: 'produceWaits', host }, steps: waitingBatchSteps(context, host, waiting) };
  const manager = state?.transactionManager ?? null;
  if (manager !== null && manager.awaited !== null) {
    const fact = {
      type: 'awaitsCoordinator',
      transactionalId: manager.transactionalId ?? '',
      operation: manager.awaited.operation,
    } as const;
    return {
      subject: { type: 'produceWaits', host },
      steps: [factStep(context, fact, { host, key: null, by: lastStepOf(context, host, () => true) })],
    };
  }
  const failed = findLastEvent(context.notableEvents, 'RecordsFailed', (event) => event.client === host);
  const acknowledged = lastStepOf(context, host, ({ traces }) =>
    traces.some(({ event }) => event.type === 'RecordsAcknowledged'),
  );
  if (failed !== null && (acknowledged === null || acknowledged.id.atUs < failed.id.atUs))
    return explainFailedRecords(context, failed);
  const done = factStep(
    context,
    { type: 'allAcknowledged', client: host, count: state?.acknowledged ?? 0 },
    { host, key: null, by: acknowledged },
  );
  const entry = acknowledged?.traces.find(({ event }) => event.type === 'RecordsAcknowledged')?.event;
  const partition = entry?.type === 'RecordsAcknowledged' ? partitionOf(context, keyOf(entry) ?? '') : null;
  const written =
    partition === null || entry?.type !== 'RecordsAcknowledged'
      ? []
      : appendChain(context, partition, entry.baseOffset);
  return { subject: { type: 'produceDone', host }, steps: [done, ...written] };
}

interface WaitingBatch {
  readonly batch: ProducerBatch;
  /** The broker that the batch was sent to, or null if it has not been sent. */
  readonly nodeId: number | null;
  /** The records of all unacknowledged batches for the same partition. */
  readonly count: number;
}

function oldestBatch(state: ProducerState): WaitingBatch | null {
  const waiting = [
    ...mapValues(state.requests).flatMap(({ nodeId, batches }) => batches.map((batch) => ({ batch, nodeId }))),
    ...mapValues(state.queues).flatMap((batches) => batches.map((batch) => ({ batch, nodeId: null }))),
  ];
  const [oldest] = waiting.toSorted((a, b) => a.batch.createdUs - b.batch.createdUs);
  if (oldest === undefined) return null;
  const count = waiting
    .filter(({ batch }) => batch.topic === oldest.batch.topic && batch.partition === oldest.batch.partition)
    .reduce((sum, { batch }) => sum + batch.records.length, 0);
  return { ...oldest, count };
}

function waitingBatchSteps(
  context: ExplanationContext,
  host: string,
  { batch, nodeId, count }: WaitingBatch,
): readonly WhyStep[] {
  const key: PartitionKey = `${batch.topic}-${batch.partition}`;
  const partition = partitionOf(context, key);
  const sent = lastStepOf(context, host, ({ input }) => input.type === 'processTimer' || input.type === 'command');
  const waits = factStep(context, { type: 'recordsWait', client: host, count, key }, { host, key, by: sent });
  if (partition === null) return [waits];
  const leader = nodeId ?? partition.leader ?? -1;
  const leaderHost = hostOfBroker(context, leader);
  const isDown = leaderHost === null || downtimeCause(context.notableEvents, leaderHost, context.world.nowUs) !== null;
  if (isDown)
    return [
      waits,
      ...(partition.leader === leader
        ? leaderlessSteps(context, partition)
        : unreachabilityChain(context, leaderHost ?? '', context.world.nowUs)),
    ];
  const cut = unreachabilityChain(context, leaderHost, context.world.nowUs, [host]);
  if (cut.length > 0) return [waits, ...cut];
  const throttled = throttleStep(context, host, { brokerId: leader, key });
  if (nodeId === null)
    return [waits, throttled ?? factStep(context, { type: 'lingers', client: host }, { host, key, by: sent })];
  const arrival = lastStepOf(context, leaderHost, (step) =>
    isRequest(step, { from: rankOf(context, host), api: 'Produce' }),
  );
  const required = requiredOffset(context, leader, { key, client: host });
  const highWatermark = replicaOn(context, leader, key)?.highWatermark ?? 0;
  if (required === null || required <= highWatermark)
    return [
      waits,
      throttled ??
        withRequest(
          context,
          factStep(
            context,
            { type: 'requestAt', client: host, brokerId: leader, key },
            { host: leaderHost, key, by: arrival },
          ),
          host,
        ),
    ];
  const parked = factStep(
    context,
    { type: 'acksAll', brokerId: leader, requiredOffset: required, highWatermark },
    { host: leaderHost, key, by: arrival },
  );
  return [waits, parked, ...highWatermarkSteps(context, partition)];
}

/** Attaches the producer's in-flight Produce request or response to the step. */
function withRequest(context: ExplanationContext, step: WhyStep, host: string): WhyStep {
  const message = context.view.messages.find((one) => one.api === 'Produce' && (one.from === host || one.to === host));
  return message === undefined ? step : { ...step, message };
}

/** Returns the high watermark that this client's request is waiting for in the leader's purgatory (DelayedProduce). */
function requiredOffset(
  { world }: ExplanationContext,
  leader: number,
  { key, client }: { readonly key: PartitionKey; readonly client: string },
): number | null {
  for (const { state } of world.runners) {
    const process = state.process.state;
    const broker = brokerInProcess(process);
    if (broker?.identity.brokerId !== leader) continue;
    for (const { requester, partitions } of broker.delayedProduce.operations) {
      const status =
        requester.kind === 'client' && requester.from === client
          ? partitions.find((one) => one.key === key && one.acksPending)
          : undefined;
      if (status !== undefined) return status.requiredOffset;
    }
  }
  return null;
}

/** Explains records that a producer failed to deliver: which broker rejected them, and why. */
export function explainFailedRecords(context: ExplanationContext, failed: RecordOf<'RecordsFailed'>): Explanation {
  const { client, error } = failed.event;
  const subject = { type: 'produceRefused', host: client, error } as const;
  const chain = causalChainOf(context, failed);
  if (error === 'TimeoutException')
    return { subject, steps: [chain[0] as WhyStep, ...leaderAtFailure(context, failed)] };
  if (isFence(error))
    return { subject, steps: [...lastRejectionSteps(chain), ...fencedProducer(context, client, failed)] };
  const isIt = (event: RecordOf<'RequestRefused'>['event']): boolean =>
    event.error === error && event.from === client && keyOf(event) === keyOf(failed.event);
  const refused = findLastEvent(context.notableEvents, 'RequestRefused', isIt, failed.id.atUs);
  return {
    subject,
    steps: refused === null ? chain : [...lastRejectionSteps(chain), ...explainRequest(context, refused)],
  };
}

/** Keeps only the failure and the last rejection, since earlier retries add nothing. */
function lastRejectionSteps(chain: readonly WhyStep[]): readonly WhyStep[] {
  const refused = chain.find(({ fact }) => fact.type === 'event' && fact.event.type === 'RequestRefused');
  return refused === undefined ? chain.slice(0, 1) : [chain[0] as WhyStep, refused];
}

/** Explains a delivery timeout by the state of the broker that was leader when the producer gave up. */
function leaderAtFailure(context: ExplanationContext, { event, id }: RecordOf<'RecordsFailed'>): readonly WhyStep[] {
  const word = lastLeaderOrIsrEvent(
    { ...context, notableEvents: context.notableEvents.filter((record) => record.id.atUs <= id.atUs) },
    event,
  );
  const leader = word?.event.type === 'IsrChanged' || word?.event.type === 'LeaderElected' ? word.event.leader : -1;
  const host = hostOfBroker(context, leader);
  const key = keyOf(event);
  if (host === null) return word === null ? [] : causalChainOf(context, word);
  const silence = unreachabilityChain(context, host, id.atUs, [event.client]);
  if (silence.length > 0)
    return [factStep(context, { type: 'leaderDown', leader }, { host, key, by: word }), ...silence];
  // The leader was running and reachable, so its last error response is the cause.
  const refused = findLastEvent(
    context.notableEvents,
    'RequestRefused',
    (one) => one.from === event.client && keyOf(one) === key,
    id.atUs,
  );
  return refused === null || id.atUs - refused.id.atUs > RETRIED_US
    ? []
    : [eventStep(refused), ...explainRequest(context, refused)];
}
