import { describe, expect, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { solve } from '../../../lessons/check-guided.ts';
import { lessonOf } from '../../../lessons/course/course.ts';
import { inMode } from '../../../lessons/modes.ts';
import { playToOpening } from '../../../lessons/play-lesson.test-support.ts';
import type { View } from '../../view.ts';
import { builtInScenario } from '../../../scenario/built-in/built-in-scenarios.ts';
import { defaultCluster } from '../../../scenario/built-in/default-cluster.ts';
import { createWhyRun, type WhyRun } from '../../../testing/why-run.ts';
import { mergeMarkers } from '../../../ui/timeline/merge-markers.ts';
import { reportOn } from './narration.test-support.ts';
import { waitingPreferredLeader } from './situation.ts';

const focusOf = (view: View) => view.partitions.find(({ topic }) => !topic.startsWith('__')) ?? null;

function runWith(...commands: readonly (readonly [seconds: number, command: Command])[]): WhyRun {
  return createWhyRun({
    ...defaultCluster,
    untilMs: 120_000,
    commands: commands.map(([seconds, command]) => ({ atMs: seconds * 1000, command })),
  });
}

function viewAt(run: WhyRun, seconds: number): View {
  run.playTo(seconds * 1000);
  return run.view();
}

const kill = (machine: string): Command => ({ type: 'killProcess', machine });

describe('a failover in the default cluster', () => {
  const run = runWith(
    [30, kill('b1')],
    [55, { type: 'start', machine: 'b1' }],
    [85, { type: 'electLeaders', electionType: 'PREFERRED', topic: 'orders', partition: 0 }],
  );
  const views = new Map([29, 32, 42, 54, 57, 72, 84, 90].map((seconds) => [seconds, viewAt(run, seconds)]));
  const at = (seconds: number): View => views.get(seconds) ?? expect.unreachable();

  test('reports each step while it is true', () => {
    expect([...views.values()].map((view) => reportOn(view, { openedUs: at(29).nowUs }).headline)).toEqual([
      'Broker 1 is the leader of orders-0, and all 3 replicas are in sync.',
      'Broker 1 was killed. The partition is unavailable until a new leader is elected.',
      'Broker 2 is the new leader of orders-0.',
      'orders-0 is under-replicated: 2 of 3 replicas are in sync.',
      'Broker 1 is back, but not in sync yet.',
      'Broker 1 caught up and joined the ISR.',
      'Broker 1 is running again.',
      'Broker 1 is the new leader of orders-0.',
    ]);
  });

  test('addresses the user only for their own kill, and names the brokers that have the records', () => {
    expect(reportOn(at(32), { userKillsUs: [30_000_000] })).toMatchObject({
      headline: 'You killed broker 1. The partition is unavailable until a new leader is elected.',
      detail:
        'Once broker 1’s ZooKeeper session has expired, an in-sync follower is elected. Every committed record is safe on brokers 2 and 3.',
    });
    expect(reportOn(at(32), { userKillsUs: [30_000_000] }, 'ko').headline).toMatch(/^브로커 1을 강제 종료했습니다/);
  });

  test('offers a preferred leader election only while the preferred leader is an in-sync follower', () => {
    const offered = [...views].filter(([, view]) => waitingPreferredLeader(view, focusOf(view)) === 1);
    expect(offered.map(([seconds]) => seconds)).toEqual([72, 84]);
  });
});

test.each([
  ['a killed follower', [kill('b2')], /^Broker 2 is down, so new records cannot be committed yet/],
  ['a paused leader', [{ type: 'pauseProcess', machine: 'b1' }], /^Broker 1 is paused\./],
  [
    'three killed brokers',
    ['b1', 'b2', 'b3'].map(kill),
    /^All brokers are down\..* To get a leader, restart brokers 1, 2 and 3\.$/,
  ],
  ['a lost quorum', ['zk1', 'zk2'].map(kill), /^ZooKeeper has no quorum/],
] as const)('describes %s, and Why? has an answer', (_, commands, text) => {
  const run = runWith(...commands.map((command) => [30, command] as const));
  const view = viewAt(run, 33);
  const { headline, detail, question } = reportOn(view, { openedUs: view.nowUs });
  expect(`${headline} ${detail}`).toMatch(text);
  expect(run.ask(question ?? expect.unreachable())).toBeTruthy();
});

test('reports a loss instead of the election that caused it', () => {
  const scenario = builtInScenario('acks1-loses-data') ?? expect.unreachable();
  const view = viewAt(createWhyRun(scenario), 47);
  expect(reportOn(view).headline).toBe('payments-0 lost 1 acknowledged record.');
});

function endOfLesson(id: string, mode?: ClusterMode): View {
  const written = lessonOf(id) ?? expect.unreachable();
  const lesson = mode === undefined ? written : inMode(written, mode);
  const player = playToOpening(lesson, lesson.run.seed);
  solve(lesson, player);
  return player.view();
}

test('reports and marks the return to the ISR at the end of the ISR lesson', () => {
  const view = endOfLesson('in-sync-replicas');
  expect(reportOn(view).headline).toMatch(/^Broker \d caught up and joined the ISR\.$/);
  const span = { window: { fromUs: view.nowUs - 35_000_000, toUs: view.nowUs + 5_000_000 }, x0: 0, x1: 400 };
  expect(mergeMarkers(view.run.servers, view.events, 'en', span).at(-1)?.label).toMatch(/^Broker \d joined ISR$/);
});

test('does not say that the controller waits for several crashed brokers when only one can be elected', () => {
  const view = endOfLesson('two-replicas', 'kraft');
  expect(reportOn(view).detail).toMatch(/^No in-sync replica is available/);
});

test('reports diverged logs instead of the last start at the end of the lesson before leader epochs', () => {
  const view = endOfLesson('before-leader-epochs');
  const diverged = /^Broker \d’s log diverges from the leader’s at offset \d+\.$/;
  expect(Object.values(reportOn(view))).toContainEqual(expect.stringMatching(diverged));
  // Once the loss is no longer recent, the divergence becomes the headline.
  expect(reportOn({ ...view, nowUs: view.nowUs + 20_000_000 }).headline).toMatch(diverged);
});
