import type { Language } from '../../../engine/kernel/language.ts';
import { isFailure } from '../../../engine/machine/exit-code.ts';
import { brokerIdOf, type Servers } from '../../../engine/metadata/hosts.ts';
import { isIntervention } from '../../event-classes.ts';
import { isDown } from '../../leading-replica.ts';
import { processOnHost } from '../../lookup.ts';
import { memoize } from '../../memoize.ts';
import { narrateCommandResult } from '../../narration/command-result.ts';
import { controllerIdOf, partitionName } from '../../narration/format.ts';
import { importanceOf, narrate } from '../../narration/narrate.ts';
import { headlineAndDetail } from '../../narration/sentence.ts';
import type { DisplayEvent, EventView } from '../../view.ts';
import { followsFailure, isAftermath } from './headline.ts';
import {
  RECENT_US,
  since,
  type NarrationInput,
  type NarrationStrings,
  type Report,
  type ReportText,
} from './report.ts';
import { subjectsOfEvent } from './report-subject.ts';
import type { Situation } from './situation.ts';
import { isStillTrue } from './still-true.ts';

/** The reactions of the cluster that the narrator reports. The others are details, or another source reports them better. */
const REACTIONS: Readonly<Partial<Record<DisplayEvent['type'], 'reaction' | 'routine'>>> = {
  ControllerActivated: 'reaction',
  ControllerElected: 'reaction',
  ZooKeeperLeaderEstablished: 'reaction',
  ZooKeeperQuorumLost: 'reaction',
  ZooKeeperDiskRefused: 'reaction',
  ZooKeeperSessionLost: 'reaction',
  VotersChanged: 'reaction',
  BrokerUnregistered: 'reaction',
  LogDirFailed: 'reaction',
  LogUncleanable: 'reaction',
  LogTruncated: 'reaction',
  TopicCreated: 'reaction',
  TopicDeletionQueued: 'reaction',
  TopicDeleted: 'reaction',
  ReassignmentStarted: 'reaction',
  ReassignmentCompleted: 'reaction',
  GroupDeleted: 'reaction',
  PartitionsLost: 'reaction',
  RecordsFailed: 'reaction',
  ProducerFailed: 'reaction',
  ClientStartFailed: 'reaction',
  ConsumerFailed: 'reaction',
  ProcessExited: 'routine',
  SegmentsDeleted: 'routine',
  LogCleaned: 'routine',
  TransactionBegun: 'routine',
  TransactionCommitted: 'routine',
};

/** Reports the latest action and the latest reaction of each priority. */
export function eventReports(input: NarrationInput, situation: Situation, ofPartition: Report): readonly Report[] {
  const { view, language, strings } = input;
  const { events, nowUs } = view;
  const isNewAction = (entry: EventView): boolean =>
    isIntervention(entry) && !isExplainedBy(situation, entry, view.run.servers);
  const latest = new Map<'cause' | 'reaction' | 'routine', EventView>();
  for (let i = events.length - 1; i >= 0; i--) {
    const entry = events[i];
    if (entry === undefined || entry.atUs < nowUs - 2 * RECENT_US) break;
    const kind = isIntervention(entry) ? 'cause' : reactionKind(entry, input);
    if (kind !== undefined && !latest.has(kind) && !isAftermath(events, i) && !followsFailure(events, i))
      latest.set(kind, entry);
  }
  const isAlarmed = ofPartition.priority === 'outage' || ofPartition.priority === 'loss';
  return [...latest].flatMap(([kind, entry]): readonly Report[] => {
    if (!isStillTrue(entry, view)) return [];
    const report = {
      ...since(entry),
      about: subjectsOfEvent(entry),
      ...describeEvent(entry, view.run.servers, language, strings.steps),
    };
    if (kind !== 'cause') return [{ ...report, role: kind === 'reaction' ? 'outcome' : 'state', priority: kind }];
    const interrupts = isAlarmed && entry.atUs >= Math.max(nowUs - RECENT_US, input.openedUs) && isNewAction(entry);
    return [{ ...report, role: 'cause', priority: interrupts ? 'action' : 'reaction' }];
  });
}

function reactionKind({ host, event }: EventView, { view, story }: NarrationInput): 'reaction' | 'routine' | undefined {
  if ('topic' in event && event.topic.startsWith('__')) return undefined;
  // The scenario's own topics are part of the setup.
  if (event.type === 'TopicCreated' && (story?.cause ?? null) === null) return undefined;
  if (event.type === 'RecordsFailed' && importanceOf(event) !== 'headline') return undefined;
  // A processor begins and commits transactions without end.
  if (event.type.startsWith('Transaction') && view.consumers.some((row) => row.host === host)) return undefined;
  if (event.type !== 'ProcessExited') return REACTIONS[event.type];
  if (isFailure(event.code)) return 'reaction';
  return isDown({ process: processOnHost(view, host) ?? 'running' }) ? REACTIONS[event.type] : undefined;
}

/** Returns whether the report on a loss or an outage already says what an action did. */
function isExplainedBy(situation: Situation, { atUs, host, event }: EventView, servers: Servers): boolean {
  const isStart = event.type === 'ProcessStarting';
  if (situation.kind === 'lost') return atUs <= situation.atUs || (situation.divergence !== null && isStart);
  if (situation.kind === 'rolledBack') return atUs <= situation.atUs;
  if (situation.kind === 'diverged') return isStart;
  const followsBrokers = ['leaderDown', 'notifying', 'waiting'].includes(situation.kind);
  return followsBrokers && event.type.startsWith('Process') && brokerIdOf(servers, host) !== null;
}

const describeEvent = memoize(
  (entry: EventView, servers: Servers, language: Language, strings: NarrationStrings['steps']): ReportText => {
    const { host, event } = entry;
    // The event log's sentences about these two are full of numbers that a learner does not need.
    if (event.type === 'LogCleaned')
      return { headline: strings.compacted(partitionName(event)), detail: strings.compactedDetail };
    if (event.type !== 'ProcessExited')
      return headlineAndDetail(narrateCommandResult(language, entry) ?? narrate(servers, language, entry));
    const name = strings.machine(host, brokerIdOf(servers, host), controllerIdOf(servers, host));
    return isFailure(event.code)
      ? { headline: strings.crashed(name), detail: event.reason }
      : { headline: strings.stopped(name), detail: '' };
  },
);
