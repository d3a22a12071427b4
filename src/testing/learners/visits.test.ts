import { expect, test } from 'vitest';
import { VISIT_KINDS, visitKindOf, VISITS } from './visits.ts';

test('a mixed sample has every kind of visit in both modes', () => {
  const drawn = Array.from(
    { length: 200 },
    (_, seed) => `${visitKindOf(seed)} ${VISITS[visitKindOf(seed)](seed).mode}`,
  );
  const all = VISIT_KINDS.flatMap((kind) => [`${kind} kraft`, `${kind} zookeeper`]);
  // Kafka 3.9 has no share groups.
  expect(all.filter((one) => !drawn.includes(one))).toEqual(['share zookeeper']);
});
