import { seedRange, testEachSeed } from './seeds.test-support.ts';

testEachSeed(seedRange(1, 50), () => undefined);
