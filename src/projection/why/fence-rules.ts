import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import { runningBrokers } from '../leaders.ts';
import { registeredBroker } from '../narration/format.ts';
import {
  causesOfEvent,
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  findLastEvent,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { epochSteps } from './leader-rules.ts';
import { causalChainOf } from './causal-chain.ts';
import type { WhyStep } from './why-view.ts';

/**
 * Explains requests rejected for a stale epoch: that of a controller, a broker registration, a leader or a
 * transactional producer.
 */

/** How far back to search for the step that started the newer epoch. */
const SEARCHED_US = 120_000_000;

/** Explains STALE_CONTROLLER_EPOCH: how the broker learned of a newer epoch, and what ended the sender's term. */
export function staleController(
  context: ExplanationContext,
  refused: RecordOf<'ControlRequestRefused'>,
): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId, controllerId, controllerEpoch, latestControllerEpoch } = event;
  const causes = causesOfEvent(context, id.atUs);
  const isNewer = (step: CausedStep): boolean =>
    step.id.machine === id.machine && controllerEpochOf(step) === latestControllerEpoch;
  const heard = causes.lastStep(isNewer, { atUs: id.atUs + 1, withinUs: SEARCHED_US });
  const sent = { host: hostOfBroker(context, controllerId), key: null, by: causes.stepOf(id) ?? refused };
  const successor = context.notableEvents.find(
    ({ event: one }) => one.type === 'ControllerElected' && one.controllerEpoch > controllerEpoch,
  );
  return [
    factStep(context, { type: 'oldController', brokerId: controllerId, controllerEpoch }, sent),
    factStep(
      context,
      { type: 'newerController', brokerId, controllerEpoch: latestControllerEpoch },
      { host, key: null, by: heard ?? refused },
    ),
    ...(successor === undefined ? [] : causalChainOf(context, successor)),
  ];
}

function controllerEpochOf({ input }: CausedStep): number | null {
  const message = input.type === 'packet' ? input.packet.message : null;
  return message?.kind === 'request' && 'controllerEpoch' in message.body ? message.body.controllerEpoch : null;
}

/**
 * Explains STALE_BROKER_EPOCH: which registration the request targeted, which one replaced it, and what ended the
 * earlier one.
 */
export function staleBroker(
  context: ExplanationContext,
  refused: RecordOf<'ControlRequestRefused'>,
): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId, controllerId } = event;
  const causes = causesOfEvent(context, id.atUs);
  const step = causes.stepOf(id);
  const message = step?.input.type === 'packet' ? step.input.packet.message : null;
  const broker = runningBrokers(context.replay(id.atUs, id.atUs + 1, {})).find(
    ({ identity }) => identity.brokerId === brokerId,
  );
  if (broker === undefined) return [];
  const registers = ({ event: one }: TraceRecord): boolean =>
    one.type === 'BrokerRegistered' && one.brokerId === brokerId;
  const registered = causes.lastStep(({ traces }) => traces.some(registers), {
    atUs: id.atUs + 1,
    withinUs: SEARCHED_US,
  });
  const closed = findLastEvent(
    context.notableEvents,
    'ZooKeeperSessionClosed',
    (one) => registeredBroker(one) === brokerId,
    (registered ?? refused).id.atUs,
  );
  const meant = message?.kind === 'request' && 'brokerEpoch' in message.body ? message.body.brokerEpoch : null;
  const sent = { host: hostOfBroker(context, controllerId), key: null, by: step };
  return [
    ...(meant === null
      ? []
      : [factStep(context, { type: 'oldRegistration', controllerId, brokerId, brokerEpoch: meant }, sent)]),
    factStep(
      context,
      { type: 'registeredAgain', brokerId, brokerEpoch: broker.brokerEpoch },
      { host, key: null, by: registered ?? refused },
    ),
    ...(closed === null ? [] : causalChainOf(context, closed).slice(closed.event.expired ? 1 : 0)),
  ];
}

/**
 * Explains an ISR change rejected for a stale leader epoch by what started the current epoch. Returns no steps for
 * other errors.
 */
export function staleLeader(context: ExplanationContext, refused: RecordOf<'IsrChangeRefused'>): readonly WhyStep[] {
  const { event, host, id } = refused;
  // A leader that writes the ISR itself sees only a znode version mismatch. The controller is the only other writer.
  const writesItself = context.view.run.features.isrWriter === 'leader';
  if (event.error !== (writesItself ? 'INVALID_UPDATE_VERSION' : 'FENCED_LEADER_EPOCH')) return [];
  const key = keyOf(event) ?? '';
  const by = causesOfEvent(context, id.atUs).stepOf(id) ?? refused;
  return [
    factStep(context, { type: 'oldLeader', brokerId: event.brokerId, key }, { host, key, by }),
    ...epochSteps(context, event, id.atUs),
  ];
}

/**
 * Returns whether an error fences a producer. The coordinator returns the first error, a partition leader the second.
 */
export function isFence(error: string): boolean {
  return error === 'PRODUCER_FENCED' || error === 'INVALID_PRODUCER_EPOCH';
}

/**
 * Explains a fenced producer: another producer took its transactional id, or its transaction timed out. Returns no
 * steps for a non-transactional producer.
 */
export function fencedProducer(
  context: ExplanationContext,
  client: string,
  rejection: TraceRecord,
): readonly WhyStep[] {
  const { atUs } = rejection.id;
  const own = findLastEvent(context.notableEvents, 'ProducerIdAssigned', (one) => one.client === client, atUs + 1);
  const transactionalId = own?.event.transactionalId ?? null;
  if (own === null || transactionalId === null) return [];
  const raised = epochBumpOf(context, own, atUs);
  const rival = raised === null ? null : requesterOf(context, raised, transactionalId);
  // The producer bumped its own epoch after sending this, so no other producer fenced it.
  if (rival === client) return [];
  // Later calls fail locally, so link to the response that reported the error.
  const failed = findLastEvent(
    context.notableEvents,
    'ProducerFailed',
    (one, { id }) => one.client === client && isFence(one.error) && id.atUs > own.id.atUs,
    atUs + 1,
  );
  const source = failed ?? rejection;
  const by = causesOfEvent(context, source.id.atUs).stepOf(source.id) ?? source;
  const old = factStep(
    context,
    { type: 'oldProducer', client, transactionalId, producerEpoch: own.event.producerEpoch },
    { host: client, key: null, by },
  );
  if (raised === null) return [old];
  const timedOut = timeOutIn(raised, transactionalId);
  if (timedOut !== undefined) {
    const begun = findLastEvent(
      context.notableEvents,
      'TransactionBegun',
      (one) => one.client === client,
      raised.id.atUs,
    );
    return [old, eventStep(timedOut), ...(begun === null ? [] : [eventStep(begun)])];
  }
  if (rival === null) return [old];
  const taken = factStep(
    context,
    { type: 'idTaken', client: rival, transactionalId },
    { host: rival, key: null, by: raised },
  );
  const started = findLastEvent(
    context.notableEvents,
    'ProcessStarting',
    (_, record) => record.host === rival,
    raised.id.atUs,
  );
  const before = findLastEvent(
    context.notableEvents,
    'ProducerIdAssigned',
    (one) => one.client === rival,
    raised.id.atUs,
  );
  return [
    old,
    taken,
    ...(started === null || (before !== null && before.id.atUs > started.id.atUs)
      ? []
      : causalChainOf(context, started)),
  ];
}

/** Returns the step in which the coordinator bumped this producer's epoch, ignoring bumps of later epochs. */
function epochBumpOf(
  context: ExplanationContext,
  own: RecordOf<'ProducerIdAssigned'>,
  refusedUs: number,
): CausedStep | null {
  const { transactionalId, producerEpoch } = own.event;
  const next = context.notableEvents.find(
    ({ event, id }) =>
      event.type === 'ProducerIdAssigned' &&
      event.transactionalId === transactionalId &&
      id.atUs > own.id.atUs &&
      id.atUs < refusedUs,
  );
  const endUs = next?.id.atUs ?? refusedUs;
  const causes = causesOfEvent(context, endUs);
  const isNext = ({ event }: TraceRecord): boolean =>
    event.type === 'TransactionStateChanged' &&
    event.transactionalId === transactionalId &&
    event.producerEpoch === producerEpoch + 1;
  const stored = causes.lastStep(({ traces }) => traces.some(isNext), { atUs: endUs + 1, withinUs: SEARCHED_US });
  const raises = (step: CausedStep): boolean =>
    timeOutIn(step, transactionalId) !== undefined || requesterOf(context, step, transactionalId) !== null;
  return causes.lastStep(raises, { atUs: (stored?.id.atUs ?? endUs) + 1, withinUs: SEARCHED_US });
}

function timeOutIn({ traces }: CausedStep, transactionalId: string | null): TraceRecord | undefined {
  return traces.find(({ event }) => event.type === 'TransactionTimedOut' && event.transactionalId === transactionalId);
}

/**
 * Returns the host whose InitProducerId request for this id the coordinator accepted in the step. A rejected request
 * appends nothing to the log.
 */
function requesterOf(
  { world }: ExplanationContext,
  { input, traces }: CausedStep,
  transactionalId: string | null,
): string | null {
  if (input.type !== 'packet') return null;
  const { message, from } = input.packet;
  if (
    message?.kind !== 'request' ||
    message.api !== 'InitProducerId' ||
    message.body.transactionalId !== transactionalId
  )
    return null;
  return traces.some(({ event }) => event.type === 'RecordsAppended') ? (world.topology.hosts[from] ?? null) : null;
}
