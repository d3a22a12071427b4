import { isLive, isRegistered, type ActiveController } from '../../engine/control-plane/zookeeper/controller/state.ts';
import type { BrokerId, InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep, Causes } from '../../engine/world/causes.ts';
import { isActiveBroker, registrationOf } from '../../engine/control-plane/kraft/image/metadata-image.ts';
import { activeControllerOf } from '../../engine/world/quorum-image.ts';
import { isKRaft, registeredBroker } from '../narration/format.ts';
import {
  causesOfEvent,
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  findLastEvent,
  handledMessage,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { causalChainOf } from './causal-chain.ts';
import type { WhyStep } from './why-view.ts';

/** How far back to search for the leader's ISR change request and for a ControlledShutdown request. */
const SEARCHED_US = 120_000_000;

/**
 * Explains INELIGIBLE_REPLICA: the requested ISR, the member that the controller did not consider live, and why. The
 * error names no broker, and the ineligible member is not always the one being added: it can be a leader that is
 * shutting down.
 */
export function ineligibleReplica(
  context: ExplanationContext,
  refused: RecordOf<'IsrChangeRefused'>,
): readonly WhyStep[] {
  const { event, host, id } = refused;
  const key = keyOf(event);
  const causes = causesOfEvent(context, id.atUs);
  const heard = causes.stepOf(id);
  const answered = heard === null ? null : causes.causeOf(heard, null);
  if (heard === null || answered === null) return [];
  const asks = (one: TraceRecord): one is RecordOf<'IsrChangeRequested'> =>
    one.event.type === 'IsrChangeRequested' && one.host === host && keyOf(one.event) === key;
  const requested = causes
    .lastStep(({ traces }) => traces.some(asks), { atUs: answered.id.atUs, withinUs: SEARCHED_US })
    ?.traces.find(asks);
  if (requested === undefined) return [];
  if (isKRaft(context.view.run.servers)) return fencedMemberSteps(context, requested, answered);
  // The controller may process another event in the step that responds, so check its state before that step first, then
  // after it.
  for (const atUs of [answered.id.atUs, answered.id.atUs + 1]) {
    const active = controllerAt(context, answered, atUs);
    const brokerId = active === null ? undefined : requested.event.isr.find((member) => !isLive(active, member));
    if (active === null || brokerId === undefined) continue;
    const isStopping = isRegistered(active, brokerId);
    const ineligibleStep = factStep(
      context,
      { type: 'ineligible', brokerId, isStopping },
      { host: hostOfBroker(context, brokerId), key, by: answered },
    );
    return [
      eventStep(requested),
      { ...ineligibleStep, message: handledMessage(context, heard) },
      ...(isStopping
        ? shutdownSteps(context, causes, { brokerId, atUs })
        : unregisteredSteps(context, { brokerId, atUs })),
    ];
  }
  return [];
}

/** Explains the rejection in KRaft mode, where a member of the requested ISR was fenced or shutting down. */
function fencedMemberSteps(
  context: ExplanationContext,
  requested: RecordOf<'IsrChangeRequested'>,
  answered: CausedStep,
): readonly WhyStep[] {
  const { atUs } = answered.id;
  const image = activeControllerOf(context.replay(atUs, atUs, {}))?.activeController?.image;
  const brokerId = image === undefined ? undefined : requested.event.isr.find((id) => !isActiveBroker(image, id));
  if (image === undefined || brokerId === undefined) return [];
  const host = hostOfBroker(context, brokerId);
  const isStopping = registrationOf(image, brokerId)?.inControlledShutdown === true;
  const cause = isStopping
    ? findLastEvent(context.notableEvents, 'ProcessStopping', (_, record) => record.host === host, atUs)
    : findLastEvent(context.notableEvents, 'BrokerFenced', (event) => event.brokerId === brokerId, atUs + 1);
  return [
    eventStep(requested),
    factStep(
      context,
      { type: 'ineligible', brokerId, isStopping },
      { host, key: keyOf(requested.event), by: answered },
    ),
    ...(cause === null ? [] : causalChainOf(context, cause)),
  ];
}

function controllerAt({ replay }: ExplanationContext, { id }: CausedStep, atUs: InstantUs): ActiveController | null {
  const process = replay(atUs, atUs, {}).runners[id.machine]?.state.process.state;
  return process?.kind === 'kafka' ? process.state.controller.active : null;
}

/** A broker that the controller did not consider live at a given time. */
interface IneligibleBroker {
  readonly brokerId: BrokerId;
  readonly atUs: InstantUs;
}

/** Returns the broker's SIGTERM event, linked to the ControlledShutdown request that informed the controller. */
function shutdownSteps(
  context: ExplanationContext,
  causes: Causes,
  { brokerId, atUs }: IneligibleBroker,
): readonly WhyStep[] {
  const tells = ({ input }: CausedStep): boolean => {
    const message = input.type === 'packet' ? input.packet.message : null;
    return message?.kind === 'request' && message.api === 'ControlledShutdown' && message.body.brokerId === brokerId;
  };
  const heard = causes.lastStep(tells, { atUs, withinUs: SEARCHED_US });
  const host = hostOfBroker(context, brokerId);
  const stopped = findLastEvent(
    context.notableEvents,
    'ProcessStopping',
    (_, record) => record.host === host,
    heard?.id.atUs ?? atUs,
  );
  return stopped === null ? [] : [eventStep(stopped, heard === null ? null : handledMessage(context, heard))];
}

/** Explains what ended the broker's registration. */
function unregisteredSteps(context: ExplanationContext, { brokerId, atUs }: IneligibleBroker): readonly WhyStep[] {
  const closed = findLastEvent(
    context.notableEvents,
    'ZooKeeperSessionClosed',
    (one) => registeredBroker(one) === brokerId,
    atUs,
  );
  if (closed === null) return [];
  // A controller elected after the session closed never handled this broker's failure.
  const seen = findLastEvent(
    context.notableEvents,
    'BrokerFailureHandled',
    (one, { id }) => one.brokerIds.includes(brokerId) && id.atUs > closed.id.atUs,
    atUs,
  );
  return [
    ...(seen === null ? [] : [eventStep(seen)]),
    ...causalChainOf(context, closed).slice(closed.event.expired ? 1 : 0),
  ];
}
