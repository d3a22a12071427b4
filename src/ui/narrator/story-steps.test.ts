import { expect, test } from 'vitest';
import { withSighting, type Step } from './story-steps.ts';

function collect(...sightings: readonly (readonly [atUs: number, headline: string, detail?: string])[]) {
  let steps: readonly Step<null>[] = [];
  for (const [atUs, headline, detail = ''] of sightings)
    steps = withSighting(steps, {
      atUs,
      untilUs: atUs,
      headline,
      detail,
      subject: /^Broker \d/.exec(headline)?.[0] ?? '',
      state: null,
    });
  return steps.map((step) => [step[0].atUs, step[0].headline, ...step.map(({ detail }) => detail)].join(' ').trim());
}

test('a step keeps each explanation that was shown under its headline, but not each value of a count', () => {
  expect(collect([1, 'Slow', 'Waiting.'], [2, 'Slow', 'Lag 3.'], [3, 'Slow', 'Lag 4.'])).toEqual([
    '1 Slow Waiting. Lag 3.',
  ]);
});

test('a replay adds no step twice, and fills in those that a jump skipped', () => {
  expect(collect([1, 'Killed'], [9, 'Back'], [2, 'Killed'], [5, 'Elected'], [8, 'Back'], [10, 'Back'])).toEqual([
    '1 Killed',
    '5 Elected',
    '8 Back',
  ]);
});

test('a headline that returns after another one is a new step', () => {
  expect(collect([1, 'Out'], [2, 'In'], [3, 'Out'])).toEqual(['1 Out', '2 In', '3 Out']);
});

test('the same sentence about another broker is a new step', () => {
  expect(collect([1, 'Broker 2 is back'], [2, 'Broker 3 is back'])).toHaveLength(2);
});
