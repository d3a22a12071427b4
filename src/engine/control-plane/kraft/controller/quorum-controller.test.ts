import { expect, test } from 'vitest';
import { playScript, scriptsIn } from '../../../../testing/quorum/play-script.ts';

test.each(scriptsIn(new URL('testdata/', import.meta.url)))(
  'the script %s gives its expected trace',
  async (_, path) => {
    await expect(playScript(path)).toMatchFileSnapshot(path);
  },
);
