import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { renderTemplate, validateTemplate } from '../../runtime/expressions/template.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { parseScenario } from '../../scenario/format/parse-scenario.ts';
import { checkLesson } from '../check-lesson.ts';
import { challenges } from '../course/challenges/chapter.ts';
import { BUILT_IN_LESSONS } from '../course/course.ts';
import { lessonJson } from '../format/lesson-json.ts';
import { inEachMode } from '../modes.ts';
import { courseJson, decodeCourseLink, encodeCourseLink, parseCourse } from '../own-course.ts';
import { OWN_LESSON_FILE, ownLesson } from '../own-lesson.test-support.ts';
import { parseLesson } from '../parse-lesson.ts';
import { playToOpening } from '../play-lesson.test-support.ts';
import { parseProgressText, progressJson } from '../work/progress-file.ts';
import { UNNAMED } from '../work/identity.ts';
import { CONDITION_KINDS, conditionsOf, goalOf } from '../script/goal-conditions.ts';
import { commandOfMove } from '../solution.ts';
import { finishedLesson, withPar, withSolution } from './edit-task.ts';
import { copyOfLesson } from './new-lesson.ts';
import { templateOfTyped } from '../format/typed-text.ts';
import { fingerprintOf } from '../results/fingerprint.ts';
import { breakingClients } from '../course/challenges/breaking-clients.ts';
import { breakingReplication } from '../course/challenges/breaking-replication.ts';

test('one language is enough for a lesson and a scenario, and is written once', () => {
  expect(ownLesson.title.en).toBe('리더가 멈추면');
  expect(lessonJson(ownLesson)).toEqual(OWN_LESSON_FILE);
  expect(parseScenario({ ...defaultCluster, captions: [{ atMs: 1, text: { en: 'Look' } }] })).toMatchObject({
    value: { captions: [{ text: { ko: 'Look' } }] },
  });
  expect(parseLesson({ ...OWN_LESSON_FILE, title: {} })).toMatchObject({ problems: [{ place: 'title.en' }] });
});

test('a copy of every built-in lesson is a valid lesson with the same task', () => {
  for (const original of BUILT_IN_LESSONS.flatMap(inEachMode)) {
    const parsed = parseLesson(lessonJson(finishedLesson(copyOfLesson('own-1', original))));
    expect(parsed.ok ? fingerprintOf(parsed.lesson) : parsed, original.id).toBe(fingerprintOf(original));
  }
});

test('typed text stays text, whatever its braces', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom('{', '}', '"a"', ':', '1', ' ', '(이)가') }), (typed) => {
      const template = templateOfTyped(typed);
      expect([validateTemplate(template), renderTemplate(template, 'ko', () => 7)]).toEqual([null, typed]);
    }),
  );
  expect(renderTemplate(templateOfTyped('{{leader("orders-0")}}'), 'en', () => 7)).toBe('{7}');
});

test('every condition of the menus is read back, and has the right value after a failover', () => {
  const slots = {
    partition: 'orders-0',
    topic: 'orders',
    broker: 1,
    machine: 'b1',
    peer: 'b2',
    group: 'billing',
    client: 'producer-1',
    count: 2,
  };
  const run = playToOpening(ownLesson, 1);
  run.give({ type: 'pauseConsumer', client: 'consumer-1' });
  run.runTo(run.nowUs + 15_000_000);
  const holding = CONDITION_KINDS.filter((kind) => {
    const goal = goalOf({
      kind,
      ...slots,
      ...(kind === 'topicSetting' ? { config: 'min.insync.replicas', value: '2' } : { config: 'acks', value: '-1' }),
    });
    expect(goalOf(...(conditionsOf(goal) ?? []))).toEqual(goal);
    return run.read([goal.when])[goal.when] !== false;
  });
  expect(holding.join(' ')).toBe(
    'otherLeader outOfIsr isrSize available writable hasLeader isrAtLeast logEnd down unregistered notCut quorum stable lagAtLeast topicSetting clientSetting noneLost noneRepeated',
  );
  expect(conditionsOf({ when: 'leader("orders-0") == 1 || quorum()' })).toBeNull();
});

test('the challenges about breaking things have goals from the menus', () => {
  const goals = [...breakingReplication, ...breakingClients].flatMap(({ task }) => task.goals);
  expect(goals.map((goal) => goalOf(...(conditionsOf(goal) ?? [])).when)).toEqual(goals.map(({ when }) => when));
});

test('every challenge has the par of its solution', () => {
  expect(challenges.lessons.map((one) => withPar(one, true))).toEqual(challenges.lessons);
});

test('a recorded solution keeps its pauses and its messages, however long it took', () => {
  const message = {
    type: 'produce',
    client: 'producer-1',
    topic: 'orders',
    partition: null,
    key: null,
    value: '{"id": {}}',
  } as const;
  const lesson = withSolution(
    ownLesson,
    [
      { atUs: 1_049_000, command: message },
      { atUs: 65_098_000, command: { type: 'start', machine: 'b1' } },
    ],
    0,
  );
  expect(lesson.solution.map((move) => [move.afterMs, commandOfMove(move, {})])).toEqual([
    [1000, message],
    [64_100, { type: 'start', machine: 'b1' }],
  ]);
  expect(checkLesson(lesson, 1, 'basic').problems).toEqual([]);
});

test('the check finds a goal that holds from the start, and a solution that breaks the rules', () => {
  const task = { ...ownLesson.task, allowed: [], goals: [goalOf({ kind: 'noneLost' })] };
  expect(checkLesson({ ...ownLesson, task }, 1, 'basic').problems.map(({ place }) => place)).toEqual([
    'task.allowed',
    'task.goals[0].when',
  ]);
});

test('a course keeps its order in a link, a file and a progress file, and an error names its entry', () => {
  const course = { title: '2주차', lessons: ['acks', ownLesson, 'stop-writes'] };
  const progress = { learner: UNNAMED, courses: [course], work: [] };
  expect(decodeCourseLink(encodeCourseLink(course))).toEqual({ ok: true, value: course });
  for (const json of [courseJson(course), progressJson(progress)])
    expect(parseProgressText(JSON.stringify(json), 0)).toEqual({ ok: true, value: progress });
  for (const entry of ['acks', 'ack', {}])
    expect(parseCourse({ format: 1, title: 'a', lessons: ['acks', entry] })).toMatchObject({ path: 'lessons[1]' });
});
