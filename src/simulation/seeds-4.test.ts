import { demandSeed, demandSeeds } from './test-seeds.ts';

demandSeeds(151, 200);
demandSeed(215);
demandSeed(232);
demandSeed(234);
demandSeed(241);
demandSeed(265);
demandSeed(490);
