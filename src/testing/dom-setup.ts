import { format } from 'node:util';
import { beforeEach, expect, onTestFinished, vi } from 'vitest';
import { resetBrowserState } from '../ui/app/browser-state.test-support.ts';

// Vitest loads this before each test file that shares its DOM and its modules with other files.

beforeEach(() => {
  resetBrowserState();
  // React reports mistakes such as a duplicate key only here.
  const errors: string[] = [];
  vi.spyOn(console, 'error').mockImplementation((...values: unknown[]) => void errors.push(format(...values)));
  // These callbacks run in reverse order, so this one follows the unmounting of a test's page.
  onTestFinished(() => expect(errors, 'the errors on the console').toEqual([]));
});
