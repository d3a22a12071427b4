import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const UI = new URL('../', import.meta.url);

/** Returns every match in the UI's source files, with its file name. */
function findMatches(files: RegExp, pattern: RegExp): readonly string[] {
  return readdirSync(UI, { recursive: true, encoding: 'utf8' })
    .filter((file) => files.test(file) && !file.includes('.test.'))
    .flatMap((file) =>
      [...readFileSync(new URL(file, UI), 'utf8').matchAll(pattern)].map(([text]) => `${file}: ${text}`),
    );
}

test('has no repeating or alternating animations, so nothing blinks', () => {
  const animations = findMatches(/\.css$/, /\banimation(?:-iteration-count|-direction)?:[^;]*/g);
  expect(animations).not.toEqual([]);
  // A unitless number is an iteration count.
  expect(animations.filter((rule) => /infinite|alternate|\s[\d.]+(?:\s|$)/.test(rule.replace(/\(.*?\)/g, '')))).toEqual(
    [],
  );
  const keyframes = findMatches(/\.css$/, /@keyframes[^]*?\n\}/g);
  expect(keyframes.filter((rule) => (rule.match(/\b(?:from|to|[\d.]+%)\s*[,{]/g) ?? []).length > 2)).toEqual([]);
  expect(findMatches(/\.tsx?$/, /\biterations:|\banimation(?:IterationCount)?: ['`]|<animate/g)).toEqual([]);
});
