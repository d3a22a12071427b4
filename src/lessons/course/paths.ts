import type { LocalizedText } from '../../engine/kernel/language.ts';
import { NO_TEXT } from '../format/lesson-json.ts';
import type { Chapter, Lesson } from '../format/lesson.ts';
import { APPLICATION_CHAPTERS } from './applications/chapters.ts';
import { challenges } from './challenges/chapter.ts';
import { codeExercises } from './code/chapter.ts';
import { FIRST_STEPS_CHAPTERS } from './first-steps/chapters.ts';
import { FURTHER_CHAPTERS } from './further/chapters.ts';
import { incidents } from './incidents/chapter.ts';
import { onCall } from './on-call.ts';
import { OPERATIONS_CHAPTERS } from './operations/chapters.ts';

/** A sequence that Next follows: a main path, its practice, a further chapter or a teacher's course. */
export interface CoursePath {
  /** The browser stores the id, so it must not change. */
  readonly id: string;
  /** What its entries are called. */
  readonly kind: 'lesson' | 'challenge' | 'exercise' | 'case';
  readonly title: LocalizedText;
  readonly summary: LocalizedText;
  /** Includes the chapters' tasks. */
  readonly lessonIds: readonly string[];
  readonly chapters: readonly Chapter[];
  readonly practice?: CoursePath;
  /** The lessons of a teacher's course that are not built in. */
  readonly own?: readonly Lesson[];
}

/** Returns the ids of a chapter's lessons, followed by that of its task. */
export function idsInChapter({ lessons, taskId }: Chapter): readonly string[] {
  return [...lessons.map(({ id }) => id), ...(taskId === undefined ? [] : [taskId])];
}

function pathOf(path: Omit<CoursePath, 'lessonIds'>): CoursePath {
  return { ...path, lessonIds: path.chapters.flatMap(idsInChapter) };
}

export const FIRST_STEPS: CoursePath = pathOf({
  id: 'first-steps',
  kind: 'lesson',
  title: { en: 'First steps', ko: '첫걸음' },
  summary: { en: 'What Kafka is and how it stores your data', ko: '카프카란 무엇이고 데이터를 어떻게 저장하는지' },
  chapters: FIRST_STEPS_CHAPTERS,
  practice: pathOf({
    id: 'challenges',
    kind: 'challenge',
    title: { en: 'Challenges', ko: '도전 과제' },
    summary: { en: 'Reach a goal in your own way', ko: '나만의 방법으로 목표 이루기' },
    chapters: [challenges],
  }),
});

export const PATHS: readonly CoursePath[] = [
  FIRST_STEPS,
  pathOf({
    id: 'writing-applications',
    kind: 'lesson',
    title: { en: 'Writing applications', ko: '애플리케이션 개발' },
    summary: { en: 'Producers and consumers that survive failures', ko: '장애를 견디는 프로듀서와 컨슈머' },
    chapters: APPLICATION_CHAPTERS,
    practice: pathOf({
      id: 'code',
      kind: 'exercise',
      title: { en: 'Code exercises', ko: '코드 연습' },
      summary: { en: 'Fix a Java application', ko: '자바 애플리케이션 고치기' },
      chapters: [codeExercises],
    }),
  }),
  pathOf({
    id: 'running-a-cluster',
    kind: 'lesson',
    title: { en: 'Running a cluster', ko: '클러스터 운영' },
    summary: { en: 'Configure it, maintain it and repair it', ko: '설정하고, 관리하고, 복구하기' },
    chapters: OPERATIONS_CHAPTERS,
    practice: pathOf({
      id: 'on-call',
      kind: 'case',
      title: onCall.title,
      summary: { en: 'Find the cause of an alert', ko: '알림의 원인 찾기' },
      chapters: [incidents, onCall],
    }),
  }),
];

export const FURTHER_PATHS: readonly CoursePath[] = FURTHER_CHAPTERS.map((chapter) =>
  pathOf({ id: chapter.id, kind: 'lesson', title: chapter.title, summary: NO_TEXT, chapters: [chapter] }),
);

/** The first of these that lists a lesson is its home, so a chapter's task is at home in the practice. */
export const BUILT_IN_PATHS: readonly CoursePath[] = [
  ...PATHS.flatMap(({ practice }) => practice ?? []),
  ...PATHS,
  ...FURTHER_PATHS,
];
