import { share } from './share.ts';

/**
 * Memoizes a projection that runs on every frame. Engine state is immutable, so identical arguments give the same
 * result. The latest result for each `key` is cached for as long as the key is alive. A recomputed result shares its
 * unchanged parts with the previous one, which keeps `diffViews` fast.
 */
export function memoize<Key extends object, Rest extends readonly unknown[], Result>(
  project: (key: Key, ...rest: Rest) => Result,
): (key: Key, ...rest: Rest) => Result {
  const answers = new WeakMap<Key, { readonly rest: Rest; readonly answer: Result }>();
  return (key, ...rest) => {
    const known = answers.get(key);
    if (known !== undefined && isSame(known.rest, rest)) return known.answer;
    const answer = share(known?.answer, project(key, ...rest));
    answers.set(key, { rest, answer });
    return answer;
  };
}

function isSame(before: readonly unknown[], now: readonly unknown[]): boolean {
  for (let i = 0; i < now.length; i++) if (!Object.is(before[i], now[i])) return false;
  return true;
}
