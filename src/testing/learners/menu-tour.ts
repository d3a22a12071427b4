import type { ClusterMode } from '../../engine/world/scenario.ts';
import { bootedRun } from './clusters.ts';
import { LearnerPage } from './learner-page.test-support.tsx';
import { LearnerSession } from './learner-session.ts';
import { menuActions } from './menu-actions.ts';
import type { Visit } from './visits.ts';

/** The repair of each fault, by the last part of their ids. */
const REPAIRS: readonly (readonly [fault: RegExp, repair: string])[] = [
  [/(?:kill|stop|powerOff|disk replaceDisk)$/, 'start'],
  [/pause$/, 'resume'],
  [/pauseConsumer$/, 'resumeConsumer'],
  [/network isolate$/, 'rejoin'],
  [/network slow$/, 'network speed'],
  [/cutOrRestore$/, 'cutOrRestore'],
  [/disk fillDisk$/, 'freeDisk'],
  [/disk failDisk$/, 'healDisk'],
  [/disk slowDisk$/, 'speedDisk'],
];

const PLACES = [
  { cluster: 'default' },
  { cluster: 'spread', stage: 'cluster' },
  { cluster: 'group', stage: 'partitions' },
  { cluster: 'threeZones' },
] as const satisfies readonly Omit<Visit, 'mode' | 'steps'>[];

/**
 * The tour leaves out what another item does in the same way. A link is in the menus of both its ends, so one follower
 * and the clients offer only the cut of each link.
 */
const ONLY: Readonly<Record<(typeof PLACES)[number]['cluster'], RegExp>> = {
  default: /^menu (?!(b2|c101|c103|zk[13]|\w+er-1) network \S+ more|(c\d+|zk\d|\w+er-1) network b\d)/,
  spread: /^menu (b[14] (kill|stop|pause|network (isolate|slow)|disk failDisk)|orders-1 .*|cluster .*)$/,
  group: /^menu (consumer-2 (?!network \S+ more).*|billing .*|orders addPartition|b1 kill)$/,
  threeZones: /^menu b\d zone /,
};

/** Returns one visit for each action in the menus. It follows the action's story, and then that of its repair. */
export async function menuTourOf(mode: ClusterMode): Promise<readonly Visit[]> {
  const visits: Visit[] = [];
  for (const place of PLACES) {
    const page = new LearnerPage(new LearnerSession(bootedRun(place.cluster, mode).shown));
    await page.draw();
    const ids = menuActions(page.playground).map(({ id }) => id);
    page.close();
    visits.push(
      ...ids.filter((id) => ONLY[place.cluster].test(id)).map((id) => ({ ...place, mode, steps: stepsOf(id) })),
    );
  }
  return visits;
}

export function titleOf({ mode, cluster, steps }: Visit): string {
  return `${mode} ${cluster} ${steps[0]?.action}`;
}

function stepsOf(id: string): Visit['steps'] {
  const followed = (action: string): Visit['steps'] => [
    { action, waitMs: 0 },
    { action: 'follow its story', waitMs: 0 },
  ];
  const [fault, repair] = REPAIRS.find(([pattern]) => pattern.test(id) && !id.includes(' zone ')) ?? [];
  return [...followed(id), ...(fault === undefined || repair === undefined ? [] : followed(id.replace(fault, repair)))];
}
