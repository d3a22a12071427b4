import { assert } from '../engine/kernel/assert.ts';
import { defaultCluster } from '../scenario/built-in/default-cluster.ts';
import { ENGINE_VERSION } from '../scenario/engine-version.ts';
import type { Lesson } from './format/lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { type LessonResult } from './results/result-link.ts';
import { fingerprintOf } from './results/fingerprint.ts';

/** A teacher's lesson in Korean alone: a question, a kill, a caption and a goal. */
export const OWN_LESSON_FILE = {
  format: 1,
  id: 'own-failover',
  title: { ko: '리더가 멈추면' },
  run: {
    seed: 1,
    cluster: { ...defaultCluster.cluster, mode: 'kraft' },
    commands: [],
    open: { event: 'RecordsConsumed' },
  },
  script: [
    {
      kind: 'question',
      at: {},
      text: { ko: '레코드는?' },
      answers: [{ ko: '사라진다' }, { ko: '남는다' }],
      correct: 1,
    },
    { kind: 'action', at: { afterMs: 1000 }, commands: [{ type: 'killProcess', machine: 'b1' }] },
    { kind: 'caption', at: { event: 'LeaderElected topic=orders' }, text: { ko: '새 리더 {2}' }, pauses: true },
  ],
  task: {
    ko: '복구하세요.',
    goals: [{ ko: 'ISR 복귀', when: 'has(isr("orders-0"), 1)' }],
    hints: [],
    allowed: ['start', 'send'],
  },
  solution: [{ command: { type: 'start', machine: 'b1' } }],
};

const parsed = parseLesson(OWN_LESSON_FILE);
assert(parsed.ok, 'a valid lesson');
export const ownLesson: Lesson = parsed.lesson;

/** The result of a learner who solved it. */
export const solvedResult: LessonResult = {
  lesson: ownLesson.id,
  fingerprint: fingerprintOf(ownLesson),
  engineVersion: ENGINE_VERSION,
  seed: 1,
  mode: 'kraft',
  name: 'learner 1',
  answers: [1],
  hints: 2,
  commands: [{ atUs: 1_000_000, command: { type: 'start', machine: 'b1' } }],
  goalsUs: [20_000_000],
  endUs: 20_000_000,
};
