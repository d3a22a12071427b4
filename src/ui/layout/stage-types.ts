import type { CardLayout } from './broker-card.ts';
import type { Rect } from './geometry.ts';
import type { TopicLoad } from './replica-grid.ts';
import type { ColumnClient, ColumnLayout } from './side-column.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';

/** The cluster's membership without its state, so the layout changes only when membership does. */
export interface StageInput {
  readonly width: number;
  readonly height: number;
  readonly brokers: readonly { readonly host: string; readonly brokerId: number }[];
  readonly servers: readonly string[];
  readonly mode?: ClusterMode;
  readonly producers: readonly { readonly host: string; readonly height: number }[];
  readonly consumers: readonly ColumnClient[];
  readonly admins: readonly string[];
  readonly partitions: readonly StagePartition[];
  readonly focus: string | null;
  /** Reserves the legend's row on a short stage, because the user requested it. */
  readonly isLegendRequested?: boolean;
}

export interface StagePartition {
  readonly key: string;
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

export interface StageLayout {
  readonly form: 'wide' | 'phone';
  /** The card style. A phone with few brokers shows one tank per card. */
  readonly cardForm: 'wide' | 'phone';
  /** With many brokers, a replication table replaces the animated packets. */
  readonly traffic: 'packets' | 'matrix';
  /** The bounds of that table, or null if the side panel shows it. */
  readonly matrix: Rect | null;
  readonly width: number;
  readonly height: number;
  readonly strip: Rect;
  readonly servers: readonly (Rect & { readonly host: string })[];
  /** The hosts of all control-plane servers, including those that are not drawn separately. */
  readonly serverHosts: readonly string[];
  /** The area of the strip that shows cluster metadata. */
  readonly metadataArea: Rect;
  readonly cards: readonly PlacedCard[];
  readonly card: CardLayout;
  readonly rowCount: number;
  /** The gap between two cards in a row. */
  readonly gap: number;
  /** Clients are beside the brokers, or below them on a phone. */
  readonly left: ColumnLayout;
  readonly right: ColumnLayout;
  readonly admins: readonly (Rect & { readonly host: string })[];
  /** The y positions of the ZooKeeper lane, the controller lane and the lost session label. */
  readonly ensembleLaneY: number;
  readonly controlLaneY: number;
  readonly sessionTextY: number;
  /** The lanes below each row of cards, for consumers, producers and non-adjacent brokers. */
  readonly lanes: readonly RowLanes[];
  readonly legend: Rect | null;
}

export interface PlacedCard extends Rect {
  readonly host: string;
  readonly brokerId: number;
  readonly row: number;
  readonly column: number;
}

export interface RowLanes {
  readonly consumers: readonly number[];
  readonly producers: readonly number[];
  readonly brokers: readonly number[];
}

/** The height of the legend row. */
export const LEGEND = 28;
/** The width of the zoom buttons at the right end of the legend row. */
export const ZOOM_BUTTONS = 92;

/** Returns the maximum number of replicas per broker for each topic, in topic order. */
export function topicLoads(partitions: readonly StagePartition[]): readonly TopicLoad[] {
  const counts = new Map<string, Map<number, number>>();
  for (const { topic, replicas } of partitions) {
    const ofTopic = counts.get(topic) ?? new Map<number, number>();
    for (const id of replicas) ofTopic.set(id, (ofTopic.get(id) ?? 0) + 1);
    counts.set(topic, ofTopic);
  }
  return [...counts].map(([topic, ofTopic]) => ({ topic, count: Math.max(1, ...ofTopic.values()) }));
}
