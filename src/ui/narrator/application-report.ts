import type { InstantUs } from '../../engine/kernel/units.ts';
import type { EventView, View } from '../../projection/view.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import type { Dictionary } from '../i18n/en.ts';
import type { Report } from './describe-situation.ts';
import { parsePartitionName } from '../../engine/kernel/partition-name.ts';

/** Something that is true now about the applications of a topic. */
export interface ApplicationReport extends Report {
  /** When it became true. The narrator prefers the latest report. */
  readonly atUs: InstantUs;
  /** A `state` is reported while it lasts and a `change` for some seconds. An `outcome` yields only to a later action. */
  readonly kind: 'state' | 'change' | 'outcome';
  readonly question: WhyQuestion;
}

export interface ApplicationContext {
  readonly view: View;
  /** The focused topic, and the topics that a processor connects it to. */
  readonly topics: readonly string[];
  /** The times at which the user killed a process. */
  readonly userKillsUs: readonly number[];
  readonly strings: Dictionary['narrator']['application'];
}

/** Returns the time and the question of a report that an event began. */
export function since({ id, atUs }: EventView): Pick<ApplicationReport, 'atUs' | 'question'> {
  return { atUs, question: { kind: 'event', id } };
}

export function isOfTopics(key: string, topics: readonly string[]): boolean {
  return topics.includes(parsePartitionName(key).topic);
}
