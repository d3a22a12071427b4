// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { visitOf } from './learner.ts';
import { failureReport } from './shrink-visit.ts';

test.each(Array.from({ length: 30 }, (_, i) => 3 + i))(
  'the page shows and says only what is true to learner %i',
  async (seed) => {
    expect(await failureReport(visitOf(seed))).toBeNull();
  },
);
