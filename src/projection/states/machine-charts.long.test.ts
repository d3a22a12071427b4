import { expect, test } from 'vitest';
import type { TransitionTable } from '../../engine/kernel/transition-table.ts';
import { killTheLeader } from '../../scenario/built-in/kill-the-leader.ts';
import { rollingRestart } from '../../scenario/built-in/rolling-restart.ts';
import { zombieController } from '../../scenario/built-in/zombie-controller.ts';
import { createWhyRun } from '../../testing/why-run.ts';
import { PROCESS_CHART, SESSION_CHART } from './machine-charts.ts';

const SEEN_EVERY_MS = 20;

test.each([killTheLeader, rollingRestart, zombieController])(
  'processes and sessions make only the transitions in their statecharts: $name',
  (scenario) => {
    const run = createWhyRun(scenario);
    const before = new Map<string, string>();
    const ways = new Set<string>();
    const see = <State extends string>(name: string, chart: TransitionTable<State>, state: State): void => {
      const from = before.get(name) as State | undefined;
      before.set(name, state);
      if (from === undefined || from === state) return;
      ways.add(`${from} ${state}`);
      expect(Object.values(chart.states[from].on), `${name}: ${from} to ${state}`).toContain(state);
    };
    for (let ms = 0; ms < 60_000; ms += SEEN_EVERY_MS) {
      run.playTo(ms);
      for (const { host, process, session } of run.view().brokers) {
        see(`process ${host}`, PROCESS_CHART, process);
        see(`session ${host}`, SESSION_CHART, session);
      }
    }
    expect(ways.size).toBeGreaterThan(3);
  },
);
