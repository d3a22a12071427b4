import { violationsOf } from '../../engine/invariants/checker.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import {
  consumerNamesOf,
  LOAD_PRODUCER,
  LOAD_START_MS,
  LOAD_TOPIC,
  scenarioOf,
  type LoadCase,
  type Rates,
} from './load-cases.ts';

export interface IsrChange {
  /** The time since the start of the load. */
  readonly atSecond: number;
  readonly isr: readonly number[];
}

export interface LoadResult extends Rates {
  readonly isrChanges: readonly IsrChange[];
  /** The failed records, rejected commands and violated invariants. */
  readonly errors: readonly unknown[];
}

/** Plays a case, and returns its rates in the seconds after the warm-up. */
export function playLoadCase(loadCase: LoadCase, seed = 1): LoadResult {
  const scenario = scenarioOf(loadCase);
  const counts = new Map<string, number>();
  const count = (client: string, recordCount: number): void =>
    void counts.set(client, (counts.get(client) ?? 0) + recordCount);
  const isrChanges: IsrChange[] = [];
  const failures: string[] = [];
  const player = newPlayer(scenario, {
    seed,
    onTrace({ id, event }) {
      const atSecond = (id.atUs / 1000 - LOAD_START_MS) / 1000;
      if (event.type === 'RecordsFailed') failures.push(event.message);
      if (event.type === 'IsrChanged' && event.topic === LOAD_TOPIC && atSecond >= 0)
        isrChanges.push({ atSecond, isr: event.isr });
      if (atSecond < loadCase.warmUpSeconds) return;
      if (event.type === 'RecordsAcknowledged') count(event.client, event.recordCount);
      if (event.type === 'RecordsConsumed') count(event.client, event.nextOffset - event.baseOffset);
    },
  });
  playUntil(player, scenario.untilMs);
  const rateOf = (client: string): number => Math.round((counts.get(client) ?? 0) / loadCase.seconds);
  return {
    acknowledgedPerSecond: rateOf(LOAD_PRODUCER),
    consumedPerSecond: consumerNamesOf(loadCase).map(rateOf),
    isrChanges,
    errors: [...failures, ...player.rejections, ...violationsOf(player.checker)],
  };
}
