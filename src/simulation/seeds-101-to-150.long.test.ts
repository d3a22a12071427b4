import { testSeeds } from './seeds.test-support.ts';

testSeeds(101, 150);
