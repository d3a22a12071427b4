import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { StepTime } from '../format/lesson.ts';
import { catalog, localize } from '../../engine/kernel/language.ts';
import { runEventsEn } from './run-events-en.ts';
import { runEventsKo } from './run-events-ko.ts';

const WORDS = catalog({ en: runEventsEn, ko: runEventsKo });

/** An event of a run that a step can wait for. */
export interface RunEvent {
  readonly at: StepTime;
  readonly atUs: InstantUs;
}

export function keyOfEvent({ event, when }: StepTime): string {
  return JSON.stringify([event, when]);
}

/** Keeps the first of each event after each step, because a wait ends at the first one. */
export function firstAfterEachStep(
  events: readonly RunEvent[],
  stepsUs: readonly (InstantUs | null)[],
): readonly RunEvent[] {
  const seen = new Set<string>();
  return events.filter(({ at, atUs }) => {
    const key = `${stepsUs.findLastIndex((stepUs) => stepUs !== null && stepUs <= atUs)} ${keyOfEvent(at)}`;
    return !seen.has(key) && seen.add(key);
  });
}

/**
 * Returns what a trace event offers to attach a step to. If the stage shows an event only once another machine has
 * learned of it, a condition waits for that. `messages` are the values that the script sends.
 */
export function awaitedEventsOf({ event }: TraceRecord, messages: ReadonlySet<string>): readonly StepTime[] {
  if ('topic' in event && event.topic.startsWith('__')) return [];
  const [key, fields] =
    'topic' in event && 'partition' in event
      ? [`${event.topic}-${event.partition}`, ` topic=${event.topic} partition=${event.partition}`]
      : ['', ''];
  const on = (field: string, label: (words: typeof runEventsEn) => string, when?: string): StepTime => ({
    // A pattern cannot hold a value with a space.
    event: `${event.type}${fields} ${field.includes(' ') ? '' : field}`.trim(),
    ...(when === undefined ? {} : { when }),
    label: localize(WORDS, label),
  });
  switch (event.type) {
    case 'LeaderElected':
      return event.leader < 0
        ? [on('leader=-1', (words) => words.leaderless(key), `leader("${key}") == -1`)]
        : [on('', (words) => words.elected(key), `isAvailable("${key}") && leaderKnows("${key}")`)];
    case 'IsrChanged':
      return event.replicas.flatMap((id) => {
        const isIn = event.isr.includes(id);
        if (isIn === event.previousIsr.includes(id)) return [];
        return [
          on(
            '',
            (words) => (isIn ? words.joinsIsr : words.leavesIsr)(id, key),
            `${isIn ? '' : '!'}has(isr("${key}"), ${id}) && leaderKnows("${key}")`,
          ),
        ];
      });
    case 'BrokerFenced':
      return [
        on(`brokerId=${event.brokerId}`, (words) => words.fenced(event.brokerId), `!has(brokers(), ${event.brokerId})`),
      ];
    case 'BrokerRegistered':
      return [
        on(`brokerId=${event.brokerId}`, (words) => words.registers(event.brokerId), `isRegistered(${event.brokerId})`),
      ];
    case 'LogTruncated':
      return [on(`brokerId=${event.brokerId}`, (words) => words.truncates(event.brokerId, key))];
    case 'ControllerElected':
    case 'ControllerActivated':
      return [on('', (words) => words.newController, `controllerHost() == latest("${event.type}", "host")`)];
    case 'SegmentsDeleted':
      return [on(`brokerId=${event.brokerId}`, (words) => words.segmentsDeleted(event.brokerId, key))];
    case 'LogCleaned':
      return [on(`brokerId=${event.brokerId}`, (words) => words.compacted(event.brokerId, key))];
    case 'GroupRebalanceStarted':
      return [on(`groupId=${event.groupId}`, (words) => words.rebalances(event.groupId))];
    case 'GroupAssigned':
    case 'GroupTargetAssigned':
      return [
        on(
          `groupId=${event.groupId}`,
          (words) => words.assigned(event.groupId),
          `isAssigned(${JSON.stringify(event.groupId)})`,
        ),
      ];
    case 'OffsetsCommitted':
      return [on(`groupId=${event.groupId}`, (words) => words.commits(event.groupId))];
    case 'RecordsAcknowledged':
      return event.acks === 0 ? [] : [on('', (words) => words.acknowledged(key))];
    case 'RecordsFailed':
      return [on('', (words) => words.writeFails(key))];
    case 'RecordsConsumed':
      return event.values
        .filter((value) => messages.has(value) && value.length <= 200)
        .map((value) =>
          on(
            '',
            (words) => words.reads(event.client, value),
            `has(received(${JSON.stringify(event.client)}), ${JSON.stringify(value)})`,
          ),
        );
    case 'TransactionStateChanged':
      // The producer gets its response before the markers are in the logs.
      if (event.state === 'CompleteCommit') return [on('state=CompleteCommit', (words) => words.committed)];
      return event.state === 'CompleteAbort' ? [on('state=CompleteAbort', (words) => words.aborted)] : [];
    default:
      return [];
  }
}
