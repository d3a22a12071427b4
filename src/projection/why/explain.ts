import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { EventView } from '../view.ts';
import { explainAdminRefusal } from './admin-rules.ts';
import { explainProducer, explainRefusal } from './client-rules.ts';
import { explainConsumer } from './consumer-rules.ts';
import { causesOfEvent, eventStep, factStep, lastTold, type Inquiry, type RecordOf } from './inquiry.ts';
import { partitionOf } from './evidence.ts';
import { fencedProducer, isFence, staleBroker, staleController, staleLeader } from './fence-rules.ts';
import { ineligibleReplica } from './ineligible-rule.ts';
import { explainReplica } from './isr-rules.ts';
import { explainLeader, quorumSteps } from './leader-rules.ts';
import { explainMessage } from './message-rule.ts';
import { explainRequest } from './refusal-rules.ts';
import { shorten } from './shorten.ts';
import { downBy } from './silence.ts';
import { absenceStory, silenceStory, storyOf } from './story.ts';
import { explainLoss, explainTruncation } from './truncation-rule.ts';
import { explainWater } from './water-rules.ts';
import type { Explained, WhyAnswer, WhyQuestion, WhyStep } from './why-view.ts';

/** Answers a "Why?" question for the world's current time. Returns null if its subject no longer exists. */
export function explain(inquiry: Inquiry, question: WhyQuestion): WhyAnswer | null {
  const explained = answerTo(inquiry, question);
  return explained === null
    ? null
    : { question, atUs: inquiry.world.nowUs, ...explained, steps: shorten(explained.steps) };
}

function answerTo(inquiry: Inquiry, question: WhyQuestion): Explained | null {
  switch (question.kind) {
    case 'event': {
      const told = inquiry.view.events.find(({ id }) => id === question.id);
      return told === undefined ? null : explainEvent(inquiry, told);
    }
    case 'highWatermark':
    case 'leader':
    case 'replica': {
      const partition = partitionOf(inquiry, question.key);
      if (partition === null) return null;
      if (question.kind === 'replica') return explainReplica(inquiry, partition, question.brokerId);
      return question.kind === 'leader' ? explainLeader(inquiry, partition) : explainWater(inquiry, partition);
    }
    case 'lost':
      return explainLoss(inquiry, question);
    case 'machine':
      return explainMachine(inquiry, question.host);
    case 'message':
      return explainMessage(inquiry, question.id);
    case 'controller':
      return explainController(inquiry);
    case 'quorum':
      return explainQuorum(inquiry);
  }
}

/** Explains an event in `View.events`. The heading shows the event itself, so the steps list only its causes. */
function explainEvent(inquiry: Inquiry, told: EventView): Explained | null {
  const isIt = (record: TraceRecord): boolean => record.id.atUs === told.atUs && record.host === told.host;
  const record = inquiry.told.find((one) => isIt(one) && one.event === told.event) ?? inquiry.told.find(isIt);
  if (record === undefined) return null;
  const subject = { type: 'event', host: told.host, event: told.event } as const;
  const { event } = record;
  switch (event.type) {
    case 'RecordsFailed':
      return explainRefusal(inquiry, record as RecordOf<'RecordsFailed'>);
    case 'RequestRefused':
      return {
        subject,
        steps: orOrdinary(inquiry, record, explainRequest(inquiry, record as RecordOf<'RequestRefused'>)),
      };
    case 'ControlRequestRefused': {
      const rule = event.error === 'STALE_CONTROLLER_EPOCH' ? staleController : staleBroker;
      return {
        subject,
        steps: orOrdinary(inquiry, record, rule(inquiry, record as RecordOf<'ControlRequestRefused'>)),
      };
    }
    case 'IsrChangeRefused': {
      const steps = (event.error === 'INELIGIBLE_REPLICA' ? ineligibleReplica : staleLeader)(
        inquiry,
        record as RecordOf<'IsrChangeRefused'>,
      );
      if (steps.length > 0) return { subject, steps };
      break;
    }
    case 'ProducerFailed':
    case 'CommandRefused': {
      const ofAdmin =
        event.type === 'CommandRefused' ? explainAdminRefusal(inquiry, record as RecordOf<'CommandRefused'>) : null;
      const steps = ofAdmin ?? (isFence(event.error) ? fencedProducer(inquiry, event.client, record) : []);
      if (steps.length > 0) return { subject, steps };
      break;
    }
    case 'LogTruncated':
      return explainTruncation(inquiry, record as RecordOf<'LogTruncated'>);
    case 'GroupAssigned':
    case 'GroupGenerationStarted': {
      const started = lastTold(
        inquiry.told,
        'GroupRebalanceStarted',
        (other) => other.groupId === event.groupId,
        record.id.atUs + 1,
      );
      return { subject, steps: started === null ? storyOf(inquiry, record) : storyOf(inquiry, started) };
    }
    default:
  }
  return { subject, steps: withoutItself(inquiry, record) };
}

/** Returns the causes of an event, or the command that directly triggered it. */
function withoutItself(inquiry: Inquiry, record: TraceRecord): readonly WhyStep[] {
  const story = storyOf(inquiry, record).slice(1);
  const origin = story.length > 0 ? undefined : causesOfEvent(inquiry, record.id.atUs).stepOf(record.id)?.origin;
  const issued = origin?.type === 'command' ? inquiry.world.commands[origin.commandId] : undefined;
  return orOrdinary(
    inquiry,
    record,
    issued === undefined ? story : [{ ...eventStep(record), fact: { type: 'command', command: issued.command } }],
  );
}

const REFUSALS: ReadonlySet<TraceRecord['event']['type']> = new Set([
  'RequestRefused',
  'ControlRequestRefused',
  'IsrChangeRefused',
  'CommandRefused',
  'ProducerFailed',
]);

/** Adds a fallback sentence if no cause was found: "untraced" for a rejection, and "ordinary" for any other event. */
function orOrdinary(inquiry: Inquiry, record: TraceRecord, steps: readonly WhyStep[]): readonly WhyStep[] {
  return steps.length > 0
    ? steps
    : [
        factStep(
          inquiry,
          { type: REFUSALS.has(record.event.type) ? 'untraced' : 'ordinary' },
          { host: record.host, key: null, by: record },
        ),
      ];
}

function explainController(inquiry: Inquiry): Explained {
  const { controller } = inquiry.view.metadata;
  const elected = lastTold(inquiry.told, 'ControllerElected', () => true);
  const story = elected === null ? [] : storyOf(inquiry, elected);
  if (controller !== null) return { subject: { type: 'controller', brokerId: controller }, steps: story };
  return {
    subject: { type: 'noController' },
    steps: quorumSteps(inquiry) ?? (elected === null ? [] : absenceStory(inquiry, elected.event.brokerId)),
  };
}

function explainQuorum(inquiry: Inquiry): Explained {
  const lost = quorumSteps(inquiry);
  if (lost !== null) return { subject: { type: 'noQuorum' }, steps: lost };
  const established = lastTold(inquiry.told, 'ZooKeeperLeaderEstablished', () => true);
  return { subject: { type: 'quorum' }, steps: established === null ? [] : storyOf(inquiry, established) };
}

/** Explains any machine: why it is down, or what it is waiting for. */
function explainMachine(inquiry: Inquiry, host: string): Explained | null {
  const { view, told, world } = inquiry;
  if (!world.surroundings.hosts.includes(host)) return null;
  const silence = downBy(told, host, world.nowUs);
  if (silence !== null)
    return { subject: { type: 'machineDown', host }, steps: silenceStory(inquiry, host, world.nowUs) };
  const producer = view.producers.find((row) => row.host === host);
  if (producer !== undefined) return explainProducer(inquiry, producer);
  const consumer = view.consumers.find((row) => row.host === host);
  if (consumer !== undefined) return explainConsumer(inquiry, consumer);
  const broker = view.brokers.find((row) => row.host === host);
  const isOut = view.partitions.find(
    ({ replicas, isr, leader }) =>
      leader !== null && broker !== undefined && replicas.includes(broker.brokerId) && !isr.includes(broker.brokerId),
  );
  if (broker !== undefined && isOut !== undefined) return explainReplica(inquiry, isOut, broker.brokerId);
  if (view.quorum.servers.some((server) => server.host === host)) return explainQuorum(inquiry);
  const started =
    lastTold(told, 'BrokerRegistered', (_, record) => record.host === host) ??
    lastTold(told, 'ProcessStarting', (_, record) => record.host === host);
  return { subject: { type: 'machineUp', host }, steps: started === null ? [] : storyOf(inquiry, started) };
}
