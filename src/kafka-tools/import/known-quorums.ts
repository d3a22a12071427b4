import type { KafkaImage } from './kafka-images.ts';
import { isBefore, type KafkaVersion } from './kafka-version.ts';

/**
 * The ways in which a server's settings ask for a control plane.
 *
 * - `zookeeper`: it has `zookeeper.connect` and no roles.
 * - `oneVoter`, `voters`: `controller.quorum.voters` lists one controller or several.
 * - `votersOfVersion0`: the same, with Bitnami's `KAFKA_KRAFT_VERSION=0`.
 * - `votersAndFlag`: the same, but the storage is also formatted for a dynamic quorum.
 * - `standalone`, `initialControllers`, `joining`: it has no voters, and its storage is formatted with `--standalone`,
 *   `--initial-controllers` or `--no-initial-controllers`.
 * - `bootstrapServers`: it has no voters, and nothing says how its storage is formatted.
 */
export type QuorumWay =
  | 'zookeeper'
  | 'oneVoter'
  | 'voters'
  | 'votersOfVersion0'
  | 'votersAndFlag'
  | 'standalone'
  | 'initialControllers'
  | 'joining'
  | 'bootstrapServers';

/** How the releases of an image form a quorum. A way that is in neither list gets no verdict. */
export interface KnownQuorums {
  /** The first of the image's own releases to which this applies. */
  readonly from: KafkaVersion;
  readonly works: readonly QuorumWay[];
  readonly fails: readonly QuorumWay[];
  /** The variables with the cluster id, of which the first that is set counts. */
  readonly idVariables: readonly string[];
  /** What the image does without them. `unknown` means that it is assumed to give all servers one id. */
  readonly withoutId: 'exits' | 'draws' | 'unknown' | { readonly id: string };
  /** A variable for the cluster id that only some builds may read. */
  readonly uncertainIdVariable?: string;
  /** Whether it formats a controller with `--standalone` unless it is told otherwise. */
  readonly formatsStandalone?: true;
  /** Whether its tags were rebuilt with other scripts, so that static voters work only in some builds. */
  readonly dependsOnBuild?: true;
}

const FIRST: KafkaVersion = [0, 0];
const STATIC = ['oneVoter', 'voters'] as const;
const DYNAMIC = ['standalone', 'initialControllers'] as const;
const CONFLUENT_ID = { idVariables: ['CLUSTER_ID'], withoutId: 'exits' } as const;
const OLD_BITNAMI_ID = { idVariables: ['KAFKA_KRAFT_CLUSTER_ID'], withoutId: 'draws' } as const;
const BITNAMI_ID = { idVariables: ['KAFKA_CLUSTER_ID', 'KAFKA_KRAFT_CLUSTER_ID'], withoutId: 'draws' } as const;
const NO_ID = { idVariables: [], withoutId: 'unknown' } as const;

/** The ways of each image's entry point, from its oldest release to its newest. docs/check/servers.md has this table too. */
const IMAGES: Readonly<Record<KafkaImage['family'], readonly KnownQuorums[]>> = {
  apache: [
    {
      from: FIRST,
      works: STATIC,
      fails: ['zookeeper', 'bootstrapServers'],
      idVariables: ['CLUSTER_ID'],
      withoutId: { id: '5L6g3nShT-eMCtK--X86sw' },
    },
  ],
  confluent: [
    { from: FIRST, works: ['zookeeper'], fails: [...STATIC, 'bootstrapServers'], ...NO_ID },
    { from: [7, 4], works: ['zookeeper', ...STATIC], fails: ['bootstrapServers'], ...CONFLUENT_ID },
    { from: [8, 0], works: STATIC, fails: ['zookeeper', 'bootstrapServers'], ...CONFLUENT_ID },
  ],
  'confluent-local': [
    { from: FIRST, works: STATIC, fails: [], idVariables: ['CLUSTER_ID'], withoutId: { id: '4L6g3nShT-eMCtK--X86sw' } },
  ],
  bitnami: [
    { from: FIRST, works: ['zookeeper'], fails: [], ...NO_ID },
    { from: [3, 0], works: ['zookeeper', ...STATIC], fails: [], ...OLD_BITNAMI_ID },
    {
      from: [3, 9],
      works: ['zookeeper', ...STATIC],
      fails: [],
      ...OLD_BITNAMI_ID,
      uncertainIdVariable: 'KAFKA_CLUSTER_ID',
    },
    {
      from: [4, 0],
      works: [...STATIC, 'votersOfVersion0', 'votersAndFlag', 'initialControllers'],
      fails: ['zookeeper', 'bootstrapServers'],
      ...BITNAMI_ID,
      dependsOnBuild: true,
    },
    {
      from: [4, 1],
      works: DYNAMIC,
      fails: ['zookeeper', 'voters', 'bootstrapServers'],
      ...BITNAMI_ID,
      formatsStandalone: true,
    },
    {
      from: [4, 2],
      works: [...DYNAMIC, 'votersOfVersion0'],
      fails: ['zookeeper', ...STATIC, 'votersAndFlag', 'bootstrapServers'],
      ...BITNAMI_ID,
      formatsStandalone: true,
    },
  ],
  wurstmeister: [{ from: FIRST, works: ['zookeeper'], fails: [], ...NO_ID }],
  debezium: [
    { from: FIRST, works: ['zookeeper', ...STATIC], fails: [], ...CONFLUENT_ID },
    {
      from: [3, 2],
      works: ['oneVoter', 'standalone'],
      fails: ['voters'],
      idVariables: ['CLUSTER_ID'],
      withoutId: { id: 'ldlg5yhkQeWtnUrZrC6edg' },
      formatsStandalone: true,
    },
  ],
  other: [
    {
      from: FIRST,
      works: ['zookeeper', ...STATIC, 'votersOfVersion0', 'initialControllers'],
      fails: [],
      idVariables: ['CLUSTER_ID', ...BITNAMI_ID.idVariables],
      withoutId: 'unknown',
    },
  ],
};

/** The ways of a command that runs Kafka's own scripts, in any image. */
export const OWN_COMMAND: KnownQuorums = {
  from: FIRST,
  works: ['zookeeper', ...STATIC, ...DYNAMIC, 'joining'],
  fails: ['bootstrapServers'],
  ...NO_ID,
};

/** Returns the rows that may apply to an image, with the newest last. A pull of `latest` may be as old as ZooKeeper's removal. */
export function knownQuorumsOf({ family, release }: KafkaImage): readonly KnownQuorums[] {
  const rows = IMAGES[family];
  if (release === 'unknown' || rows.length === 1) return rows;
  if (release === 'latest') return rows.filter(({ works }) => !works.includes('zookeeper'));
  return rows.filter(({ from }) => !isBefore(release, from)).slice(-1);
}

/** Returns an image that still runs with ZooKeeper, and reads the same variables as this one. */
export function zooKeeperImageFor(image: KafkaImage | undefined): string | undefined {
  if (image === undefined) return undefined;
  if (image.family === 'debezium') return 'quay.io/debezium/kafka:3.1';
  return image.family === 'bitnami' ? 'bitnamilegacy/kafka:3.9' : 'confluentinc/cp-kafka:7.9.0';
}
