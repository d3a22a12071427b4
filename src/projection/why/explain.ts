import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { EventView } from '../view.ts';
import { explainAdminRejection } from './admin-rules.ts';
import { explainProducer, explainFailedRecords } from './client-rules.ts';
import { explainConsumer } from './consumer-rules.ts';
import {
  causesOfEvent,
  commandFact,
  issuedCommand,
  eventStep,
  factStep,
  findLastEvent,
  type ExplanationContext,
  type RecordOf,
} from './explanation-context.ts';
import { explainExternalClient } from './external-rules.ts';
import { partitionOf } from './evidence.ts';
import { fencedProducer, isFence, staleBroker, staleController, staleLeader } from './fence-rules.ts';
import { ineligibleReplica } from './ineligible-rule.ts';
import { explainReplica } from './isr-rules.ts';
import { explainLeader, quorumSteps } from './leader-rules.ts';
import { explainMessage } from './message-rule.ts';
import { isKRaft } from '../narration/format.ts';
import { explainRequest } from './rejection-rules.ts';
import { shorten } from './shorten.ts';
import { downtimeCause } from './unreachability.ts';
import { absenceChain, unreachabilityChain, causalChainOf } from './causal-chain.ts';
import { explainLoss, explainTruncation } from './truncation-rule.ts';
import { explainHighWatermark } from './high-watermark-rules.ts';
import type { Explanation, WhyAnswer, WhyQuestion, WhyStep } from './why-view.ts';
import { hasTag } from '../event-classes.ts';
import { explainProcessing, explainApplicationEvent } from './application-rules.ts';
import { explainShareConsumer, explainShareRecord } from './share-rules.ts';
import { networkSteps } from './connection-rules.ts';

/** Answers a "Why?" question for the world's current time. Returns null if its subject no longer exists. */
export function explain(context: ExplanationContext, question: WhyQuestion): WhyAnswer | null {
  const explained = explainQuestion(context, question);
  return explained === null
    ? null
    : { question, atUs: context.world.nowUs, ...explained, steps: shorten(explained.steps) };
}

function explainQuestion(context: ExplanationContext, question: WhyQuestion): Explanation | null {
  switch (question.kind) {
    case 'event': {
      const entry = context.view.events.find(({ id }) => id === question.id);
      return entry === undefined ? null : explainEvent(context, entry);
    }
    case 'logLine': {
      const record = context.loggedRecord?.(question.id);
      return record === undefined || record.id.atUs >= context.world.nowUs
        ? null
        : explainRecord(context, record, record.event);
    }
    case 'highWatermark':
    case 'leader':
    case 'replica': {
      const partition = partitionOf(context, question.key);
      if (partition === null) return null;
      if (question.kind === 'replica') return explainReplica(context, partition, question.brokerId);
      return question.kind === 'leader' ? explainLeader(context, partition) : explainHighWatermark(context, partition);
    }
    case 'lost':
      return explainLoss(context, question);
    case 'processing':
      return explainShareRecord(context, question) ?? explainProcessing(context, question);
    case 'machine':
      return explainMachine(context, question.host);
    case 'message':
      return explainMessage(context, question.id);
    case 'bottleneck':
      return null;
    case 'controller':
      return explainController(context);
    case 'quorum':
      return explainQuorum(context);
  }
}

/** Explains an event in `View.events`. The heading shows the event itself, so the steps list only its causes. */
function explainEvent(context: ExplanationContext, entry: EventView): Explanation | null {
  const isIt = (record: TraceRecord): boolean => record.id.atUs === entry.atUs && record.host === entry.host;
  const record =
    context.notableEvents.find((one) => isIt(one) && one.event === entry.event) ?? context.notableEvents.find(isIt);
  return record === undefined ? null : explainRecord(context, record, entry.event);
}

function explainRecord(
  context: ExplanationContext,
  record: TraceRecord,
  shown: EventView['event'],
): Explanation | null {
  const subject = { type: 'event', host: record.host, event: shown } as const;
  if (record.id.atUs < context.startUs)
    return {
      subject,
      steps: [factStep(context, { type: 'beforeHistory' }, { host: record.host, key: null, by: record })],
    };
  const { event } = record;
  const inNetwork = networkSteps(context, record);
  if (inNetwork.length > 0) return { subject, steps: inNetwork };
  switch (event.type) {
    case 'RecordsFailed':
      return explainFailedRecords(context, record as RecordOf<'RecordsFailed'>);
    case 'NodeDisconnected':
    case 'ReplicaFetchFailed':
      return { subject, steps: connectionFailureSteps(context, record, event.peer) };
    case 'ProduceConnectionClosed':
      return explainRecord(context, { ...record, event: { ...event, type: 'RequestRefused', api: 'Produce' } }, shown);
    case 'RequestRefused':
      return {
        subject,
        steps: withFallback(context, record, explainRequest(context, record as RecordOf<'RequestRefused'>)),
      };
    case 'ControlRequestRefused': {
      const rule = event.error === 'STALE_CONTROLLER_EPOCH' ? staleController : staleBroker;
      return {
        subject,
        steps: withFallback(context, record, rule(context, record as RecordOf<'ControlRequestRefused'>)),
      };
    }
    case 'IsrChangeRefused': {
      const steps = (event.error === 'INELIGIBLE_REPLICA' ? ineligibleReplica : staleLeader)(
        context,
        record as RecordOf<'IsrChangeRefused'>,
      );
      if (steps.length > 0) return { subject, steps };
      break;
    }
    case 'ProducerFailed':
    case 'CommandRefused': {
      const ofAdmin =
        event.type === 'CommandRefused' ? explainAdminRejection(context, record as RecordOf<'CommandRefused'>) : null;
      const steps = ofAdmin ?? (isFence(event.error) ? fencedProducer(context, event.client, record) : []);
      if (steps.length > 0) return { subject, steps };
      break;
    }
    case 'BrokerStopped': {
      const stopping = findLastEvent(
        context.notableEvents,
        'ProcessStopping',
        (_, { host }) => host === record.host,
        record.id.atUs,
      );
      if (stopping !== null && downtimeCause(context.notableEvents, record.host, record.id.atUs) === stopping)
        return { subject, steps: [eventStep(stopping)] };
      break;
    }
    case 'LogTruncated':
      return explainTruncation(context, record as RecordOf<'LogTruncated'>);
    case 'GroupAssigned':
    case 'GroupGenerationStarted': {
      const started = findLastEvent(
        context.notableEvents,
        'GroupRebalanceStarted',
        (other) => other.groupId === event.groupId,
        record.id.atUs + 1,
      );
      return { subject, steps: started === null ? causalChainOf(context, record) : causalChainOf(context, started) };
    }
    default:
  }
  return explainApplicationEvent(context, record) ?? { subject, steps: causesOnly(context, record) };
}

/** Explains a failed connection by what made the peer unreachable, or by the latest change of the link to it. */
function connectionFailureSteps(context: ExplanationContext, record: TraceRecord, peer: string): readonly WhyStep[] {
  const { host, id, event } = record;
  const unreachable = unreachabilityChain(context, peer, id.atUs, [host]);
  if (unreachable.length > 0) return unreachable;
  const isTimeout = event.type === 'NodeDisconnected' && event.reason.endsWith('Timeout');
  const slowed = findLastEvent(
    context.notableEvents,
    'LinkChanged',
    ({ to }, from) => to === peer && from.host === host,
    id.atUs,
  );
  return isTimeout && slowed !== null
    ? [eventStep(slowed)]
    : [factStep(context, { type: 'untraced' }, { host, key: null, by: record })];
}

/** Returns the causes of an event, or the command that directly triggered it. */
function causesOnly(context: ExplanationContext, record: TraceRecord): readonly WhyStep[] {
  const chain = causalChainOf(context, record).slice(1);
  const origin = chain.length > 0 ? undefined : causesOfEvent(context, record.id.atUs).stepOf(record.id)?.origin;
  const issued = origin?.type === 'command' ? issuedCommand(context, origin.commandId) : undefined;
  return withFallback(
    context,
    record,
    issued === undefined ? chain : [{ ...eventStep(record), fact: commandFact(issued.command) }],
  );
}

/** Adds a fallback sentence if no cause was found: "untraced" for a rejection, and "ordinary" for any other event. */
function withFallback(context: ExplanationContext, record: TraceRecord, steps: readonly WhyStep[]): readonly WhyStep[] {
  return steps.length > 0
    ? steps
    : [
        factStep(
          context,
          { type: hasTag(record, 'rejection') ? 'untraced' : 'ordinary' },
          { host: record.host, key: null, by: record },
        ),
      ];
}

function explainController(context: ExplanationContext): Explanation {
  const { controller } = context.view.metadata;
  if (isKRaft(context.view.run.servers)) return explainQuorum(context);
  const elected = findLastEvent(context.notableEvents, 'ControllerElected', () => true);
  const chain = elected === null ? [] : causalChainOf(context, elected);
  if (controller !== null) return { subject: { type: 'controller', brokerId: controller }, steps: chain };
  return {
    subject: { type: 'noController' },
    steps: quorumSteps(context) ?? (elected === null ? [] : absenceChain(context, elected.event.brokerId)),
  };
}

function explainQuorum(context: ExplanationContext): Explanation {
  const lost = quorumSteps(context);
  if (lost !== null) return { subject: { type: 'noQuorum' }, steps: lost };
  const activated = findLastEvent(context.notableEvents, 'ControllerActivated', () => true);
  if (activated !== null)
    return {
      subject: { type: 'controller', brokerId: activated.event.nodeId },
      steps: causalChainOf(context, activated),
    };
  const established = findLastEvent(context.notableEvents, 'ZooKeeperLeaderEstablished', () => true);
  return { subject: { type: 'quorum' }, steps: established === null ? [] : causalChainOf(context, established) };
}

/** Explains any machine: why it is down, or what it is waiting for. */
function explainMachine(context: ExplanationContext, host: string): Explanation | null {
  const { view, notableEvents: entry, world } = context;
  if (!world.topology.hosts.includes(host)) return null;
  const silence = downtimeCause(entry, host, world.nowUs);
  if (silence !== null)
    return { subject: { type: 'machineDown', host }, steps: unreachabilityChain(context, host, world.nowUs) };
  const external = view.externals.find((row) => row.host === host);
  if (external !== undefined) return explainExternalClient(context, external);
  const producer = view.producers.find((row) => row.host === host);
  if (producer !== undefined) return explainProducer(context, producer);
  const consumer = view.consumers.find((row) => row.host === host);
  if (consumer !== undefined) return explainShareConsumer(context, consumer) ?? explainConsumer(context, consumer);
  const broker = view.brokers.find((row) => row.host === host);
  const isOut = view.partitions.find(
    ({ replicas, isr, leader }) =>
      leader !== null && broker !== undefined && replicas.includes(broker.brokerId) && !isr.includes(broker.brokerId),
  );
  if (broker !== undefined && isOut !== undefined) return explainReplica(context, isOut, broker.brokerId);
  if (broker === undefined && view.quorum.servers.some((server) => server.host === host)) return explainQuorum(context);
  const started =
    findLastEvent(entry, 'BrokerRegistered', (_, record) => record.host === host) ??
    findLastEvent(entry, 'ProcessStarting', (_, record) => record.host === host);
  return { subject: { type: 'machineUp', host }, steps: started === null ? [] : causalChainOf(context, started) };
}
