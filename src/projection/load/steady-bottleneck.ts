import { TIED } from './bottleneck.ts';
import type { Bottleneck } from '../load-view.ts';
import type { LoadMeasurement } from './measure-load.ts';

/** The bottleneck that the page shows, which does not follow every measurement. */
export interface SteadyBottleneck {
  readonly shown: Bottleneck | null;
  /** The latest measurements in a row that found something else. */
  readonly dissent: readonly (Bottleneck | null)[];
  /** Whether no measurement has agreed with `shown` since the latest change. */
  readonly isStale: boolean;
}

export const NO_BOTTLENECK: SteadyBottleneck = { shown: null, dissent: [], isStale: true };

const STEADY_COUNT = 3;
/** After this many different measurements, the latest is shown although it is not steady. */
const MAX_DISSENT = 8;

/** Returns the state after another measurement. What is shown changes when three in a row have found the same. */
export function steadied(
  { shown, dissent, isStale }: SteadyBottleneck,
  found: Bottleneck | null,
  load: LoadMeasurement,
): SteadyBottleneck {
  if (confirms(found, shown)) return { shown: continued(shown, found, load), dissent: [], isStale: false };
  const latest = [...dissent, found];
  const isSteady = latest.length >= STEADY_COUNT && latest.slice(-STEADY_COUNT).every((one) => confirms(one, found));
  return isSteady || latest.length >= MAX_DISSENT
    ? { shown: found, dissent: [], isStale: false }
    : { shown, dissent: latest, isStale };
}

/** The two sides of a card are often equally full, and then take turns at being the fuller one. */
function confirms(found: Bottleneck | null, known: Bottleneck | null): boolean {
  if (found === null || known === null) return found === known;
  const isTied = isNetwork(found) && isNetwork(known) && found.tiedWith.includes(known.limit);
  return found.client === known.client && (found.limit === known.limit || isTied);
}

function isNetwork({ limit }: Bottleneck): boolean {
  return limit === 'networkIn' || limit === 'networkOut';
}

/** A machine joins the bottleneck when its resource is full, and stays while that is nearly full. */
function continued(shown: Bottleneck | null, found: Bottleneck | null, { gauges }: LoadMeasurement): Bottleneck | null {
  if (shown === null || found === null) return null;
  const staying = gauges
    .filter(({ resource, host, use }) => resource === shown.limit && shown.hosts.includes(host) && use >= TIED)
    .map(({ host }) => host);
  if (found.limit !== shown.limit) return staying.length === 0 ? found : { ...shown, hosts: staying };
  const hosts = new Set([...staying, ...found.hosts]);
  return { ...found, hosts: [...new Set(gauges.map(({ host }) => host))].filter((host) => hosts.has(host)) };
}
