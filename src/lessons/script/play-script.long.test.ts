import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { traceHash } from '../../engine/world/world.ts';
import { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { NO_TEXT } from '../format/lesson-json.ts';
import type { ScriptStep } from '../format/lesson.ts';
import { runOfLesson } from '../lesson-run.ts';
import { ownLesson } from '../own-lesson.test-support.ts';
import { lessonRun } from '../play-lesson.test-support.ts';
import { resolveLesson } from '../resolve-lesson.ts';
import { insertStep, type TimedStep, atTime, removeStep, swapSteps } from './edit-script.ts';
import { ScriptPlayer } from './play-script.ts';
import { timeOf } from './step-outcome.ts';
import { surveyScript } from './survey-script.ts';
import { resolveCues, timesOfCues } from '../../runtime/cues/resolve-cues.ts';

const player = new ScriptPlayer(lessonRun({ ...ownLesson, script: [] }).scenario, 1);
const action = (type: 'killProcess' | 'start', machine: string, afterMs = 0): ScriptStep => ({
  kind: 'action',
  at: { afterMs },
  commands: [{ type, machine }],
});
const elected: ScriptStep = { kind: 'caption', at: { event: 'LeaderElected topic=orders' }, text: NO_TEXT };

test('marks the steps that cannot happen, and plays the others', () => {
  const script = [action('start', 'b1'), elected, action('killProcess', 'b1'), elected];
  expect(player.play(script)).toMatchObject([
    { rejection: expect.stringContaining('b1') as string },
    { rejection: null },
    { ok: true },
    { ok: true },
  ]);
  expect(resolveLesson({ ...ownLesson, script: script.slice(0, 1) }, 1)).toMatchObject({
    ok: false,
    path: 'script[0]',
  });
});

test('after any edits, the editor has played the run that a learner gets', async () => {
  const step = fc
    .tuple(fc.constantFrom('killProcess', 'start'), fc.constantFrom('b1', 'b2'), fc.constantFrom(0, 1500))
    .map((one) => action(...one));
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 5 }), (script) => {
      const { scenario, openedUs } = runOfLesson(
        { ...ownLesson, script },
        1,
        player.scenario,
        player.play(script).map(timeOf),
      );
      expect(traceHash(player.atEnd().shown.world())).toBe(
        traceHash(EvaluatedRun.start(scenario, 1, openedUs).shown.world()),
      );
    }),
    { numRuns: 8 },
  );
});

test('a caption on any event that the menu offers comes with that event', () => {
  const send: ScriptStep = {
    kind: 'action',
    at: {},
    commands: [
      { type: 'produce', client: 'producer-1', topic: 'orders', partition: null, key: null, value: 'a "b" c' },
    ],
  };
  const script = [send, action('killProcess', 'b1', 6000), action('start', 'b1', 12_000)];
  const { events } = surveyScript(player, script);
  const times = player.play(script).map(timeOf);
  const timed = script.map((step, i) => ({
    step: { ...step, at: { notBeforeMs: (times[i] ?? 0) / 1000 } },
    atUs: times[i] ?? null,
  }));
  expect(events.map(({ at }) => at.label?.en)).toEqual(
    expect.arrayContaining([
      'consumer-1 reads “a "b" c”',
      'a new leader of orders-0 is elected',
      'broker 1 joins the ISR of orders-0',
    ]),
  );
  for (const { at, atUs } of events) {
    const steps = insertStep(timed, { ...elected, at }, atUs).map(({ step }) => step);
    const shownUs =
      timeOf(player.play(steps.slice(0, steps.findIndex((step) => step.at === at) + 1)).at(-1)) ?? Infinity;
    expect(shownUs - atUs, at.label?.en).toSatisfy((delayUs: number) => delayUs > 0 && delayUs < 2_000_000);
  }
});

test('reports an action that Kafka rejects later', () => {
  const { errors } = surveyScript(player, [
    { kind: 'action', at: {}, commands: [{ type: 'createPartitions', topic: 'orders', totalCount: 1 }] },
  ]);
  expect(errors).toEqual([
    { atUs: player.atEnd().nowUs - 1, message: expect.stringContaining('1 partition') as string },
  ]);
});

test('a script and a scenario give the same cues the same times', () => {
  const kill = { type: 'killProcess', machine: 'b1' } as const;
  const atMs = player.scenario.openMs ?? 0;
  const chains = [
    [{ event: 'LeaderElected' }, { event: 'LeaderElected topic=orders' }, { afterMs: 500 }],
    [{ event: 'LeaderElected topic=orders', when: 'count("LeaderElected") > 0' }, { event: 'BrokerFenced' }],
    [{ event: 'BrokerFenced' }, {}, { when: 'count("LeaderElected") > 0' }],
  ];
  for (const waits of chains) {
    const outcomes = player.play([action('killProcess', 'b1'), ...waits.map((at) => ({ ...elected, at }))]);
    const captions = [{ notBeforeMs: atMs }, ...waits].map((at) => ({ at, text: NO_TEXT }));
    expect(resolveCues({ ...player.scenario, commands: [{ atMs, command: kill }], captions }, 1)).toMatchObject({
      value: { captions: outcomes.map((outcome) => ({ atMs: Math.round((timeOf(outcome) ?? -1000) / 1000) })) },
    });
  }
});

test('events between an event and a later condition count for the next step of a script, but not of a scenario', () => {
  const kill = { type: 'killProcess', machine: 'b1' } as const;
  const atMs = player.scenario.openMs ?? 0;
  const late = { event: 'BrokerFenced', when: 'since("BrokerFenced") > 5' };
  const waits = [late, { event: 'BecameLeader topic=orders' }];
  const [, first, second] = player.play([action('killProcess', 'b1'), ...waits.map((at) => ({ ...elected, at }))]);
  expect((timeOf(second) ?? Infinity) - (timeOf(first) ?? 0)).toBe(1);

  const captions = [{ notBeforeMs: atMs }, late, { event: 'RecordsConsumed' }];
  const times = timesOfCues({
    ...player.scenario,
    commands: [{ atMs, command: kill }],
    captions: captions.map((at) => ({ at, text: NO_TEXT })),
  });
  const [firstMs = 0, secondMs = 0] = times.ok ? [...times.value.values()].slice(-2) : [];
  expect(secondMs).toBeGreaterThan(firstMs);
});

test('adding or removing a caption moves no step that follows after a delay', () => {
  const script = [
    action('killProcess', 'b1', 2000),
    { ...elected, at: { ...elected.at, afterMs: 3000 } },
    action('start', 'b1', 4000),
  ];
  const timesOf = (steps: readonly TimedStep[]) => player.play(steps.map(({ step }) => step)).map(timeOf);
  const timed = player.play(script).map((outcome, i) => ({ step: script[i] ?? elected, atUs: timeOf(outcome) ?? 0 }));
  const insertions = timed.map(({ atUs }) =>
    insertStep(timed, { ...elected, at: atTime(atUs - 1_000_000) }, atUs - 1_000_000),
  );
  for (const edited of [...insertions, ...insertions.map(removeStep), removeStep(timed, 1)])
    expect(timesOf(edited)).toEqual(edited.map(({ atUs }) => atUs));
});

test('an action that moves behind an event follows it closely, however late that event came before', () => {
  const read: ScriptStep = { ...elected, at: { event: 'RecordsConsumed' } };
  const script = [action('killProcess', 'b1'), read];
  const timed = player.play(script).map((outcome, i) => ({ step: script[i] ?? read, atUs: timeOf(outcome) }));
  const [readUs, killUs] = player.play(swapSteps(timed, 0).map(({ step }) => step)).map(timeOf);
  expect(killUs).toBe((readUs ?? 0) + 1_000_000);
});
