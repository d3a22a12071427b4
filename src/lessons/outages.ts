import type { Command } from '../engine/world/command.ts';
import { isAllReached, noneReached, reachedAfter } from './goals.ts';
import type { Task } from './format/lesson.ts';
import type { EvaluatedRun } from '../runtime/expressions/evaluated-run.ts';

/** A brute-force attempt at a lesson, which takes machines down and restarts them. */
export interface Outage {
  readonly name: string;
  /** The command groups, each with the virtual seconds to wait after it. */
  readonly faultSteps: (
    hosts: readonly string[],
  ) => readonly { readonly commands: readonly Command[]; readonly thenS: number }[];
}

/** One outage is shorter than a broker's session timeout and the other is longer. */
const SHORT_S = 2;
const LONG_S = 12;
/** The time for the cluster to settle. */
const AFTERWARDS_S = 45;
const STEP_US = 500_000;

const brokersOf = (hosts: readonly string[]): readonly string[] => hosts.filter((host) => /^b\d+$/.test(host));

export const OUTAGES: readonly Outage[] = [
  {
    name: 'all brokers are killed and started at once',
    faultSteps: (hosts) => downAndUp('killProcess', brokersOf(hosts), SHORT_S),
  },
  {
    name: 'all brokers are powered off and started later',
    faultSteps: (hosts) => downAndUp('powerOff', brokersOf(hosts), LONG_S),
  },
  { name: 'everything is killed and started later', faultSteps: (hosts) => downAndUp('killProcess', hosts, LONG_S) },
  {
    name: 'the whole site loses power',
    faultSteps: () => [{ commands: [{ type: 'siteReload', flushSequences: {} }], thenS: AFTERWARDS_S }],
  },
];

function downAndUp(
  type: 'killProcess' | 'powerOff',
  hosts: readonly string[],
  downS: number,
): ReturnType<Outage['faultSteps']> {
  return [
    { commands: hosts.map((machine) => ({ type, machine })), thenS: downS },
    { commands: hosts.map((machine) => ({ type: 'start', machine })), thenS: AFTERWARDS_S },
  ];
}

/** Returns whether the outage reaches all goals, leaving the player at that point. */
export function isSolvedBy({ faultSteps }: Outage, task: Task, player: EvaluatedRun): boolean {
  const asked = task.goals.map(({ when }) => when);
  let reached = noneReached(task);
  for (const { commands, thenS } of faultSteps(player.hosts)) {
    for (const command of commands) player.give(command);
    const untilUs = player.nowUs + thenS * 1_000_000;
    while (player.nowUs < untilUs) {
      player.runTo(player.nowUs + STEP_US);
      reached = reachedAfter(reached, task, player.read(asked), player.nowUs);
      if (isAllReached(reached)) return true;
    }
  }
  return false;
}
