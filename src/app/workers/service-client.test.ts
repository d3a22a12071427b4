import { expect, test } from 'vitest';
import { workerCountFor } from './service-client.ts';

test('leaves a core for the page only where there are more than two', () => {
  expect([1, 2, 3, 8, 64].map(workerCountFor)).toEqual([1, 2, 2, 7, 8]);
});
