import type { BrokerContact, ResponseError } from '../../engine/client/external/activity.ts';
import { runnerOf } from '../../engine/world/world-state.ts';
import { externalStateOf } from '../clients/project-externals.ts';
import type { ExternalClientView } from '../machines-view.ts';
import { causalChainOf, unreachabilityChain } from './causal-chain.ts';
import { factStep, findLastEvent, hostOfBroker, keyOf, type ExplanationContext } from './explanation-context.ts';
import { explainRequest } from './rejection-rules.ts';
import { ERROR_MEANINGS, type Explanation, type WhyFact, type WhyStep } from './why-view.ts';

/** A client's error or lost connection is explained for this long after it happened. */
const RECENT_US = 60_000_000;
/** A response reaches the client within this time of the broker's event, even over a delayed link. */
const DELIVERY_US = 2_000_000;

/** Explains a real client's latest error, its latest lost connection, and why any broker does not respond to it. */
export function explainExternalClient(context: ExplanationContext, client: ExternalClientView): Explanation {
  const { host } = client;
  const { nowUs } = context.world;
  const activity = externalStateOf(runnerOf(context.world, host))?.activity;
  const recent = <T extends BrokerContact>(contact: T | null = null): T | null =>
    contact !== null && nowUs - contact.atUs < RECENT_US ? contact : null;
  const [error, disconnect] = [recent(activity?.lastError), recent(activity?.lastDisconnect)];
  const silences = client.brokers.flatMap((brokerId) => {
    const causes = unreachabilityOf(context, host, { brokerId, atUs: nowUs });
    return causes.length === 0 ? [] : [stepOn(context, host, { type: 'noResponses', brokerId }), ...causes];
  });
  const problems = [
    { atUs: nowUs, steps: silences },
    { atUs: error?.atUs ?? 0, steps: error === null ? [] : errorSteps(context, client, error) },
    { atUs: disconnect?.atUs ?? 0, steps: disconnect === null ? [] : disconnectSteps(context, host, disconnect) },
  ]
    .filter(({ steps }) => steps.length > 0)
    .sort((a, b) => b.atUs - a.atUs);
  const name = client.name === '' ? host : client.name;
  if (problems.length === 0)
    return { subject: { type: 'externalFine', name }, steps: [stepOn(context, host, { type: 'noRecentErrors' })] };
  return { subject: { type: 'externalFailing', name }, steps: problems.flatMap(({ steps }) => steps) };
}

function stepOn(context: ExplanationContext, host: string, fact: WhyFact): WhyStep {
  return factStep(context, fact, { host, key: null, by: null });
}

/** Returns the fault that kept a broker from the client at a given time, if any. */
function unreachabilityOf(context: ExplanationContext, host: string, { brokerId, atUs }: BrokerContact): WhyStep[] {
  return unreachabilityChain(context, hostOfBroker(context, brokerId) ?? '', atUs, [host]);
}

function disconnectSteps(context: ExplanationContext, host: string, contact: BrokerContact): WhyStep[] {
  const { brokerId, atUs } = contact;
  return [
    stepOn(context, host, { type: 'connectionLost', brokerId, atUs }),
    ...unreachabilityOf(context, host, contact),
  ];
}

function errorSteps(context: ExplanationContext, client: ExternalClientView, response: ResponseError): WhyStep[] {
  const { api, error, brokerId, atUs } = response;
  const meaning = ERROR_MEANINGS.find((known) => known === error);
  const received = stepOn(context, client.host, { type: 'errorResponse', api, error, brokerId, atUs });
  const rejected = findLastEvent(
    context.notableEvents,
    'RequestRefused',
    (event, { id }) => event.from === client.name && event.error === error && id.atUs > atUs - DELIVERY_US,
    atUs + 1,
  );
  if (rejected !== null && rejected.id.atUs >= context.startUs)
    return [{ ...received, event: rejected.id, key: keyOf(rejected.event) }, ...explainRequest(context, rejected)];
  const explained =
    meaning === undefined ? [] : [stepOn(context, client.host, { type: 'errorMeaning', error: meaning })];
  return [received, ...explained, ...groupCauses(context, client, response)];
}

/** Returns the coordinator's event behind an error about the client's group membership, with its causes. */
function groupCauses(
  context: ExplanationContext,
  { name }: ExternalClientView,
  { error, atUs }: ResponseError,
): WhyStep[] {
  const { notableEvents } = context;
  const joined = findLastEvent(notableEvents, 'GroupMemberAdded', ({ clientId }) => clientId === name, atUs + 1);
  const cause =
    error === 'REBALANCE_IN_PROGRESS' || error === 'ILLEGAL_GENERATION'
      ? findLastEvent(
          notableEvents,
          'GroupRebalanceStarted',
          ({ groupId }) => groupId === joined?.event.groupId,
          atUs + 1,
        )
      : error === 'UNKNOWN_MEMBER_ID'
        ? findLastEvent(notableEvents, 'GroupMemberRemoved', ({ clientId }) => clientId === name, atUs + 1)
        : null;
  return cause === null ? [] : causalChainOf(context, cause);
}
