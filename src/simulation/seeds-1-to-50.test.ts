import { sampleOfTier } from '../testing/tiers.ts';
import { seedRange, testEachSeed } from './seeds.test-support.ts';

testEachSeed(sampleOfTier(seedRange(1, 50), 26), () => undefined);
