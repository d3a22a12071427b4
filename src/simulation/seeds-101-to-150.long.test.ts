import { demandSeeds } from './test-seeds.ts';

demandSeeds(101, 150);
