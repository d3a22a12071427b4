import type { TraceRecord } from '../../engine/machine/contract.ts';
import { brokerPath, CONTROLLER_PATH } from '../../engine/protocol/znodes.ts';
import type { CausedStep, Causes } from '../../engine/world/causes.ts';
import type { Command } from '../../engine/world/command.ts';
import type { MessageView, DisplayEvent, TraceEvent } from '../view.ts';
import { registeredBroker } from '../narration/format.ts';
import { brokersIn, chainSubjectOf, mostRelevant, type ChainSubject } from './relevance.ts';
import {
  causesOfEvent,
  commandFact,
  issuedCommand,
  eventStep,
  factStep,
  hostOfBroker,
  keyOf,
  findLastEvent,
  handledMessage,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { quorumCausesOf } from './quorum-causes.ts';
import { unreachabilityCause } from './unreachability.ts';
import type { WhyStep } from './why-view.ts';
import { brokerInProcess } from '../../engine/machine/process-kinds.ts';
import { isInjected } from '../event-classes.ts';

/** The limit on simulation steps to walk. Longer chains only lead back through cluster startup. */
const MAX_CHAIN_STEPS = 400;

/**
 * Returns the causal chain of an event, starting with the event itself. It walks the causal graph back to a command, a
 * fault or a timeout and reports the relevant events. A timeout has no cause in the graph, so the chain continues with
 * whatever made the awaited machine unreachable.
 */
export function causalChainOf(context: ExplanationContext, record: TraceRecord): WhyStep[] {
  const causes = causesOfEvent(context, record.id.atUs);
  return withRemovalStep(
    context,
    walkChain(context, causes, {
      start: causes.stepOf(record.id),
      record,
      concern: chainSubjectOf(record),
      isOver: () => false,
    }),
  );
}

/**
 * Inserts a step for the extra leader epoch after a controller failover. A new controller starts its replica state
 * machine before its partition state machine (KafkaController.onControllerFailover), so it writes leader -1 before it
 * elects and the epoch rises by two.
 */
function withRemovalStep(context: ExplanationContext, chain: WhyStep[]): WhyStep[] {
  const at = chain.findIndex(({ fact }) => fact.type === 'event' && fact.event.type === 'ControllerElected');
  const step = chain[at - 1];
  if (step?.fact.type !== 'event' || step.fact.event.type !== 'LeaderElected' || step.event === null) return chain;
  const { controllerEpoch } = step.fact.event;
  const isIt = (one: RecordOf<'LeaderElected'>['event']): boolean =>
    keyOf(one) === step.key && one.leader < 0 && one.controllerEpoch === controllerEpoch;
  const removed = findLastEvent(context.notableEvents, 'LeaderElected', isIt, step.event.atUs + 1);
  if (removed === null) return chain;
  const fact = { type: 'removedFirst', leaderEpoch: removed.event.leaderEpoch } as const;
  return chain.toSpliced(at, 0, factStep(context, fact, { host: removed.host, key: step.key, by: removed }));
}

interface ChainWalk {
  readonly start: CausedStep | null;
  /** The event to explain in the first step, or null to ignore that step's events. */
  readonly record: TraceRecord | null;
  readonly concern: ChainSubject;
  /** Returns whether the walk should stop at this step. */
  readonly isOver: (step: CausedStep) => boolean;
}

export function walkChain(
  context: ExplanationContext,
  causes: Causes,
  { start, record, concern: first, isOver }: ChainWalk,
): WhyStep[] {
  let concern = first;
  /** The time of the last relevant event, and the kinds of message seen since then. */
  let since = { atUs: start?.id.atUs ?? 0, signatures: new Set<string>() };
  const entry: WhyStep[] = [];
  let carried: MessageView | null = null;
  let step = start;
  let effect: CausedStep | null = null;
  for (let length = 0; step !== null && length < MAX_CHAIN_STEPS; length++) {
    const cause = causes.causeOf(step, effect, concern.key);
    const isOwn = effect === null || !releasedQueuedWork(step, cause);
    const isStart = step.origin.type === 'start';
    const news =
      effect === null
        ? record
        : isOwn && !isStart
          ? matchingExpiry(context, causes, entry, mostRelevant(step.traces, concern))
          : null;
    if (news !== null && isAnotherTopic(news, entry)) return [...entry, ...initialSetupSteps(context, step, entry)];
    if (news !== null) {
      attachMessage(entry, carried);
      carried = null;
      since = { atUs: news.id.atUs, signatures: new Set() };
      entry.push(stepFor(context, news));
      // Once the chain of a command result reaches a partition, it is restricted to that partition.
      if (concern.isAnswer && keyOf(news.event) !== null) concern = chainSubjectOf(news);
      const quorum = quorumCausesOf(context, causes, news);
      if (quorum !== null && quorum.request === undefined) return [...entry, ...withDiskFault(context, quorum.steps)];
      if (quorum?.request !== undefined) {
        attachMessage(entry, handledMessage(context, quorum.request));
        [effect, step] = [quorum.request, causes.causeOf(quorum.request, null)];
        continue;
      }
      if (news.event.type === 'LogDirFailed') return [...entry, ...faultOf(context, news)];
      const silent = isTimeOut(news.event) ? unresponsiveHosts(context, news) : null;
      if (silent !== null) return [...entry, ...silent.flatMap((host) => missedTimeoutChain(context, host, news))];
    }
    carried = preferredMessage(carried, isOwn ? handledMessage(context, step) : null);
    const ofBrokers = carried?.api === 'zkWatchEvent' ? brokerChains(context, causes, entry) : [];
    if (ofBrokers.length > 0) {
      attachMessage(entry, carried);
      return [...entry, ...ofBrokers];
    }
    if (step.origin.type === 'command' && isOwn) {
      attachMessage(entry, carried);
      const { commandId } = step.origin;
      const command = issuedCommand(context, commandId)?.command;
      // Skip the command if its event (a kill, stop or link cut) already describes it.
      if (command !== undefined && !createsOtherTopic(command, entry) && (news === null || !isInjected(news)))
        entry.push({
          fact: commandFact(command),
          event: step.id,
          host: hostOf(context, step),
          key: null,
          message: null,
        });
      return entry;
    }
    if (isStart)
      entry.push({
        fact: { type: 'scenarioBegan' },
        event: step.id,
        host: hostOf(context, step),
        key: null,
        message: null,
      });
    if (cause === null || isOver(cause)) break;
    if (isLoop(step, cause, since)) {
      entry.push(...initialSetupSteps(context, step, entry));
      break;
    }
    effect = step;
    step = cause;
  }
  attachMessage(entry, carried);
  return entry;
}

/**
 * Picks the right expiry when several sessions expire in the same tick. It matches the previous step by session id, by
 * broker, or by ownership of /controller.
 */
function matchingExpiry(
  context: ExplanationContext,
  causes: Causes,
  entry: readonly WhyStep[],
  news: TraceRecord | null,
): TraceRecord | null {
  const seen = entry.at(-1)?.fact;
  if (news?.event.type !== 'ZooKeeperSessionExpiring' || seen?.type !== 'event') return news;
  const { event } = seen;
  const isMeant = (closed: RecordOf<'ZooKeeperSessionClosed'>['event']): boolean => {
    if ('sessionId' in event) return closed.sessionId === event.sessionId;
    return event.type === 'ControllerElected'
      ? closed.ephemerals.includes(CONTROLLER_PATH)
      : brokersIn(event).includes(registeredBroker(closed) ?? -1);
  };
  const closed = context.notableEvents.find(
    ({ id, event: one }) => id.atUs >= news.id.atUs && one.type === 'ZooKeeperSessionClosed' && isMeant(one),
  )?.event;
  if (closed?.type !== 'ZooKeeperSessionClosed') return news;
  const isIt = ({ event: one }: TraceRecord): boolean =>
    one.type === 'ZooKeeperSessionExpiring' && one.sessionId === closed.sessionId;
  return (
    causes.lastStep(({ traces }) => traces.some(isIt), { atUs: news.id.atUs + 1, withinUs: 2 })?.traces.find(isIt) ??
    news
  );
}

/**
 * Continues a chain whose last step is a broker startup or failure, and returns no steps for any other chain. A watch
 * fires only for the first change and the controller then reads all of them, so the graph may point to the wrong
 * broker. This follows the registration, stop or session expiry of the relevant broker, or of each broker if none is
 * singled out.
 */
function brokerChains(context: ExplanationContext, causes: Causes, entry: readonly WhyStep[]): readonly WhyStep[] {
  const seen = entry.at(-1);
  if (seen?.fact.type !== 'event' || seen.event === null) return [];
  const { event } = seen.fact;
  if (event.type !== 'BrokerStartupHandled' && event.type !== 'BrokerFailureHandled') return [];
  const meant = entry
    .flatMap(({ fact }) => (fact.type === 'event' ? brokersIn(fact.event) : []))
    .find((brokerId) => event.brokerIds.includes(brokerId));
  const before = { atUs: seen.event.atUs, withinUs: NOTICED_US };
  const way = { concern: { key: null, isAnswer: false }, isOver: () => false };
  return (meant === undefined ? event.brokerIds : [meant]).flatMap((brokerId) => {
    if (event.type === 'BrokerStartupHandled')
      return walkChain(context, causes, {
        ...way,
        start: causes.lastStep((step) => isRegistration(step, brokerId), before),
        record: null,
      });
    const closed = findLastEvent(
      context.notableEvents,
      'ZooKeeperSessionClosed',
      (one) => registeredBroker(one) === brokerId,
      before.atUs,
    );
    if (closed === null) return [];
    if (!closed.event.expired)
      return unreachabilityChain(context, hostOfBroker(context, brokerId) ?? '', closed.id.atUs, []);
    const isIt = ({ event: one }: TraceRecord): boolean =>
      one.type === 'ZooKeeperSessionExpiring' && one.sessionId === closed.event.sessionId;
    const start = causes.lastStep(({ traces }) => traces.some(isIt), before);
    return walkChain(context, causes, { ...way, start, record: start?.traces.find(isIt) ?? null });
  });
}

/** How far before the controller's event to search for a broker's registration or session expiry. */
const NOTICED_US = 30_000_000;

/** Returns whether a ZooKeeper server received the request to create the broker's znode in this step. */
function isRegistration({ input }: CausedStep, brokerId: number): boolean {
  const message = input.type === 'packet' ? input.packet.message : null;
  const operations =
    message?.kind === 'zkRequest' && message.operation.op === 'multi' ? message.operation.operations : [];
  return operations.some((one) => one.op === 'create' && one.path === brokerPath(brokerId));
}

/**
 * Returns whether the command created a different topic. The controller reads all new topics when the watch fires for
 * the first one.
 */
function createsOtherTopic(command: Command, entry: readonly WhyStep[]): boolean {
  const last = entry.at(-1)?.fact;
  return (
    command.type === 'createTopic' &&
    last?.type === 'event' &&
    last.event.type === 'TopicCreated' &&
    last.event.topic !== command.topic
  );
}

/**
 * Returns whether the event is the creation of a different topic. That is no cause: the controller only re-read the
 * topic list after handling it.
 */
function isAnotherTopic({ event }: TraceRecord, entry: readonly WhyStep[]): boolean {
  const last = entry.at(-1)?.fact;
  return (
    event.type === 'TopicCreated' &&
    last?.type === 'event' &&
    last.event.type === 'TopicCreated' &&
    last.event.topic !== event.topic
  );
}

function hostOf({ world }: ExplanationContext, { id }: CausedStep): string | null {
  return world.topology.hosts[id.machine] ?? null;
}

/** Returns the disk fault that made a log directory fail. */
function faultOf({ notableEvents: entry }: ExplanationContext, { host, id }: TraceRecord): readonly WhyStep[] {
  const fault = entry.findLast(
    (record) => record.host === host && record.id.atUs <= id.atUs && DISK_FAULTS.has(record.event.type),
  );
  return fault === undefined ? [] : [eventStep(fault)];
}

/** Appends the disk fault to steps that end with a failed log directory. */
function withDiskFault(context: ExplanationContext, steps: readonly WhyStep[]): readonly WhyStep[] {
  const { fact, event: id = null } = steps.at(-1) ?? {};
  return fact?.type === 'event' && fact.event.type === 'LogDirFailed' && id !== null
    ? [...steps, ...faultOf(context, { id, host: fact.host, event: fact.event })]
    : steps;
}

const DISK_FAULTS: ReadonlySet<TraceEvent['type']> = new Set(['DiskBroken', 'DiskFilled', 'PageCorrupted']);

/** Explains why a machine was unreachable at a given time. */
export function unreachabilityChain(
  context: ExplanationContext,
  host: string,
  atUs: number,
  peers?: readonly (string | null)[],
): WhyStep[] {
  const silence = unreachabilityCause(context.notableEvents, host, atUs, peers);
  if (silence === null) return [];
  if (isInjected(silence)) return [eventStep(silence)];
  // A broker exits in the same step in which its last log directory fails.
  const failed = findLastEvent(
    context.notableEvents,
    'LogDirFailed',
    (_, { id }) => id.machine === silence.id.machine && id.step === silence.id.step,
  );
  return failed === null ? causalChainOf(context, silence) : [eventStep(silence), ...causalChainOf(context, failed)];
}

/** Explains what stopped a machine before its latest start. */
export function previousStopChain(context: ExplanationContext, host: string, atUs: number): WhyStep[] {
  const started = findLastEvent(
    context.notableEvents,
    'ProcessStarting',
    (_, record) => record.host === host,
    atUs + 1,
  );
  return started === null ? [] : unreachabilityChain(context, host, started.id.atUs - 1, []);
}

/** Explains why a machine missed a timeout. A ZooKeeper session can expire after its process has already restarted. */
function missedTimeoutChain(context: ExplanationContext, host: string, timeOut: TraceRecord): WhyStep[] {
  const { event, id } = timeOut;
  const silence = unreachabilityChain(context, host, id.atUs, waitersOf(context, timeOut));
  if (silence.length > 0 || event.type !== 'ZooKeeperSessionExpiring') return silence;
  const sinceUs = id.atUs - 1000 * (sessionTimeoutMs(context, brokerOfSession(context, event.sessionId) ?? -1) ?? 0);
  const started = findLastEvent(
    context.notableEvents,
    'ProcessStarting',
    (_, record) => record.host === host && record.id.atUs > sinceUs,
    id.atUs,
  );
  return started === null ? [] : previousStopChain(context, host, id.atUs);
}

/** Explains why a broker is unavailable: it is unreachable, or it is still starting after an earlier stop. */
export function absenceChain(context: ExplanationContext, brokerId: number): WhyStep[] {
  const { notableEvents: entry, view, world } = context;
  const host = hostOfBroker(context, brokerId) ?? '';
  const started = findLastEvent(entry, 'ProcessStarting', (_, record) => record.host === host);
  const isStarting = view.brokers.some((broker) => broker.brokerId === brokerId && broker.process === 'starting');
  if (!isStarting || started === null) return unreachabilityChain(context, host, world.nowUs);
  return [
    factStep(context, { type: 'starts', brokerId }, { host, key: null, by: started }),
    ...previousStopChain(context, host, world.nowUs),
  ];
}

/** Returns whether the step only released queued work. Its own events are then unrelated to that work. */
function releasedQueuedWork({ origin }: CausedStep, cause: CausedStep | null): boolean {
  if (cause === null || origin.type !== 'step') return false;
  return (
    cause.id.machine !== origin.machine || origin.sequence < cause.firstSequence || origin.sequence >= cause.endSequence
  );
}

/**
 * Detects a loop in the chain: a periodic timer, or the same messages repeating between the same machines for a long
 * time with no relevant event.
 */
function isLoop(
  { id, input }: CausedStep,
  cause: CausedStep,
  { atUs, signatures }: { readonly atUs: number; readonly signatures: Set<string> },
): boolean {
  const before = cause.input;
  if (input.type === 'processTimer')
    return (
      before.type === 'processTimer' &&
      input.name === before.name &&
      input.owner === before.owner &&
      cause.traces.length === 0
    );
  const message = input.type === 'packet' ? input.packet.message : null;
  if (input.type !== 'packet' || (message?.kind !== 'request' && message?.kind !== 'response')) return false;
  const words = `${input.packet.from} ${input.packet.to} ${message.kind} ${message.api}`;
  const isAgain = signatures.has(words);
  signatures.add(words);
  return isAgain && atUs - id.atUs > LONG_US;
}

const LONG_US = 10_000_000;

const SETUP_EVENTS: ReadonlySet<DisplayEvent['type']> = new Set([
  'TopicCreated',
  'LeaderElected',
  'ControllerElected',
  'ZooKeeperLeaderEstablished',
]);

/** Attributes an event to the scenario's initial setup if no command had been issued before it. */
function initialSetupSteps(
  context: ExplanationContext,
  step: CausedStep,
  entry: readonly WhyStep[],
): readonly WhyStep[] {
  const last = entry.at(-1)?.fact;
  const isOfIt =
    last?.type === 'event' &&
    SETUP_EVENTS.has(last.event.type) &&
    context.world.firstCommandId === 0 &&
    context.world.commands.every(({ atUs }) => atUs > step.id.atUs);
  return isOfIt
    ? [{ fact: { type: 'scenarioBegan' }, event: step.id, host: hostOf(context, step), key: null, message: null }]
    : [];
}

function stepFor(context: ExplanationContext, record: TraceRecord): WhyStep {
  const plain = eventStep(record);
  const { event } = record;
  if (event.type === 'ZooKeeperSessionExpiring') {
    const brokerId = brokerOfSession(context, event.sessionId);
    const timeoutMs = brokerId === null ? null : sessionTimeoutMs(context, brokerId);
    if (brokerId !== null && timeoutMs !== null)
      return { ...plain, fact: { type: 'sessionExpired', brokerId, timeoutMs }, host: hostOfBroker(context, brokerId) };
  }
  const late = event.type === 'IsrChangeRequested' && event.change === 'shrink' ? event.replicas[0] : undefined;
  if (event.type === 'IsrChangeRequested' && late !== undefined) {
    const maxLagMs = brokerConfig(context, event.brokerId)?.replicaLagTimeMaxMs;
    if (maxLagMs !== undefined)
      return { ...plain, fact: { type: 'lagged', brokerId: late, leader: event.brokerId, maxLagMs } };
  }
  return plain;
}

function brokerOfSession({ notableEvents: entry }: ExplanationContext, sessionId: string): number | null {
  const closed = findLastEvent(entry, 'ZooKeeperSessionClosed', (event) => event.sessionId === sessionId);
  return closed === null ? null : registeredBroker(closed.event);
}

/**
 * Returns the broker's effective config. For a stopped broker it falls back to a running broker's config, so per-broker
 * overrides are missed.
 */
export function brokerConfig({ world }: ExplanationContext, brokerId: number) {
  let other = null;
  for (const { state } of world.runners) {
    const process = state.process.state;
    const broker = brokerInProcess(process);
    if (broker?.identity.brokerId === brokerId) return broker.config;
    other ??= broker?.config ?? null;
  }
  return other;
}

export function sessionTimeoutMs(context: ExplanationContext, brokerId: number): number | null {
  return brokerConfig(context, brokerId)?.zookeeperSessionTimeoutMs ?? null;
}

function isTimeOut(event: TraceEvent): boolean {
  switch (event.type) {
    case 'ZooKeeperSessionExpiring':
    case 'ZooKeeperQuorumLost':
      return true;
    case 'IsrChangeRequested':
      return event.change === 'shrink';
    case 'GroupMemberRemoved':
      return event.reason !== 'left';
    case 'GroupRebalanceStarted':
      return event.reason === 'sessionExpired' || event.reason === 'syncExpired';
    default:
      return false;
  }
}

/** Returns the hosts that were waiting, if known. Cut links to other hosts cannot have caused the timeout. */
function waitersOf({ view }: ExplanationContext, { event, host }: TraceRecord): readonly string[] | undefined {
  if (event.type === 'IsrChangeRequested') return [host];
  return event.type === 'ZooKeeperSessionExpiring' || event.type === 'ZooKeeperQuorumLost'
    ? view.quorum.servers.map((server) => server.host)
    : undefined;
}

/** Returns the hosts that failed to respond before a timeout. */
function unresponsiveHosts(context: ExplanationContext, { event, id }: TraceRecord): readonly string[] {
  switch (event.type) {
    case 'ZooKeeperSessionExpiring': {
      const brokerId = brokerOfSession(context, event.sessionId);
      const host = brokerId === null ? null : hostOfBroker(context, brokerId);
      return host === null ? [] : [host];
    }
    case 'IsrChangeRequested':
      return event.replicas.flatMap((brokerId) => hostOfBroker(context, brokerId) ?? []);
    case 'GroupMemberRemoved':
      return [event.clientId];
    case 'GroupRebalanceStarted':
      return [event.clientId];
    case 'ZooKeeperQuorumLost':
      return context.view.quorum.servers.flatMap(({ host }) =>
        unreachabilityCause(context.notableEvents, host, id.atUs) === null ? [] : [host],
      );
    default:
      return [];
  }
}

function attachMessage(entry: WhyStep[], message: MessageView | null): void {
  const last = entry.at(-1);
  if (last !== undefined && last.message === null && message !== null) entry[entry.length - 1] = { ...last, message };
}

/**
 * Picks the more recognizable of two messages: Kafka's over ZooKeeper's, and requests or watch events over responses.
 */
function preferredMessage(before: MessageView | null, next: MessageView | null): MessageView | null {
  if (next === null || next.api === 'ApiVersions') return before;
  return before === null || displayPriority(next) > displayPriority(before) ? next : before;
}

function displayPriority({ api, answer: explanation }: MessageView): number {
  if (api.startsWith('zab')) return 0;
  if (api === 'zkWatchEvent') return 3;
  return (api.startsWith('zk') ? 1 : 4) + (explanation ? 0 : 1);
}
