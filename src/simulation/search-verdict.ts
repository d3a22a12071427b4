import type { Scenario } from '../engine/world/scenario.ts';
import { decideVerdict, type Verdict } from '../scenario/verdict.ts';
import type { SearchTopics } from './search.ts';

/** The schedules in which the guarantees held, with the topics that they covered. */
export interface HeldSchedules {
  readonly scheduleCount: number;
  readonly topics: readonly string[];
}

/** A part of the cluster that no schedule could test. With `input`, the simulated cluster is not the one that was imported. */
export type SearchGap =
  | { readonly kind: 'unacknowledgedTopics' | 'idleGroups'; readonly names: readonly string[] }
  | { readonly kind: 'input' };

interface SearchProgress {
  readonly scenario: Scenario;
  readonly topics: SearchTopics;
  readonly triedCount: number;
  readonly failedSeeds: readonly number[];
}

/** Returns the verdict on the schedules that were tried. Its failures are their seeds. */
export function searchVerdict(progress: SearchProgress): Verdict<HeldSchedules, number, SearchGap> {
  const { scenario, topics, triedCount, failedSeeds } = progress;
  const { searched, unacknowledged, idleGroups = [] } = topics;
  const scheduleCount = triedCount - failedSeeds.length;
  const unchecked: SearchGap[] = [];
  if (scenario.findings?.some(({ kind }) => kind === 'unread' || kind === 'broken') === true)
    unchecked.push({ kind: 'input' });
  if (unacknowledged.length > 0) unchecked.push({ kind: 'unacknowledgedTopics', names: unacknowledged });
  if (idleGroups.length > 0) unchecked.push({ kind: 'idleGroups', names: idleGroups });
  const checked = scheduleCount === 0 ? [] : [{ scheduleCount, topics: searched }];
  return decideVerdict({ checked, failed: failedSeeds, unchecked });
}
