import type { TraceRecord } from '../../engine/machine/contract.ts';
import {
  eventsBefore,
  incidentsOf,
  interruptedClient,
  interruptionOf,
  offsetResetIn,
  type Incident,
} from '../processing/incidents.ts';
import type { EventView } from '../view.ts';
import { causalChainOf } from './causal-chain.ts';
import {
  eventStep,
  factStep,
  findLastEvent,
  keyOf,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import type { Explanation, WhyQuestion, WhyStep } from './why-view.ts';

/** Explains why a group repeated or skipped a record. Returns null if it did neither. */
export function explainProcessing(
  context: ExplanationContext,
  { groupId, key, offset }: Extract<WhyQuestion, { kind: 'processing' }>,
): Explanation | null {
  const row = context.view.processing.find((one) => one.groupId === groupId)?.partitions.find((one) => one.key === key);
  const incident =
    row === undefined ? undefined : incidentsOf(row).find(({ from, end }) => from <= offset && offset < end);
  if (incident === undefined) return null;
  const resumed = findLastEvent(
    context.notableEvents,
    'PositionReset',
    (event) => keyOf(event) === key,
    incident.resumedUs + 1,
  );
  return {
    subject: { type: incident.outcome === 'repeated' ? 'recordRepeated' : 'recordSkipped', groupId, key, offset },
    steps: [
      factStep(context, { type: 'incident', incident }, { host: incident.client, key, by: resumed }),
      ...interruptionSteps(context, incident, groupId),
      ...moveSteps(context, { ...incident, from: offset }, groupId),
    ],
  };
}

/** Explains how a member lost the partition between processing and committing. */
function interruptionSteps(context: ExplanationContext, incident: Incident, groupId: string): readonly WhyStep[] {
  const client = interruptedClient(incident);
  if (client === null) return [];
  const recordOf = (entry: EventView | undefined): TraceRecord[] =>
    context.notableEvents.filter(({ event }) => event === entry?.event);
  const before = eventsBefore(incident, context.view);
  const faults = recordOf(interruptionOf(incident, context.view));
  const handovers = recordOf(
    before.findLast(({ event }) => event.type === 'GroupMemberRemoved' && event.clientId === client) ??
      before.findLast(({ event }) => event.type === 'GroupRebalanceStarted' && event.groupId === groupId),
  );
  const failures = recordOf(
    before.findLast(
      ({ host, event }) => host === client && (event.type === 'CommitFailed' || event.type === 'GroupLeft'),
    ),
  );
  const type = incident.outcome === 'repeated' ? 'notCommitted' : 'committedFirst';
  const source = { host: client, key: incident.key, by: faults[0] ?? handovers[0] ?? null };
  return [
    ...(incident.cause === 'zombie' ? [] : [factStep(context, { type, client }, source)]),
    ...(faults.length > 0
      ? [...handovers, ...faults].map((record) => eventStep(record))
      : [
          ...failures.map((record) => eventStep(record)),
          ...handovers.flatMap((record) => causalChainOf(context, record)),
        ]),
  ];
}

/** Explains what moved the committed offset or the log. */
function moveSteps(
  context: ExplanationContext,
  { cause, key, from, atUs }: Incident,
  groupId: string,
): readonly WhyStep[] {
  const earlier = context.notableEvents.filter(({ id }) => id.atUs <= atUs);
  if (cause === 'offsetReset')
    return earlier
      .flatMap((by) => {
        const reset = offsetResetIn(by.event);
        return reset?.groupId === groupId && reset.key === key
          ? [factStep(context, { type: 'offsetWasReset', ...reset }, { host: by.host, key, by })]
          : [];
      })
      .slice(-1);
  const own = earlier.filter(({ event }) => keyOf(event) === key);
  const deletion = own.find(({ event }) => 'logStartOffset' in event && event.logStartOffset > from);
  if (cause === 'retention' && deletion !== undefined) return [eventStep(deletion)];
  const election = findLastEvent(own, 'LeaderElected', ({ leader }) => leader >= 0);
  return cause === 'truncation' && election !== null ? causalChainOf(context, election) : [];
}

/** Explains an event that a command caused some time earlier. Returns null for other events. */
export function explainApplicationEvent(context: ExplanationContext, record: TraceRecord): Explanation | null {
  const { host, event, id } = record;
  const subject = { type: 'event', host, event } as const;
  if (event.type === 'FaultTriggered') return { subject, steps: triggeredFaultSteps(context, { ...record, event }) };
  const reset = offsetResetIn(event);
  if (reset !== null)
    return {
      subject: { type: 'committedAt', ...reset },
      steps: [{ ...eventStep(record), fact: { type: 'offsetWasReset', ...reset } }],
    };
  if (event.type !== 'ProducerReplaced') return null;
  const issued = context.world.commands.findLast(
    ({ atUs, command }) => atUs <= id.atUs && command.type === 'alterProducer' && command.client === host,
  );
  return issued === undefined
    ? null
    : { subject, steps: [{ ...eventStep(record), fact: { type: 'command', command: issued.command } }] };
}

/** Explains an injected request fault, and what became of the batch if its acknowledgment was lost. */
function triggeredFaultSteps(context: ExplanationContext, record: RecordOf<'FaultTriggered'>): readonly WhyStep[] {
  const { host, event, id } = record;
  const lost = context.view.lostAcknowledgment;
  const injected = findLastEvent(
    context.notableEvents,
    'FaultInjected',
    ({ api, action }, other) => other.host === host && api === event.api && action === event.action,
    id.atUs + 1,
  );
  return [
    ...(lost?.atUs === id.atUs
      ? [factStep(context, { type: 'retryOutcome', lost }, { host, key: lost.key, by: record })]
      : []),
    factStep(context, { type: 'faultWasInjected', api: event.api }, { host, key: null, by: injected }),
  ];
}
