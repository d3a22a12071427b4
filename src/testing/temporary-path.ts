import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Returns a path in a new folder, which is deleted when the current test ends. */
export function temporaryPath(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'highwater-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, name);
}
