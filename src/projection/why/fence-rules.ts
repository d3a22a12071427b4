import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep } from '../../engine/world/causes.ts';
import { runningBrokers } from '../leaders.ts';
import { registeredBroker } from '../narration/words.ts';
import {
  causesOfEvent,
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  lastTold,
  type Inquiry,
  type RecordOf,
} from './inquiry.ts';
import { epochSteps } from './leader-rules.ts';
import { storyOf } from './story.ts';
import type { WhyStep } from './why-view.ts';

/** Refusals of somebody whose epoch is over: a controller, a broker's registration, a leader, or a transactional producer. */

/** How far back the step is looked for that began the newer epoch. */
const SEARCHED_US = 120_000_000;

/** STALE_CONTROLLER_EPOCH: who had told the broker of a newer epoch, and what had ended the sender's. */
export function staleController(inquiry: Inquiry, refused: RecordOf<'ControlRequestRefused'>): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId, controllerId, controllerEpoch, latestControllerEpoch } = event;
  const causes = causesOfEvent(inquiry, id.atUs);
  const isNewer = (step: CausedStep): boolean =>
    step.id.machine === id.machine && controllerEpochOf(step) === latestControllerEpoch;
  const heard = causes.lastStep(isNewer, { atUs: id.atUs + 1, withinUs: SEARCHED_US });
  const sent = { host: hostOfBroker(inquiry, controllerId), key: null, by: causes.stepOf(id) ?? refused };
  const successor = inquiry.told.find(
    ({ event: one }) => one.type === 'ControllerElected' && one.controllerEpoch > controllerEpoch,
  );
  return [
    factStep(inquiry, { type: 'oldController', brokerId: controllerId, controllerEpoch }, sent),
    factStep(
      inquiry,
      { type: 'newerController', brokerId, controllerEpoch: latestControllerEpoch },
      { host, key: null, by: heard ?? refused },
    ),
    ...(successor === undefined ? [] : storyOf(inquiry, successor)),
  ];
}

function controllerEpochOf({ input }: CausedStep): number | null {
  const message = input.type === 'packet' ? input.packet.message : null;
  return message?.kind === 'request' && 'controllerEpoch' in message.body ? message.body.controllerEpoch : null;
}

/** STALE_BROKER_EPOCH: which registration the request was for, which one had taken its place, and what had ended the earlier one. */
export function staleBroker(inquiry: Inquiry, refused: RecordOf<'ControlRequestRefused'>): readonly WhyStep[] {
  const { event, host, id } = refused;
  const { brokerId, controllerId } = event;
  const causes = causesOfEvent(inquiry, id.atUs);
  const step = causes.stepOf(id);
  const message = step?.input.type === 'packet' ? step.input.packet.message : null;
  const broker = runningBrokers(inquiry.replay(id.atUs, id.atUs + 1, {})).find(
    ({ identity }) => identity.brokerId === brokerId,
  );
  if (broker === undefined) return [];
  const registers = ({ event: one }: TraceRecord): boolean =>
    one.type === 'BrokerRegistered' && one.brokerId === brokerId;
  const registered = causes.lastStep(({ traces }) => traces.some(registers), {
    atUs: id.atUs + 1,
    withinUs: SEARCHED_US,
  });
  const closed = lastTold(
    inquiry.told,
    'ZooKeeperSessionClosed',
    (one) => registeredBroker(one) === brokerId,
    (registered ?? refused).id.atUs,
  );
  const meant = message?.kind === 'request' && 'brokerEpoch' in message.body ? message.body.brokerEpoch : null;
  const sent = { host: hostOfBroker(inquiry, controllerId), key: null, by: step };
  return [
    ...(meant === null
      ? []
      : [factStep(inquiry, { type: 'oldRegistration', controllerId, brokerId, brokerEpoch: meant }, sent)]),
    factStep(
      inquiry,
      { type: 'registeredAgain', brokerId, brokerEpoch: broker.brokerEpoch },
      { host, key: null, by: registered ?? refused },
    ),
    ...(closed === null ? [] : storyOf(inquiry, closed).slice(closed.event.expired ? 1 : 0)),
  ];
}

/** A change of the ISR by one whose leader epoch is over: what began the one in force. Empty where it was refused for another reason. */
export function staleLeader(inquiry: Inquiry, refused: RecordOf<'IsrChangeRefused'>): readonly WhyStep[] {
  const { event, host, id } = refused;
  // A leader that writes its ISR itself learns only that the znode has another version; nobody else but the controller writes there.
  const writesItself = inquiry.view.run.features.isrWriter === 'leader';
  if (event.error !== (writesItself ? 'INVALID_UPDATE_VERSION' : 'FENCED_LEADER_EPOCH')) return [];
  const key = keyOf(event) ?? '';
  const by = causesOfEvent(inquiry, id.atUs).stepOf(id) ?? refused;
  return [
    factStep(inquiry, { type: 'oldLeader', brokerId: event.brokerId, key }, { host, key, by }),
    ...epochSteps(inquiry, event, id.atUs),
  ];
}

/** The coordinator says the first, a partition's leader the second. */
export function isFence(error: string): boolean {
  return error === 'PRODUCER_FENCED' || error === 'INVALID_PRODUCER_EPOCH';
}

/** A producer whose epoch is over: another one took its transactional id, or its transaction timed out. Empty for one without such an id. */
export function fencedProducer(inquiry: Inquiry, client: string, refusal: TraceRecord): readonly WhyStep[] {
  const { atUs } = refusal.id;
  const own = lastTold(inquiry.told, 'ProducerIdAssigned', (one) => one.client === client, atUs + 1);
  const transactionalId = own?.event.transactionalId ?? null;
  if (own === null || transactionalId === null) return [];
  const raised = raiseOf(inquiry, own, atUs);
  const rival = raised === null ? null : askerOf(inquiry, raised, transactionalId);
  // What it had sent before it took a new epoch itself is not fenced by anybody.
  if (rival === client) return [];
  // Later calls fail without asking anybody: the answer that said so is the one to look at.
  const failed = lastTold(
    inquiry.told,
    'ProducerFailed',
    (one, { id }) => one.client === client && isFence(one.error) && id.atUs > own.id.atUs,
    atUs + 1,
  );
  const source = failed ?? refusal;
  const by = causesOfEvent(inquiry, source.id.atUs).stepOf(source.id) ?? source;
  const old = factStep(
    inquiry,
    { type: 'oldProducer', client, transactionalId, producerEpoch: own.event.producerEpoch },
    { host: client, key: null, by },
  );
  if (raised === null) return [old];
  const timedOut = timeOutIn(raised, transactionalId);
  if (timedOut !== undefined) {
    const begun = lastTold(inquiry.told, 'TransactionBegun', (one) => one.client === client, raised.id.atUs);
    return [old, eventStep(timedOut), ...(begun === null ? [] : [eventStep(begun)])];
  }
  if (rival === null) return [old];
  const taken = factStep(
    inquiry,
    { type: 'idTaken', client: rival, transactionalId },
    { host: rival, key: null, by: raised },
  );
  const started = lastTold(inquiry.told, 'ProcessStarting', (_, record) => record.host === rival, raised.id.atUs);
  const before = lastTold(inquiry.told, 'ProducerIdAssigned', (one) => one.client === rival, raised.id.atUs);
  return [
    old,
    taken,
    ...(started === null || (before !== null && before.id.atUs > started.id.atUs) ? [] : storyOf(inquiry, started)),
  ];
}

/** The step in which the coordinator went on from a producer's epoch; those that came later only went on from the next one. */
function raiseOf(inquiry: Inquiry, own: RecordOf<'ProducerIdAssigned'>, refusedUs: number): CausedStep | null {
  const { transactionalId, producerEpoch } = own.event;
  const next = inquiry.told.find(
    ({ event, id }) =>
      event.type === 'ProducerIdAssigned' &&
      event.transactionalId === transactionalId &&
      id.atUs > own.id.atUs &&
      id.atUs < refusedUs,
  );
  const endUs = next?.id.atUs ?? refusedUs;
  const causes = causesOfEvent(inquiry, endUs);
  const isNext = ({ event }: TraceRecord): boolean =>
    event.type === 'TransactionStateChanged' &&
    event.transactionalId === transactionalId &&
    event.producerEpoch === producerEpoch + 1;
  const stored = causes.lastStep(({ traces }) => traces.some(isNext), { atUs: endUs + 1, withinUs: SEARCHED_US });
  const raises = (step: CausedStep): boolean =>
    timeOutIn(step, transactionalId) !== undefined || askerOf(inquiry, step, transactionalId) !== null;
  return causes.lastStep(raises, { atUs: (stored?.id.atUs ?? endUs) + 1, withinUs: SEARCHED_US });
}

function timeOutIn({ traces }: CausedStep, transactionalId: string | null): TraceRecord | undefined {
  return traces.find(({ event }) => event.type === 'TransactionTimedOut' && event.transactionalId === transactionalId);
}

/** Whose InitProducerId for this id the coordinator took up in a step; one that it turns away writes nothing to its log. */
function askerOf({ world }: Inquiry, { input, traces }: CausedStep, transactionalId: string | null): string | null {
  if (input.type !== 'packet') return null;
  const { message, from } = input.packet;
  if (
    message?.kind !== 'request' ||
    message.api !== 'InitProducerId' ||
    message.body.transactionalId !== transactionalId
  )
    return null;
  return traces.some(({ event }) => event.type === 'RecordsAppended') ? (world.surroundings.hosts[from] ?? null) : null;
}
