import { relative } from 'node:path';
import { afterAll, afterEach, expect } from 'vitest';
import { beginTrial } from './guard-switch.ts';

/* Vitest runs this before each test file. */

const endTrial = beginTrial();
let failure: string | null = null;
afterEach(({ task }) => {
  if (task.result?.state === 'fail') failure ??= task.name;
});
afterAll(() => endTrial({ name: relative('.', expect.getState().testPath ?? ''), failure }));
