import { BUILT_IN_LESSONS } from '../../lessons/course/course.ts';
import { inEachMode } from '../../lessons/modes.ts';
import { fingerprintOf } from '../../lessons/results/fingerprint.ts';

/** Returns the fingerprint of each built-in lesson in each of its modes, under keys such as `acks kraft`. */
export function lessonFingerprints(): Record<string, number> {
  return Object.fromEntries(
    BUILT_IN_LESSONS.flatMap(inEachMode).map((lesson) => [
      `${lesson.id} ${lesson.run.cluster.mode}`,
      fingerprintOf(lesson),
    ]),
  );
}
