import type { InstantUs } from '../../../engine/kernel/units.ts';
import { isInjected } from '../../event-classes.ts';
import type { ActionCommand, ActionView } from '../../issued-commands.ts';
import { partitionName } from '../../narration/format.ts';
import type { DisplayEvent } from '../../view.ts';
import type { WhyQuestion } from '../../why/why-view.ts';
import { READING_US } from '../story-frame.ts';
import { ACTION_STORIES } from './action-stories.ts';
import { ended, type Action, type ActionStory, type Progress } from './action-story.ts';
import { effectsOf } from './cluster-effects.ts';
import { linkSubject, type ReportSubject } from './report-subject.ts';
import { isAlarm, type NarrationInput, type Report } from './report.ts';
import { isServer } from './server-progress.ts';

/** The latest action, with its cause and its progress at the displayed time. */
export interface NarratedAction {
  readonly action: Action;
  /** Whether its cause has yet to be read. */
  readonly isNew: boolean;
  readonly cause: string;
  readonly progress: Progress;
}

/** These events end the waits of stories, so an outcome dates from the last of them. */
const CONCLUSIONS: ReadonlySet<DisplayEvent['type']> = new Set([
  'CommandDone',
  'CommandRefused',
  'LeaderElected',
  'IsrChanged',
  'ControllerElected',
  'ControllerActivated',
  'ZooKeeperLeaderEstablished',
  'ZooKeeperSessionClosed',
  'BrokerFenced',
  'BrokerUnfenced',
  'BrokerStartupHandled',
  'ProcessExited',
  'MachineRetired',
  'CrashedAtLine',
  'LogDirFailed',
  'FaultTriggered',
  'GroupAssigned',
  'GroupMemberRemoved',
  'ShareMemberJoined',
  'ShareMemberRemoved',
  'ProducerReplaced',
  'ReassignmentCompleted',
  'TopicDeleted',
]);
/** An event this long after an action is no longer its conclusion. This covers an admin call's timeout and a restart. */
const MAX_CONCLUSION_US = 130_000_000;

/** Returns the story of the latest action, or null if there is none or it happened before the run was shown. */
export function narratedActionOf({
  view,
  openedUs,
  userKillsUs,
  strings,
  subjects = null,
}: NarrationInput): NarratedAction | null {
  const issued = view.commands.action;
  const command = issued?.commands.at(-1);
  if (issued === null || command === undefined || issued.atUs < openedUs) return null;
  // A script's records are traffic, like the samples.
  if (command.type === 'produce' && (view.ownRecord?.sentUs ?? -1) < issued.atUs) return null;
  const events = view.events.slice(view.events.findLastIndex(({ atUs }) => atUs < issued.atUs) + 1);
  const isUserKill = userKillsUs.includes(issued.atUs);
  const action = { ...issued, view, command, events, isUserKill, strings: strings.actions };
  // The commands of an action all have the type that selects the story.
  const story = ACTION_STORIES[command.type] as ActionStory<ActionCommand>;
  // A paragraph says what was done, and may already speak of the outcome.
  const isNew = subjects === null && view.nowUs - issued.atUs < READING_US;
  return { action, isNew, cause: story.cause(action), progress: rejectionOf(action) ?? story.progress(action) };
}

function rejectionOf({ events, commandIds, strings }: Action): Progress | null {
  for (const { event } of events)
    if (event.type === 'CommandRefused' && commandIds.includes(event.commandId))
      return {
        ...ended({ headline: strings.rejected, detail: `${event.error}: ${event.message}` }),
        isImportant: true,
      };
  return null;
}

/**
 * Returns the report on an action. Its cause stays in the headline until there has been time to read it, and for as long
 * as something is awaited. What another source reports on the action's consequences outranks an ordinary step. `rival` is
 * the report that would be shown without this one.
 */
export function actionReport({ action, isNew, cause, progress }: NarratedAction, rival: Report): Report {
  const { view, atUs } = action;
  const isImportant = progress.isImportant === true;
  const report = { atUs, question: questionAbout(action), about: subjectsOf(action, progress) };
  const leads = isNew && !namesAction(rival, action);
  if (progress.state === 'waiting') {
    const priority = leads || isImportant ? 'action' : 'reaction';
    return { ...report, role: isNew ? 'cause' : 'wait', priority, headline: cause, detail: progress.awaited };
  }
  const { headline, detail } = progress;
  if (isNew) {
    // Beside an outage, the outcome of a server's fault would sound as if all were well.
    const omitsHeadline = headline === cause || (isAlarm(rival) && actsOnServers(action));
    const outcome = omitsHeadline ? detail : `${headline} ${detail}`;
    return { ...report, role: 'cause', priority: leads ? 'action' : 'reaction', headline: cause, detail: outcome };
  }
  const endUs = Math.max(endOf(action), atUs + READING_US);
  const laterPriority = progress.isLasting === true ? 'condition' : undefined;
  const outcome = { ...report, role: 'outcome', endUs, laterPriority, headline, detail } as const;
  // An outage is itself the outcome of a server's fault. Any other outcome gets its turn above the outage.
  if (isAlarm(rival) && !actsOnServers(action) && view.nowUs - endUs < 2 * READING_US)
    return { ...outcome, priority: 'action' };
  // An important outcome outranks the report on the event that concluded it.
  return isImportant ? { ...outcome, priority: 'summary', atUs: endUs + 1 } : { ...outcome, priority: 'reaction' };
}

/** The reports of other sources that begin with one of these commands say what was done, and more. */
const NAMED_ELSEWHERE: ReadonlySet<ActionCommand['type']> = new Set([
  'killProcess',
  'pauseProcess',
  'resumeProcess',
  'start',
  'addConsumer',
  'alterConsumer',
]);

function namesAction({ atUs, role, about = [] }: Report, { command, commands, atUs: actionUs }: Action): boolean {
  if (role === 'state' || commands.length > 1 || atUs < actionUs) return false;
  if (command.type === 'produce') return true;
  const isAboutIt = about.some(({ host }) => host !== undefined && hostsOf(command).includes(host));
  return NAMED_ELSEWHERE.has(command.type) && (atUs === actionUs || isAboutIt);
}

function actsOnServers({ view, command, commands }: Action): boolean {
  const isOfMany = command.type === 'zone' || command.type === 'siteReload';
  return (
    isOfMany || commands.map(hostsOf).some((hosts) => hosts.length > 0 && hosts.every((host) => isServer(view, host)))
  );
}

function endOf({ atUs, events }: Pick<Action, 'atUs' | 'events'>): InstantUs {
  const last = events.findLast((entry) => CONCLUSIONS.has(entry.event.type) && entry.atUs < atUs + MAX_CONCLUSION_US);
  return last?.atUs ?? atUs;
}

/** Completes another source's outcome, which is about one partition or group, with what else the action affected. */
export function withOtherEffects(report: Report, { action }: NarratedAction, key: string | undefined): Report {
  const isOfPartition = report.about?.some((subject) => subject.key !== undefined && subject.key === key) === true;
  if (report.role !== 'outcome' || report.atUs < action.atUs || !isOfPartition) return report;
  return { ...report, detail: [report.detail, ...effectsOf(action, { key })].join(' ').trim() };
}

function hostsOf(command: ActionCommand): readonly string[] {
  if ('machine' in command) return [command.machine];
  if ('from' in command) return [command.from, command.to];
  if ('client' in command) return [command.client];
  return 'name' in command ? [command.name] : [];
}

function questionAbout({ command, events, view }: Action): WhyQuestion | null {
  const host = hostsOf(command).find((name) => view.machines.some((row) => row.host === name));
  const last = events.findLast(({ event }) => CONCLUSIONS.has(event.type));
  if (last === undefined && host !== undefined) return { kind: 'machine', host };
  const entry = last ?? events.find(isInjected);
  return entry === undefined ? null : { kind: 'event', id: entry.id };
}

function subjectsOf({ commands }: Pick<ActionView, 'commands'>, progress: Progress): readonly ReportSubject[] {
  const subjects = commands.flatMap((command): readonly ReportSubject[] => {
    if (command.type === 'zone') return [{ kind: 'zone', rack: command.rack }];
    if ('from' in command) return [linkSubject(command.from, command.to)];
    if (command.type === 'resetOffsets') return [{ kind: 'committedOffset', groupId: command.group }];
    if ('group' in command && command.group !== undefined) return [{ kind: 'group', groupId: command.group }];
    if (command.type !== 'produce' && 'partition' in command)
      return [{ kind: 'partition', key: partitionName(command) }];
    if (command.type !== 'produce' && 'topic' in command) return [{ kind: 'partition' }];
    return hostsOf(command).map((host) => ({ kind: 'machine', host }));
  });
  const isOfServers = progress.isImportant === true && subjects.some(({ kind }) => kind === 'machine');
  return isOfServers ? [...subjects, { kind: 'controlPlane' }] : subjects;
}
