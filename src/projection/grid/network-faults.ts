import type { HostName } from '../../engine/kernel/units.ts';
import { memoize } from '../memoize.ts';
import type { LinkView } from '../view.ts';

/** The cut and slow links, sorted by where Cluster draws them. */
export interface NetworkFaults {
  /** The groups of brokers that cannot reach each other. It is empty unless the brokers are split. */
  readonly sides: readonly (readonly HostName[])[];
  /** The links between those sides. */
  readonly split: readonly LinkView[];
  /** The other links between two brokers. */
  readonly betweenBrokers: readonly LinkView[];
  /** The links between a broker and a controller or ZooKeeper server. */
  readonly sessions: readonly LinkView[];
  readonly betweenServers: readonly LinkView[];
  readonly ofClients: readonly LinkView[];
}

export const networkFaultsOf = memoize(
  (links: readonly LinkView[], brokers: readonly HostName[], servers: readonly HostName[]): NetworkFaults => {
    const kindOf = (host: HostName): string => (brokers.includes(host) ? 'b' : servers.includes(host) ? 's' : 'c');
    const of = (...kinds: string[]): LinkView[] => links.filter(({ a, b }) => kinds.includes(kindOf(a) + kindOf(b)));
    const ofBrokers = of('bb');
    const sides = sidesOf(brokers, ofBrokers);
    const crosses = ({ a, b }: LinkView): boolean => sides.some((side) => side.includes(a) !== side.includes(b));
    return {
      sides,
      split: ofBrokers.filter(crosses),
      betweenBrokers: ofBrokers.filter((link) => !crosses(link)),
      sessions: of('bs', 'sb'),
      betweenServers: of('ss'),
      ofClients: of('bc', 'cb', 'sc', 'cs', 'cc'),
    };
  },
);

/** The only link of two brokers is drawn as a link, and not as a split. */
function sidesOf(brokers: readonly HostName[], links: readonly LinkView[]): NetworkFaults['sides'] {
  const cut = new Set(links.flatMap(({ a, b, cut: how }) => (how === 'both' ? [`${a} ${b}`, `${b} ${a}`] : [])));
  if (cut.size <= 2) return [];
  const sides: Set<HostName>[] = [];
  for (const first of brokers) {
    if (sides.some((side) => side.has(first))) continue;
    const side = new Set([first]);
    for (const host of side) for (const other of brokers) if (!cut.has(`${host} ${other}`)) side.add(other);
    sides.push(side);
  }
  return sides.length < 2 ? [] : sides.map((side) => [...side]);
}
