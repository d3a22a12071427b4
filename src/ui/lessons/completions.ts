import { createStore } from 'zustand/vanilla';
import type { Playground } from '../../app/playground.ts';
import { encodeResultLink, type LessonResult } from '../../lessons/results/result-link.ts';

interface Completion {
  readonly lesson: string;
  /** The fragment of the result's link. */
  readonly link: string;
}

const latest = createStore<{ readonly playground: Playground; readonly completion: Completion } | null>(() => null);

/** Reports each finished lesson, exercise and case, until the returned function is called. */
export function onResult(playground: Playground, listener: (completion: Completion) => void): () => void {
  return latest.subscribe((state) => (state?.playground === playground ? listener(state.completion) : undefined));
}

export function reportResult(playground: Playground, result: LessonResult): void {
  latest.setState({ playground, completion: { lesson: result.lesson, link: encodeResultLink(result) } });
}
