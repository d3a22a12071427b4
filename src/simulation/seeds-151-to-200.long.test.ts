import { demandSeeds } from './test-seeds.ts';

demandSeeds(151, 200);
