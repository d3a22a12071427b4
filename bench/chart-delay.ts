import { required } from '../src/engine/kernel/assert.ts';
import type { Scenario } from '../src/engine/world/scenario.ts';
import type { LoadPoint } from '../src/projection/load-view.ts';
import { EvaluatedRun } from '../src/runtime/expressions/evaluated-run.ts';
import { bottleneckScenarios } from './bottleneck-scenarios.ts';
import { median, type Measurement } from './measure.ts';

const SECOND_US = 1_000_000;
/** A level of the line is its median over this many points. */
const LEVEL_POINTS = 10;
const WATCHED_US = 20 * SECOND_US;
/** A smaller relative change of the rate is within the normal variation of the measurements. */
const MIN_STEP = 0.15;

/** Measures how long after each change of a bottleneck scenario the acknowledged rate is halfway to its new level. */
export function measureChartDelay(): Measurement[] {
  return bottleneckScenarios().flatMap(delaysOf);
}

function delaysOf(scenario: Scenario): Measurement[] {
  const run = EvaluatedRun.start(scenario, scenario.seed);
  const changes = new Map(scenario.commands.map(({ atMs, command }) => [atMs * 1000, command.type]));
  return [...changes].flatMap(([changedUs, type]) => {
    run.runTo(changedUs + WATCHED_US);
    const { points } = required(run.view().load, 'a run with hardware');
    const from = levelOf(points.filter(({ atUs }) => atUs <= changedUs));
    const step = levelOf(points) - from;
    if (Math.abs(step) < MIN_STEP * from) return [];
    const halfway = points.find(
      (point) => point.atUs > changedUs && (point.acknowledgedPerSecond - from) / step >= 0.5,
    );
    const value = (required(halfway, 'a point at the new level').atUs - changedUs) / SECOND_US;
    return [{ name: `${scenario.name}: from ${type} to the chart`, value, unit: 's' }];
  });
}

function levelOf(points: readonly LoadPoint[]): number {
  return median(points.slice(-LEVEL_POINTS).map(({ acknowledgedPerSecond }) => acknowledgedPerSecond));
}
