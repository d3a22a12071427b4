// @vitest-environment dom
import { expect, test } from 'vitest';
import { IS_SWEEP } from '../sweep/seeds.ts';
import { describeFailure } from './shrink-visit.ts';
import { playVisit } from './learner.ts';
import { menuTourOf, titleOf } from './menu-tour.ts';

const tour = [...(await menuTourOf('kraft')), ...(await menuTourOf('zookeeper'))];

/** CI plays the actions whose stories were once wrong, and the sweep plays all. */
const IN_CI =
  /^zookeeper default menu (b3 kill|b2 disk failDisk|zk2 (pause|network zk3 cutOrRestore))$|^kraft default menu (b3 network slow|cluster addBroker|producer-1 linger.ms 1000|c102 kill)$|^kraft spread menu (b1 kill|orders-1 move 3 1)$/;

test.each(
  tour.filter((visit) => IS_SWEEP || IN_CI.test(titleOf(visit))).map((visit) => [titleOf(visit), visit] as const),
)('the story is true, readable and complete: %s', async (_, visit) => {
  const failure = await playVisit(visit);
  expect(failure === null ? null : describeFailure(failure)).toBeNull();
});
