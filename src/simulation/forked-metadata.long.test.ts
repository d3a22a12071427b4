import { expect, test } from 'vitest';
import { firstSeeds } from '../testing/sweep/seeds.ts';
import { playForkedMetadata } from './forked-metadata.test-support.ts';

for (const mode of ['kraft', 'zookeeper'] as const)
  test.each(firstSeeds({ ci: 1, sweep: 40 }))(
    `a ${mode} cluster plays on with two histories of its metadata, on seed %i`,
    (seed) => {
      const { failure, exemptions } = playForkedMetadata(seed, mode);
      expect(failure?.detail).toBeUndefined();
      expect(exemptions).toContain('lost-metadata');
    },
  );
