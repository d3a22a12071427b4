import type { Language } from '../../../engine/kernel/language.ts';
import { isFailure } from '../../../engine/machine/exit-code.ts';
import { brokerIdOf, type Servers } from '../../../engine/metadata/hosts.ts';
import { isDown } from '../../leading-replica.ts';
import { processOnHost } from '../../lookup.ts';
import { memoize } from '../../memoize.ts';
import { controllerIdOf, partitionName } from '../../narration/format.ts';
import { importanceOf, narrate } from '../../narration/narrate.ts';
import { headlineAndDetail } from '../../narration/sentence.ts';
import type { DisplayEvent, EventView, View } from '../../view.ts';
import { followsFailure, isAftermath, repeatsExit } from './consequences.ts';
import {
  RECENT_US,
  since,
  type NarrationInput,
  type NarrationStrings,
  type Report,
  type ReportText,
} from './report.ts';
import { subjectsOfEvent } from './report-subject.ts';

/**
 * The events that the narrator reports although no action may have caused them. A `reaction` is a failure, which outranks
 * the story of an action. A `routine` event is reported only when no story has anything to say.
 */
const REPORTED: Readonly<Partial<Record<DisplayEvent['type'], 'reaction' | 'routine'>>> = {
  ZooKeeperDiskRefused: 'reaction',
  LogUncleanable: 'reaction',
  RecordsFailed: 'reaction',
  ProducerFailed: 'reaction',
  ConsumerFailed: 'reaction',
  ControllerActivated: 'routine',
  ControllerElected: 'routine',
  ZooKeeperLeaderEstablished: 'routine',
  ZooKeeperSessionLost: 'routine',
  LogDirFailed: 'routine',
  LogTruncated: 'routine',
  TopicCreated: 'routine',
  TopicDeleted: 'routine',
  ReassignmentCompleted: 'routine',
  GroupDeleted: 'routine',
  ProcessExited: 'routine',
  SegmentsDeleted: 'routine',
  LogCleaned: 'routine',
};

/** Reports the latest event of each priority. */
export function eventReports(input: NarrationInput): readonly Report[] {
  const { view, language, strings } = input;
  const { events, nowUs } = view;
  const latest = new Map<'reaction' | 'routine', EventView>();
  for (let i = events.length - 1; i >= 0; i--) {
    const entry = events[i];
    if (entry === undefined || entry.atUs < nowUs - 2 * RECENT_US) break;
    const priority = priorityOf(entry, input);
    if (priority === undefined || latest.has(priority)) continue;
    if (!isAftermath(events, i) && !followsFailure(events, i) && !repeatsExit(view, entry)) latest.set(priority, entry);
  }
  return [...latest]
    .filter(([, entry]) => isStillTrue(entry, view))
    .map(([priority, entry]) => ({
      ...since(entry),
      role: priority === 'reaction' ? 'outcome' : 'state',
      priority,
      about: subjectsOfEvent(entry),
      ...describeEvent(entry, view.run.servers, language, strings.steps),
    }));
}

/** Returns false if the state that an event reports has changed since, so that its sentence would mislead. */
function isStillTrue({ event, host, atUs }: EventView, view: View): boolean {
  const { brokers, metadata } = view;
  if (event.type === 'RecordsFailed') return !predatesConfigChange(atUs, view);
  if (event.type === 'ControllerElected') return metadata.controller === event.brokerId;
  if (event.type === 'ControllerActivated') return metadata.controller === event.nodeId;
  return event.type !== 'ZooKeeperSessionLost' || brokers.find((row) => row.host === host)?.session !== 'connected';
}

/** A response that arrives this soon after a config has changed may have been decided under the old one. */
const IN_FLIGHT_US = 1_000_000;

/** Returns whether the latest action is a finished change of configs that came too late for a request. */
function predatesConfigChange(respondedUs: number, { commands: { action }, events }: View): boolean {
  if (action?.commands.at(-1)?.type !== 'alterConfig') return false;
  const done = events.findLast(
    ({ event }) => event.type === 'CommandDone' && action.commandIds.includes(event.commandId),
  );
  return done !== undefined && respondedUs < done.atUs + IN_FLIGHT_US;
}

function priorityOf({ host, event }: EventView, { view }: NarrationInput): 'reaction' | 'routine' | undefined {
  if ('topic' in event && event.topic.startsWith('__')) return undefined;
  // The scenario's own topics are part of the setup.
  if (event.type === 'TopicCreated' && view.commands.lastId < 0) return undefined;
  if (event.type === 'RecordsFailed' && importanceOf(event) !== 'headline') return undefined;
  if (event.type !== 'ProcessExited') return REPORTED[event.type];
  if (isFailure(event.code)) return 'reaction';
  return isDown({ process: processOnHost(view, host) ?? 'running' }) ? REPORTED[event.type] : undefined;
}

const describeEvent = memoize(
  (entry: EventView, servers: Servers, language: Language, strings: NarrationStrings['steps']): ReportText => {
    const { host, event } = entry;
    // The event log's sentences about these events are too long for a headline.
    if (event.type === 'LogCleaned')
      return { headline: strings.compacted(partitionName(event)), detail: strings.compactedDetail };
    if (event.type !== 'ProcessExited') return headlineAndDetail(narrate(servers, language, entry));
    const name = strings.machine(host, brokerIdOf(servers, host), controllerIdOf(servers, host));
    return isFailure(event.code)
      ? { headline: strings.crashed(name), detail: event.reason }
      : { headline: strings.stopped(name), detail: '' };
  },
);
