import { demandSeeds } from './test-seeds.ts';

demandSeeds(1, 50);
