import type { HostName, InstantUs, Offset } from '../../engine/kernel/units.ts';
import type { EventId, TraceRecord } from '../../engine/machine/contract.ts';
import type { CausedStep, Causes } from '../../engine/world/causes.ts';
import { isrChange } from '../narration/format.ts';
import type { TraceEvent } from '../view.ts';
import {
  eventStep,
  findLastEvent,
  handledMessage,
  hostOfBroker,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { unreachabilityCause } from './unreachability.ts';
import type { WhyStep } from './why-view.ts';
import { voteSteps } from './vote-steps.ts';

/** The causes of a KRaft event. If they end at a request, the causal graph continues from the step that handled it. */
export interface QuorumCauses {
  readonly steps: readonly WhyStep[];
  readonly request?: CausedStep;
}

/** How far back to search for an election, or for the decision behind a committed record. */
const SEARCHED_US = 128_000_000;
const FIRST_REPLAY_US = 2_000_000;
/** A machine that returned this shortly before an election can have made it possible. */
const RETURNED_US = 15_000_000;

const FAULTS: ReadonlySet<TraceEvent['type']> = new Set([
  'ProcessKilled',
  'ProcessStopping',
  'ProcessPaused',
  'PoweredOff',
  'LinkCut',
]);
const RETURNS: ReadonlySet<TraceEvent['type']> = new Set(['ProcessStarting', 'ProcessResumed', 'LinkHealed']);

/** Returns the hosts of the ZooKeeper servers or the KRaft voters. */
export function quorumHosts({ view }: ExplanationContext): readonly HostName[] {
  return view.quorum.servers.flatMap(({ host, isObserver }) => (isObserver === true ? [] : [host]));
}

/**
 * Returns the causes of an event of the KRaft quorum, or null for any other event. The causal graph is no help here:
 * it leads from a commit or an election into the quorum's endless exchange of Fetch requests.
 */
export function quorumCausesOf(context: ExplanationContext, causes: Causes, record: TraceRecord): QuorumCauses | null {
  const { event, id, host } = record;
  switch (event.type) {
    case 'ControllerActivated':
      return { steps: [...voteSteps(context, { ...record, event }), ...electionSteps(context, causes, record)] };
    case 'ControllerDeactivated':
      return { steps: resignationSteps(context, causes, record) };
    case 'BrokerSessionExpired':
    case 'BrokerRegistrationRefused':
    case 'UncleanShutdownDetected': {
      const peers = event.type === 'BrokerSessionExpired' ? [host] : [];
      return { steps: faultSteps(context, hostOfBroker(context, event.brokerId) ?? '', id.atUs, peers) };
    }
    default: {
      const decision = 'metadataOffset' in event ? decisionOf(context, causes, id.atUs, event.metadataOffset) : null;
      return decision === null ? null : decisionCauses(context, record, decision);
    }
  }
}

/** Returns the step in which the active controller wrote the metadata record that was committed at `atUs`. */
function decisionOf(context: ExplanationContext, causes: Causes, atUs: InstantUs, offset: Offset): CausedStep | null {
  for (let rangeUs = FIRST_REPLAY_US; rangeUs <= SEARCHED_US; rangeUs *= 4) {
    const written = new Map<number, Offset>();
    const writes: EventId[] = [];
    context.replay(Math.max(0, atUs - rangeUs), atUs + 1, {
      afterStep: ({ environment: { spec }, state: { process, stepCount }, lastUs }) => {
        const end = process.state?.kind === 'kraft' ? process.state.state.activeController?.writtenOffset : undefined;
        if ((written.get(spec.rank) ?? Infinity) <= offset && offset < (end ?? 0))
          writes.push({ atUs: lastUs, machine: spec.rank, step: stepCount - 1 });
        written.set(spec.rank, end ?? Infinity);
      },
    });
    const last = writes.at(-1);
    if (last !== undefined) return causes.stepOf(last);
    if (rangeUs >= atUs) break;
  }
  return null;
}

/** Explains a committed record by what the active controller was handling when it wrote it. */
function decisionCauses(context: ExplanationContext, record: TraceRecord, decision: CausedStep): QuorumCauses {
  const { atUs, machine } = decision.id;
  const controller = context.world.topology.hosts[machine] ?? '';
  const all = decision.traces.filter(
    (one): one is RecordOf<'BrokerSessionExpired' | 'UncleanShutdownDetected'> =>
      one.event.type === 'BrokerSessionExpired' || one.event.type === 'UncleanShutdownDetected',
  );
  if (all.length > 0) {
    const affected = affectedBrokers(context, record);
    const own = all.filter(({ event }) => affected.includes(event.brokerId));
    const steps = (own.length > 0 ? own : all).flatMap((one) => [
      eventStep(one, handledMessage(context, decision)),
      ...faultSteps(context, hostOfBroker(context, one.event.brokerId) ?? '', atUs, [controller]),
    ]);
    return { steps };
  }
  const message = decision.input.type === 'packet' ? decision.input.packet.message : null;
  if (message?.kind !== 'request' || message.api !== 'BrokerHeartbeat') return { steps: [], request: decision };
  const { brokerId, wantShutDown, offlineLogDirs } = message.body;
  const host = hostOfBroker(context, brokerId) ?? '';
  const heartbeat = handledMessage(context, decision);
  const reported = wantShutDown ? 'ProcessStopping' : 'LogDirFailed';
  const unfenced = findLastEvent(
    context.notableEvents,
    'BrokerUnfenced',
    (event, { id }) => event.brokerId === brokerId && id.atUs >= atUs,
    record.id.atUs + 1,
  );
  const cause =
    unfenced === null && (wantShutDown || offlineLogDirs.length > 0)
      ? findLastEvent(context.notableEvents, reported, (_, one) => one.host === host, atUs)
      : lastEventAbout(context, RETURNS, [host], atUs);
  return {
    steps: [
      ...(unfenced === null || unfenced === record ? [] : [eventStep(unfenced)]),
      ...(cause === null ? [] : [eventStep(cause, heartbeat)]),
    ],
  };
}

/** Returns the brokers that a committed record fenced or took out of an ISR, or whose ELR membership it changed. */
function affectedBrokers({ notableEvents }: ExplanationContext, { event, id }: TraceRecord): readonly number[] {
  if (event.type === 'BrokerFenced') return [event.brokerId];
  if (event.type === 'IsrChanged') return isrChange(event).removed;
  if (event.type === 'ElrChanged') {
    const { added, removed } = isrChange({ isr: event.elr, previousIsr: event.previousElr });
    return [...added, ...removed];
  }
  if (event.type !== 'LeaderElected') return [];
  const isEarlier = (one: RecordOf<'LeaderElected'>['event']): boolean =>
    one.topicId === event.topicId && one.partition === event.partition && one.leaderEpoch < event.leaderEpoch;
  const previous = findLastEvent(notableEvents, 'LeaderElected', isEarlier, id.atUs + 1);
  return previous === null ? [] : [previous.event.leader];
}

/** Explains an election: why the winner stood, what completed the majority, and what became of the previous leader. */
function electionSteps(context: ExplanationContext, causes: Causes, won: TraceRecord): readonly WhyStep[] {
  const { atUs } = won.id;
  const previous = findLastEvent(context.notableEvents, 'ControllerActivated', () => true, atUs);
  if (previous === null) return [{ ...eventStep(won), fact: { type: 'scenarioBegan' } }];
  const hosts = quorumHosts(context);
  const returned = lastEventAbout(context, RETURNS, hosts, atUs);
  const lost = lastEventAbout(context, FAULTS, [previous.host], atUs, hosts);
  const isRecent = returned !== null && returned.id.atUs > Math.max(previous.id.atUs, atUs - RETURNED_US);
  const faults =
    lost !== null && lost.id.atUs > previous.id.atUs
      ? [lost]
      : absentVoters(context, previous.host, isRecent ? returned.id.atUs - 1 : atUs);
  return [
    ...roleSteps(causes, won, ({ reason }) => reason === 'fetchTimeout' || reason === 'leaderResigned').filter(
      ({ event }) => event !== null && event.atUs > previous.id.atUs,
    ),
    ...[...(isRecent ? [returned] : []), ...faults]
      .toSorted((a, b) => b.id.atUs - a.id.atUs)
      .map((one) => eventStep(one)),
  ];
}

/** Explains why a controller stopped being active: it was stopped, lost its majority, or had been replaced. */
function resignationSteps(context: ExplanationContext, causes: Causes, record: TraceRecord): readonly WhyStep[] {
  const { host, id } = record;
  const own = unreachabilityCause(context.notableEvents, host, id.atUs, []);
  if (own !== null) return [eventStep(own)];
  const successor = findLastEvent(context.notableEvents, 'ControllerActivated', () => true, id.atUs);
  return [
    ...roleSteps(causes, record, () => true),
    ...(successor === null || successor.host === host
      ? absentVoters(context, host, id.atUs).map((one) => eventStep(one))
      : [eventStep(successor), ...electionSteps(context, causes, successor).slice(-1)]),
  ];
}

/** Returns the faults that kept the other voters from reaching a controller. */
function absentVoters(context: ExplanationContext, host: HostName, atUs: InstantUs): readonly TraceRecord[] {
  return quorumHosts(context).flatMap((other) =>
    other === host ? [] : (unreachabilityCause(context.notableEvents, other, atUs, [host]) ?? []),
  );
}

/** Returns the latest matching change of Raft role on the machine of an event, up to that event. */
function roleSteps(
  causes: Causes,
  { id }: TraceRecord,
  matches: (event: RecordOf<'RaftRoleChanged'>['event']) => boolean,
): readonly WhyStep[] {
  const isIt = ({ event }: TraceRecord): boolean => event.type === 'RaftRoleChanged' && matches(event);
  const changed = causes
    .lastStep((step) => step.id.machine === id.machine && step.traces.some(isIt), {
      atUs: id.atUs + 1,
      withinUs: SEARCHED_US,
    })
    ?.traces.find(isIt);
  return changed === undefined ? [] : [eventStep(changed)];
}

/** Returns what makes a broker unreachable, or else its latest fault, because a session can outlast the outage. */
function faultSteps(
  context: ExplanationContext,
  host: HostName,
  atUs: InstantUs,
  peers: readonly HostName[],
): readonly WhyStep[] {
  const fault =
    unreachabilityCause(context.notableEvents, host, atUs, peers) ??
    lastEventAbout(context, FAULTS, [host], atUs, peers);
  return fault === null ? [] : [eventStep(fault)];
}

/** Returns the latest event of the given types on one of the hosts, or on a link from one of them to a peer. */
function lastEventAbout(
  context: ExplanationContext,
  types: ReadonlySet<TraceEvent['type']>,
  hosts: readonly HostName[],
  atUs: InstantUs,
  peers: readonly HostName[] = quorumHosts(context),
): TraceRecord | null {
  const isAbout = ({ host, event }: TraceRecord): boolean =>
    event.type === 'LinkCut' || event.type === 'LinkHealed'
      ? (hosts.includes(host) && peers.includes(event.to)) || (hosts.includes(event.to) && peers.includes(host))
      : hosts.includes(host);
  return (
    context.notableEvents.findLast((one) => one.id.atUs <= atUs && types.has(one.event.type) && isAbout(one)) ?? null
  );
}
