import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const SHEETS = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith('.css'))
  .map((name) => ({ name, css: readFileSync(`${import.meta.dirname}/${name}`, 'utf8') }));

/** The viewport sizes at which the layout may change. */
const BREAKPOINTS = { width: [600, 900, 1100, 1400, 1800], height: [560, 700, 800] };

function matchesOf(pattern: RegExp): readonly { readonly name: string; readonly match: RegExpExecArray }[] {
  return SHEETS.flatMap(({ name, css }) => Array.from(css.matchAll(pattern), (match) => ({ name, match })));
}

test('every font size is a step of the scale in tokens.css', () => {
  const declarations = matchesOf(/(?<![\w-])font(-size)?:[^;]*/g);
  expect(declarations.length).toBeGreaterThan(100);
  // A length after a slash is a line height.
  const literal = declarations.filter(({ match }) => /(?<![\w./]|\/ )[\d.]+(px|r?em)/.test(match[0]));
  expect(literal.map(({ name, match }) => `${name}: ${match[0]}`)).toEqual([]);
});

test('every media query uses the breakpoints', () => {
  const conditions = matchesOf(/@media[^{]*/g).flatMap(({ name, match }) =>
    Array.from(match[0].matchAll(/\([^)]*(width|height)[^)]*\)/g), ([condition]) => ({ name, condition })),
  );
  const allowed = Object.entries(BREAKPOINTS).flatMap(([side, sizes]) =>
    sizes.flatMap((size) => [`(min-${side}: ${size}px)`, `(max-${side}: ${size - 1}px)`]),
  );
  expect(conditions.length).toBeGreaterThan(20);
  expect(conditions.filter(({ condition }) => !allowed.includes(condition))).toEqual([]);
});
