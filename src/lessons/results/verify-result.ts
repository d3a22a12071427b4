import { errorMessage } from '../../engine/kernel/error-message.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { ENGINE_VERSION } from '../../scenario/engine-version.ts';
import { cached } from '../cached.ts';
import { lessonOf } from '../course/course.ts';
import type { Lesson } from '../format/lesson.ts';
import { CLASS_SEEDS } from '../lesson-link.ts';
import { inMode } from '../modes.ts';
import { playableKindOf, type PlayableKind } from '../playable-kind.ts';
import type { Origin, Verdict } from '../verdict.ts';
import { isFingerprintOf } from './fingerprint.ts';
import type { LessonResult } from './result-link.ts';

/** Returns a function that replays a result on the teacher's lesson. The lesson's opening is played only once. */
export function resultVerifier(original: Lesson): (result: LessonResult) => Verdict {
  const kinds = new Map<ClusterMode, PlayableKind>();
  return (result) => {
    const lesson = inMode(original, result.mode);
    try {
      return cached(kinds, result.mode, () => playableKindOf(lesson)).verify(result, originOf(result, lesson));
    } catch (error) {
      // One result must not spoil the others.
      return { kind: 'failed', message: errorMessage(error) };
    }
  };
}

function originOf(result: LessonResult, lesson: Lesson): Origin {
  const checkedSeeds = lessonOf(lesson.id) === undefined ? [lesson.run.seed] : [lesson.run.seed, ...CLASS_SEEDS];
  return {
    changedLesson: !isFingerprintOf(lesson, result.fingerprint),
    otherEngine: result.engineVersion !== ENGINE_VERSION,
    // The link chooses the seed, and on an unchecked one a goal may be reached by doing nothing.
    otherSeed: !checkedSeeds.includes(result.seed),
  };
}
