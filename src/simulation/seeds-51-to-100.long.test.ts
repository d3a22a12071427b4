import { testSeeds } from './seeds.test-support.ts';

testSeeds(51, 100);
