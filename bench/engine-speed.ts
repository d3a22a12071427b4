import { newPlayer, playUntil, type Player, type PlayerOptions } from '../src/runtime/in-process/player.ts';
import { diffViews } from '../src/projection/diff-view.ts';
import { projectView } from '../src/projection/cluster/project.ts';
import { EMPTY_VIEW } from '../src/projection/view.ts';
import { newBaselineHeap, cycleHeap } from './baseline-heap.ts';
import { benchScenario } from './bench-scenario.ts';
import { median, cpuMs, formatNumber, timeMs, type Measurement } from './measure.ts';

interface Plan {
  readonly timing: 'classroom' | 'kafka';
  /** The virtual seconds played before measuring, so that the cluster is up and the code is compiled. */
  readonly warmUpSeconds: number;
  /** The virtual seconds per repetition. */
  readonly seconds: number;
  readonly repetitions: number;
}

const PLANS: Readonly<Record<Plan['timing'], Plan>> = {
  classroom: { timing: 'classroom', warmUpSeconds: 300, seconds: 60, repetitions: 15 },
  kafka: { timing: 'kafka', warmUpSeconds: 60, seconds: 12, repetitions: 15 },
};

const FRAMES_PER_SECOND = 60;
/** The baseline heap processes this multiple of the events, because one pass takes only a few milliseconds. */
const HEAP_TURNS = 10;

interface Repetition {
  readonly steps: number;
  readonly engineMs: number;
  readonly wallMs: number;
  readonly heapMs: number;
}

/**
 * Measures virtual seconds per second of thread CPU time, and compares each step with the baseline heap. Wall time is
 * reported too, but depends on the machine's load.
 */
export function measureEngine(timing: Plan['timing'], print: (text: string) => void): Measurement[] {
  const plan = PLANS[timing];
  const player = warmPlayer(plan, { unchecked: true });
  const heap = newBaselineHeap();
  cycleHeap(heap, 1_000_000);
  const runs: Repetition[] = [];
  for (let i = 0; i < plan.repetitions; i++) {
    const before = player.world.stepCount;
    let engineMs = 0;
    const wallMs = timeMs(() => (engineMs = cpuMs(() => playOn(player, plan.seconds))));
    const steps = player.world.stepCount - before;
    runs.push({ steps, engineMs, wallMs, heapMs: cpuMs(() => cycleHeap(heap, steps * HEAP_TURNS)) / HEAP_TURNS });
  }
  const middle = (measure: (run: Repetition) => number): number => median(runs.map(measure));
  const speeds = runs.map((run) => (plan.seconds * 1000) / run.engineMs);
  print(
    `${plan.timing}: ${player.world.stepCount} steps in ${formatNumber(player.world.nowUs / 1e6)} virtual seconds; repetitions ${speeds.map(formatNumber).join(' ')} virtual s/s`,
  );
  return [
    {
      name: `${timing}: virtual seconds a second`,
      value: median(speeds),
      unit: 's/s',
    },
    {
      name: `${timing}: the same by the clock on the wall`,
      value: middle((run) => (plan.seconds * 1000) / run.wallMs),
      unit: 's/s',
    },
    { name: `${timing}: steps a virtual second`, value: middle((run) => run.steps / plan.seconds), unit: 'steps' },
    { name: `${timing}: a step`, value: middle((run) => (run.engineMs * 1000) / run.steps), unit: 'us' },
    { name: `${timing}: an event of a bare heap`, value: middle((run) => (run.heapMs * 1000) / run.steps), unit: 'us' },
    {
      name: `${timing}: a step in events of the bare heap`,
      value: middle((run) => run.engineMs / run.heapMs),
      unit: 'x',
    },
  ];
}

/** Measures the time that the invariants add, by playing the same run with and without them in alternation. */
export function measureInvariants(timing: Plan['timing']): Measurement {
  const plan = PLANS[timing];
  const [unchecked, checked] = [warmPlayer(plan, { unchecked: true }), warmPlayer(plan, {})];
  const timeOf = (player: Player): number => cpuMs(() => playOn(player, plan.seconds));
  const ratios = Array.from({ length: 2 * plan.repetitions }, () => timeOf(checked) / timeOf(unchecked));
  return { name: `${timing}: time added by the invariants`, value: (median(ratios) - 1) * 100, unit: '%' };
}

/**
 * Measures the engine as the history Worker runs it: with invariant checks on every trace record and a view projection
 * every frame.
 */
export function measureWithProjection(timing: Plan['timing'], print: (text: string) => void): Measurement {
  const plan = PLANS[timing];
  const player = warmPlayer({ ...plan, warmUpSeconds: plan.warmUpSeconds / 4 }, {});
  let shownView = EMPTY_VIEW;
  const speeds: number[] = [];
  const seconds = plan.seconds / 5;
  for (let i = 0; i < plan.repetitions; i++) {
    const elapsedMs = cpuMs(() => {
      for (let frame = 0; frame < seconds * FRAMES_PER_SECOND; frame++) {
        playOn(player, 1 / FRAMES_PER_SECOND);
        const view = projectView({ world: player.world, checkerState: player.checker.checkerState, events: [] });
        diffViews(shownView, view);
        shownView = view;
      }
    });
    speeds.push((seconds * 1000) / elapsedMs);
  }
  print(`${plan.timing} watched: repetitions ${speeds.map(formatNumber).join(' ')} virtual s/s`);
  return {
    name: `${plan.timing}: with invariants, and the view projected ${FRAMES_PER_SECOND} times a virtual second`,
    value: median(speeds),
    unit: 's/s',
  };
}

export function warmPlayer(
  plan: { readonly timing: 'classroom' | 'kafka'; readonly warmUpSeconds: number },
  options: PlayerOptions,
): Player {
  const player = newPlayer(benchScenario(plan.timing), options);
  playOn(player, plan.warmUpSeconds);
  if (player.rejections.length > 0) throw new Error('the cluster refused a command of the benchmark');
  return player;
}

export function playOn(player: Player, seconds: number): void {
  playUntil(player, player.world.nowUs / 1000 + seconds * 1000);
}
