import type { Playground } from '../../app/playground.ts';
import { kindOf } from '../../lessons/kind.ts';
import { decodeLessonLink } from '../../lessons/lesson-link.ts';
import type { DecodedLink } from '../../scenario/links/shared-run.ts';
import { lessonToResume } from './resume-lesson.ts';
import { prepareLesson } from './start-lesson.ts';

/** Decodes a lesson link into the run to start and a callback that opens the lesson once the page exists. */
export async function openLessonAddress(
  hash: string,
  loadCaseScreen?: () => Promise<void>,
): Promise<{
  readonly link: DecodedLink;
  readonly opensAnew?: boolean;
  readonly begin: (playground: Playground) => void;
}> {
  const decoded = decodeLessonLink(hash);
  if (!decoded.ok) return { link: decoded, begin: () => undefined };
  const { lesson, seed } = decoded;
  const screen = kindOf(lesson).name === 'case' ? loadCaseScreen?.() : undefined;
  const [prepared] = await Promise.all([prepareLesson(lesson, seed), screen]);
  if (!prepared.ok) {
    const reason = `${prepared.path} ${prepared.reason}`.trim();
    return { link: { ok: false, position: 0, reason }, begin: () => undefined };
  }
  // Only a guided lesson is resumed on its stored run. The other kinds open with the learner's saved work.
  const saved = lessonToResume();
  const isResumed =
    saved?.lesson.id === lesson.id && saved.seed === seed && saved.lesson.run.cluster.mode === lesson.run.cluster.mode;
  return { link: { ok: true, run: prepared.value.run }, opensAnew: !isResumed, begin: prepared.value.begin };
}
