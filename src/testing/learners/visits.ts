import { required } from '../../engine/kernel/assert.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { createPrng, oneIn, pick } from '../../simulation/prng.ts';
import type { ClusterName } from './clusters.ts';

/** One learner's visit to the page. */
export interface Visit {
  readonly cluster: ClusterName;
  readonly mode: ClusterMode;
  /** The level on which the visit starts. The default is Replicas. */
  readonly stage?: 'cluster' | 'partitions' | 'disk' | 'producer' | 'controllers';
  /** The width of the stage in pixels. */
  readonly width?: number;
  readonly steps: readonly Step[];
}

export interface Step {
  /**
   * The id of an action, `wait`, `follow advice` or `read Korean`. Without it, `seed` chooses among the offered actions,
   * and with `a fault` among the menus' faults. `follow the story` watches the latest action to its end, and `follow its
   * story` also requires what holds only if that action is the cluster's only fault.
   */
  readonly action?: string;
  /** Whether the learner only waits if the page does not offer the action. Otherwise, that fails the visit. */
  readonly isOptional?: true;
  /** Decides the values that the learner enters. */
  readonly seed?: number;
  readonly waitMs: number;
}

export const VISIT_KINDS = [
  'replicas',
  'partitions',
  'zones',
  'share',
  'cluster',
  'record',
  'faults',
  'disk',
  'producer',
  'controllers',
  'load',
] as const;

export type VisitKind = (typeof VISIT_KINDS)[number];

/** Draws a visit of each kind from a seed. */
export const VISITS: Readonly<Record<VisitKind, (seed: number) => Visit>> = {
  replicas: visitOf,
  partitions: partitionsVisitOf,
  zones: zonesVisitOf,
  share: shareVisitOf,
  cluster: clusterVisitOf,
  record: recordVisitOf,
  faults: faultsVisitOf,
  disk: diskVisitOf,
  producer: producerVisitOf,
  controllers: controllersVisitOf,
  load: loadVisitOf,
};

/** Learners click at once, during a failover, or after it. */
const MAX_WAITS_MS = [1, 1, 1000, 1000, 3000, 3000, 10_000, 16_000];

/** Returns the kind of a seed in a mixed sample. Two seeds in a row share a kind, because their parity decides the mode. */
export function visitKindOf(seed: number): VisitKind {
  return required(VISIT_KINDS[Math.floor(seed / 2) % VISIT_KINDS.length], 'a kind of visit');
}

function visitOf(seed: number): Visit {
  const prng = createPrng(seed, 'learner');
  const steps = Array.from({ length: 2 + prng.below(6) }, (): Step => ({
    ...(oneIn(prng, 12) ? { action: 'follow advice' } : {}),
    seed: prng.below(1e9),
    waitMs: prng.below(oneIn(prng, 300) ? 150_000 : pick(prng, MAX_WAITS_MS)),
  }));
  return {
    cluster: pick(prng, ['default', 'default', 'unclean', 'spareBroker']),
    mode: seed % 2 === 1 ? 'kraft' : 'zookeeper',
    ...(oneIn(prng, 5) ? { stage: 'cluster' } : {}),
    steps: [
      ...steps,
      ...(oneIn(prng, 2) ? [{ action: 'read Korean', waitMs: 0 }] : []),
      { action: 'follow advice', waitMs: 0 },
    ],
  };
}

/** Returns a visit in which a fault meets the learner's record on its way, with any acks. */
function recordVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'record learner');
  const visit = visitOf(seed);
  const step = (action: string, waitMs: number): Step => ({ action, isOptional: true, seed: prng.below(1e9), waitMs });
  const before = pick(prng, [[], [], ['Broker 1 isolate'], ['Broker 2 pause', 'Broker 3 pause']]);
  const after = pick(prng, [['Broker 1 kill'], ['Broker 1 kill'], ['Broker 1 powerOff'], ['producer-1 kill']]);
  const opening = [
    step('change acks', 6000),
    ...before.map((action) => step(action, 0)),
    step('send', prng.below(1500)),
    ...after.map((action) => step(action, prng.below(2000))),
    step('wait', 15_000),
  ];
  return { ...visit, steps: [...opening, ...visit.steps] };
}

function zonesVisitOf(seed: number): Visit {
  return { ...visitOf(seed), cluster: seed % 3 === 0 ? 'twoZones' : 'threeZones' };
}

/** Returns a visit that starts in Cluster, with two topics on four brokers. */
function clusterVisitOf(seed: number): Visit {
  return { ...visitOf(seed), cluster: 'spread', stage: 'cluster' };
}

/** Returns a visit that starts in the Partitions level. It is longer, because groups take time to react. */
function partitionsVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'partitions learner');
  const visit = visitOf(seed);
  const opening = Array.from({ length: 3 }, (): Step => ({ seed: prng.below(1e9), waitMs: prng.below(20_000) }));
  return {
    ...visit,
    cluster: pick(prng, ['default', 'unclean', 'group', 'group', 'processor', 'cleaned']),
    stage: 'partitions',
    steps: [...opening, ...visit.steps, { action: 'click Why?', isOptional: true, waitMs: 0 }],
  };
}

/** Returns a visit that begins by adding a share group beside a consumer group. */
function shareVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'share learner');
  const visit = partitionsVisitOf(seed);
  const opening: Step = { action: 'add share group', waitMs: 8000 + prng.below(20_000) };
  return { ...visit, mode: 'kraft', steps: [opening, ...visit.steps] };
}

/** Returns a visit that starts in Disk, usually with segments that roll within seconds. */
function diskVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'disk learner');
  const visit = visitOf(seed);
  const tiny: Step = { action: 'click Use tiny segments', isOptional: true, waitMs: prng.below(30_000) };
  const more = Array.from({ length: 4 }, (): Step => ({
    seed: prng.below(1e9),
    waitMs: prng.below(pick(prng, MAX_WAITS_MS)),
  }));
  return {
    ...visit,
    cluster: pick(prng, ['default', 'default', 'unclean', 'cleaned', 'twoDisks', 'processor']),
    stage: 'disk',
    width: pick(prng, [1366, 1366, 960, 390]),
    steps: [...(oneIn(prng, 5) ? [] : [tiny]), ...more, ...visit.steps],
  };
}

/** Returns a visit that starts in Producer, usually with batches that are slow enough to watch. */
function producerVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'producer learner');
  const visit = visitOf(seed);
  const slow: Step = { action: 'click Use small, slow batches', isOptional: true, waitMs: prng.below(15_000) };
  const more = Array.from({ length: 4 }, (): Step => ({
    seed: prng.below(1e9),
    waitMs: prng.below(pick(prng, MAX_WAITS_MS)),
  }));
  return {
    ...visit,
    cluster: pick(prng, ['default', 'group', 'group', 'spareBroker', 'spread', 'processor']),
    stage: 'producer',
    width: pick(prng, [1366, 1366, 960, 390]),
    steps: [...(oneIn(prng, 5) ? [] : [slow]), ...more, ...visit.steps],
  };
}

const CONTROL_PLANES: Readonly<Record<ClusterMode, readonly ClusterName[]>> = {
  kraft: ['default', 'oneServer', 'fiveServers', 'combined', 'dynamicQuorum', 'dynamicQuorum', 'snapshots'],
  zookeeper: ['default', 'default', 'oneServer', 'fiveServers', 'spread', 'manyPartitions'],
};

/** Returns a visit that starts in Controllers, often with a fault of the controller. */
function controllersVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'controllers learner');
  const visit = visitOf(seed);
  const waitMs = (): number => prng.below(pick(prng, [...MAX_WAITS_MS, 16_000, 25_000]));
  const offer: Step = { action: 'click Kill the controller', isOptional: true, waitMs: prng.below(16_000) };
  const more = Array.from({ length: 5 }, (): Step => ({ seed: prng.below(1e9), waitMs: waitMs() }));
  return {
    ...visit,
    cluster: pick(prng, CONTROL_PLANES[visit.mode]),
    stage: 'controllers',
    width: pick(prng, [1366, 1366, 960, 640, 390]),
    steps: [...(oneIn(prng, 3) ? [offer] : []), ...more, ...visit.steps],
  };
}

/** Returns a visit to the cluster that "Put it under load" opens. It first raises the load, and usually stays in Cluster. */
function loadVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'load learner');
  const step = (): Step => ({ seed: prng.below(1e9), waitMs: prng.below(pick(prng, [...MAX_WAITS_MS, 16_000])) });
  const steps = [{ ...step(), action: 'load rate producer-1' }, ...Array.from({ length: 3 + prng.below(5) }, step)];
  return {
    cluster: 'underLoad',
    mode: seed % 2 === 1 ? 'kraft' : 'zookeeper',
    stage: pick(prng, ['cluster', 'cluster', 'cluster', 'producer', 'disk']),
    width: pick(prng, [1366, 1366, 960, 390]),
    steps: [...steps, { action: 'wait', waitMs: 8000 }, { action: 'read Korean', waitMs: 0 }],
  };
}

/** Returns a visit with two faults. The second comes during the first one's story, or after it. */
function faultsVisitOf(seed: number): Visit {
  const prng = createPrng(seed, 'faults learner');
  const fault = (waitMs: number): Step => ({ action: 'a fault', seed: prng.below(1e9), waitMs });
  const steps = [fault(prng.below(pick(prng, MAX_WAITS_MS))), fault(0), { action: 'follow the story', waitMs: 0 }];
  const place = pick<Omit<Visit, 'mode' | 'steps'>>(prng, [
    { cluster: 'default' },
    { cluster: 'default' },
    { cluster: 'threeZones' },
    { cluster: 'spread', stage: 'cluster' },
    { cluster: 'group', stage: 'partitions' },
  ]);
  const mode = seed % 2 === 1 ? 'kraft' : 'zookeeper';
  return {
    ...place,
    mode,
    steps: [...steps, { action: 'read Korean', waitMs: 0 }, { action: 'follow advice', waitMs: 0 }],
  };
}
