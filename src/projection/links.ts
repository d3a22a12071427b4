import { LIMITS } from '../engine/kernel/limits.ts';
import { arrayForEach, arrayGet } from '../engine/kernel/persistent-array.ts';
import type { LinkState } from '../engine/machine/contract.ts';
import type { Runner } from '../engine/machine/runner.ts';
import { isRemoved } from '../engine/world/client-machines.ts';
import { isCut, type World } from '../engine/world/world-state.ts';
import { memoize } from './memoize.ts';
import type { LinkView } from './view.ts';

interface UnusualLink {
  readonly to: number;
  readonly link: LinkState;
}

/**
 * A machine's links that are cut, slowed or holding packets. The result is cached because it is nearly always empty,
 * while every machine has a link to every other.
 */
const unusualLinks = memoize((runner: Runner, links: Runner['state']['links']): readonly UnusualLink[] => {
  const found: UnusualLink[] = [];
  arrayForEach(links, (link, to) => {
    if (link !== null && (link.cut || link.held.length > 0 || isSlow(runner, link))) found.push({ to, link });
  });
  return found;
});

export function unusualLinksOf(runner: Runner): readonly UnusualLink[] {
  return unusualLinks(runner, runner.state.links);
}

/** Returns the links that are cut or slowed, ordered by machine rank. */
export function linksOf({ runners }: World): LinkView[] {
  const pairs = new Set<number>();
  runners.forEach((runner, rank) => {
    for (const { to } of unusualLinksOf(runner)) pairs.add(Math.min(rank, to) * runners.length + Math.max(rank, to));
  });
  return [...pairs]
    .sort((a, b) => a - b)
    .flatMap((pair) => linkBetween(runners[Math.floor(pair / runners.length)], runners[pair % runners.length]));
}

function linkBetween(a: Runner | undefined, b: Runner | undefined): LinkView[] {
  if (a === undefined || b === undefined || isRemoved(a) || isRemoved(b)) return [];
  const there = isCut(a, b);
  const back = isCut(b, a);
  const link = arrayGet(a.state.links, b.environment.spec.rank);
  const slow = link !== null && link !== undefined && isSlow(a, link);
  if (!there && !back && !slow) return [];
  return [
    {
      a: a.environment.spec.host,
      b: b.environment.spec.host,
      cut: there && back ? 'both' : there ? 'aToB' : back ? 'bToA' : 'no',
      slow,
    },
  ];
}

function isSlow({ environment }: Runner, { settings }: LinkState): boolean {
  const { zookeeperToZookeeper, brokerToZookeeper, brokerToBroker, clientToBroker } = environment.topology.links;
  return (
    settings.latencyUs - (environment.topology.zones?.latencyUs ?? 0) >
    Math.max(
      zookeeperToZookeeper.latencyUs,
      brokerToZookeeper.latencyUs,
      brokerToBroker.latencyUs,
      clientToBroker.latencyUs,
    )
  );
}

/** The longest delay that a command can give a link. */
export const MAX_DELAY_MS = LIMITS.latencyMs;
