import { demandSeeds } from './test-seeds.ts';

demandSeeds(51, 100);
