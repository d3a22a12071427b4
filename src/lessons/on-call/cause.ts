import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { Command } from '../../engine/world/command.ts';
import type { Action } from './attempt.ts';
import type { Diagnosis } from './diagnoses.ts';
import type { ClientName, Release } from './shop.ts';

/** Something that happens without the learner. `afterMs` counts from the cause, and may be negative. */
export type ScheduledChange = { readonly afterMs?: number } & (
  | { readonly command: Command }
  | { readonly client: ClientName; readonly release: Partial<Release> }
);

/** Where an operator can see a cause, and what shows it. */
export type Symptom =
  | { readonly source: 'logs'; readonly phrase: string }
  | { readonly source: 'terminal'; readonly line: string; readonly phrase: string }
  /** The metric has at least doubled, or at least halved, since the cause. */
  | { readonly source: 'chart'; readonly metric: string; readonly change: 'doubles' | 'halves' };

/** What the source of a symptom showed when the case opened. */
export interface Reading {
  /** The number of matching log lines, and the processes that logged them. */
  readonly count: number;
  readonly hosts: string;
  /** A metric's mean before the cause, and after it. */
  readonly before: number;
  readonly after: number;
}

/** A line for the terminal, with the request in which it ends. That may depend on a committed offset of billing. */
export interface TypedRepair {
  readonly type: 'terminal';
  readonly line: string;
  readonly request: (committedOffset: (partition: number) => number) => Command;
}

export interface Cause {
  readonly diagnosis: Diagnosis;
  /** The configs that differ from the usual ones from the start. */
  readonly configs?: Readonly<Partial<Record<ClientName, Release['configs']>>>;
  readonly changes: readonly ScheduledChange[];
  /** The event that started the incident, if the cause existed before it. */
  readonly trigger?: LocalizedText;
  /** No other cause of the alert has this symptom. */
  readonly symptom: Symptom;
  readonly seen: (reading: Reading) => LocalizedText;
  /** Rules this cause out. It does not depend on the place. */
  readonly notSeen: (reading: Reading) => LocalizedText;
  readonly repair: readonly (Exclude<Action, { type: 'terminal' }> | TypedRepair)[];
  readonly hint: LocalizedText;
  readonly title: LocalizedText;
  readonly story: LocalizedText;
  readonly prevention: LocalizedText;
  /** A command or config that helps to prevent it. */
  readonly example: string;
}

/** The seed chooses one of three places, which a cause reads as a broker, a partition or a variant. */
export const PLACES = [1, 2, 3] as const;
export type Place = (typeof PLACES)[number];
export type CauseAt = (place: Place) => Cause;

export const BOOTSTRAP = '--bootstrap-server localhost:9092';
