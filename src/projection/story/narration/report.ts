import type { Language } from '../../../engine/kernel/language.ts';
import { parsePartitionName } from '../../../engine/kernel/partition-name.ts';
import type { InstantUs } from '../../../engine/kernel/units.ts';
import type { EventView, PartitionView, View } from '../../view.ts';
import type { WhyQuestion } from '../../why/why-view.ts';
import type { StoryMessage, StoryView, StoryWatch } from '../story-view.ts';
import type { actionsEn } from './actions-en.ts';
import type { applicationEn } from './application-en.ts';
import type { recordEn } from './record-en.ts';
import type { ReportSubject } from './report-subject.ts';
import type { situationEn } from './situation-en.ts';
import type { stepsEn } from './steps-en.ts';

/** A headline and the line that explains it. */
export interface ReportText {
  readonly headline: string;
  readonly detail: string;
}

/** The priorities of reports, from the lowest to the highest. */
export const PRIORITIES = [
  /** Nothing is happening. */
  'background',
  /** The applications are in a lasting state, or something happened that happens all the time. */
  'routine',
  /** The partition has a lasting fault, but it works. */
  'condition',
  /** A report of the next three priorities gets this one when a later action starts another story. */
  'earlier',
  'reaction',
  /** The report combines several events in one sentence. */
  'summary',
  /** Records were repeated, skipped or aborted, which is what an experiment is meant to show. */
  'result',
  'outage',
  'loss',
  /** An action has just happened, or its story has reached an important step. */
  'action',
] as const;
export type Priority = (typeof PRIORITIES)[number];

/** Something that is true now. Every source of the narrator returns this type. */
export interface Report extends ReportText {
  /** Its place in the story of an action. A `state` belongs to no story. */
  readonly role: 'cause' | 'wait' | 'outcome' | 'state';
  readonly priority: Priority;
  /** Its priority once it is no longer recent. Without this, it is then dropped. */
  readonly laterPriority?: Priority | undefined;
  /** When it became true. Among reports of equal priority, the latest wins. */
  readonly atUs: InstantUs;
  /** When an outcome was reached, if that is later than `atUs`. Its lifetime counts from then. */
  readonly endUs?: InstantUs;
  readonly question: WhyQuestion | null;
  /** The start of a headline whose rest has figures that keep changing. Only this part is announced. */
  readonly claim?: string;
  /** The words of `claim` that name a fault. */
  readonly emphasis?: string;
  /** What its headline is about. A report without a subject is hidden beside a lesson's paragraph. */
  readonly about?: readonly ReportSubject[];
}

/** The usual kinds of report on applications. */
export const WAIT = { role: 'wait', priority: 'reaction', laterPriority: 'routine' } as const;
export const OUTCOME = { role: 'outcome', priority: 'reaction' } as const;
export const LASTING_OUTCOME = { ...OUTCOME, laterPriority: 'routine' } as const;
export const RESULT = { role: 'outcome', priority: 'result' } as const;

/** The sentences that differ between KRaft and ZooKeeper. */
export interface ControlPlaneStrings {
  readonly awaitsExpiry: (brokerId: number, successor: string) => string;
  readonly noElection: string;
  readonly noQuorum: string;
}

export interface NarrationStrings {
  readonly situation: typeof situationEn & ControlPlaneStrings;
  readonly actions: typeof actionsEn;
  readonly application: typeof applicationEn;
  readonly record: typeof recordEn;
  readonly steps: typeof stepsEn;
}

/** Everything that the narrator's choice depends on. The displayed time is that of the view. */
export interface NarrationInput {
  readonly view: View;
  readonly story: StoryView | null;
  readonly stage: StoryWatch['stage'];
  /** The partition to report on, from `narratedPartitionOf`. */
  readonly partition: PartitionView | null;
  /** The rows of Cluster. The story follows only the selected one. */
  readonly grid?: { readonly rows: readonly PartitionView[]; readonly selected: PartitionView | null };
  /** What happened before this time was never on the screen, and is not reported. */
  readonly openedUs: InstantUs;
  /** The times at which the user killed a process. */
  readonly userKillsUs: readonly InstantUs[];
  /** What an open lesson keeps the narrator from saying, or null outside a lesson. */
  readonly lesson: { readonly hidesClients: boolean; readonly awaitsPrediction: boolean } | null;
  /** What the paragraph beside the stage is about, if there is one. Only reports about that are shown. */
  readonly subjects?: readonly ReportSubject[] | null;
  readonly language: Language;
  readonly strings: NarrationStrings;
}

export interface ApplicationContext extends Pick<NarrationInput, 'view' | 'story' | 'userKillsUs'> {
  /** The focused topic, and the topics that a processor connects it to. */
  readonly topics: readonly string[];
  readonly strings: NarrationStrings['application'];
}

/** A report is recent for this long, which is longer than the session timeout in slow motion. */
export const RECENT_US = 10_000_000;

/** Returns a report that belongs to no story, and has only a headline. */
export function stateReport(headline: string): Report {
  return { headline, detail: '', role: 'state', priority: 'background', atUs: 0, question: null };
}

export function isAlarm({ priority }: Pick<Report, 'priority'>): boolean {
  return priority === 'outage' || priority === 'loss';
}

/** Returns the time and the question of a report that an event began. */
export function since({ id, atUs }: EventView): Pick<Report, 'atUs' | 'question'> {
  return { atUs, question: { kind: 'event', id } };
}

export function isOfTopics(key: string, topics: readonly string[]): boolean {
  return topics.includes(parsePartitionName(key).topic);
}

/** Returns the labelled messages that were sent since a time and were not lost, oldest first. */
export function messagesSince(story: StoryView | null, sinceUs: InstantUs): readonly StoryMessage[] {
  const all = (story?.steps ?? []).flatMap((step) => (step.kind === 'message' ? [step.message] : []));
  return all.filter(({ id, sentUs }) => sentUs >= sinceUs && !all.some((one) => one.id === id && one.state === 'lost'));
}
