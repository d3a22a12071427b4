import type { Scenario } from '../../engine/world/scenario.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { ResolvedLesson } from '../../lessons/lesson-run.ts';
import { parseFailure, type Parsed, type ParseFailure } from '../../scenario/format/schema.ts';
import { serviceClient, type ServiceClient } from '../workers/service-client.ts';
import type { LessonService } from './lesson-service.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';
import { RetriedWorker } from '../../downloads/retried-worker.ts';

export type LessonWorker = ServiceClient<LessonService>;

export function newLessonWorker(): LessonWorker {
  return serviceClient(
    new RetriedWorker(
      () => new Worker(new URL('./lesson-worker.ts', import.meta.url), { type: 'module', name: 'lesson' }),
    ),
  );
}

/** Runs some work with a Worker of its own. Once `signal` is aborted, the promise never settles. */
export async function withLessonWorker<T>(
  work: (worker: LessonWorker) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  const worker = newLessonWorker();
  signal?.addEventListener('abort', () => worker.terminate());
  return work(worker).finally(() => worker.terminate());
}

/** Resolves a scenario's cues without blocking the page. */
export function resolveInWorker(script: unknown, signal?: AbortSignal): Promise<Parsed<Scenario>> {
  return withLessonWorker((worker) => worker.call('readScenario', script), signal).catch(failureOf);
}

/** Returns the run at a lesson's start, as `resolveLesson` does, without blocking the page. */
export function resolveLessonInWorker(
  lesson: Lesson,
  seed: number,
  signal?: AbortSignal,
): Promise<Parsed<ResolvedLesson>> {
  return withLessonWorker((worker) => worker.call('resolve', { lesson, seed }), signal).catch(failureOf);
}

export function failureOf(error: unknown): ParseFailure {
  return parseFailure('', errorMessage(error));
}
