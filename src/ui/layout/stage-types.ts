import type { CardLayout } from './broker-card.ts';
import type { Rect } from './geometry.ts';
import type { TopicLoad } from './replica-field.ts';
import type { ColumnClient, ColumnLayout } from './side-column.ts';

/** What the layout needs to know of a cluster: who is there, not how they are. So it changes only when somebody comes. */
export interface StageInput {
  readonly width: number;
  readonly height: number;
  readonly brokers: readonly { readonly host: string; readonly brokerId: number }[];
  readonly servers: readonly string[];
  readonly producers: readonly { readonly host: string; readonly height: number }[];
  readonly consumers: readonly ColumnClient[];
  readonly admins: readonly string[];
  readonly partitions: readonly StagePartition[];
  readonly focus: string | null;
  /** A stage too low for a legend leaves its line free, as the reader has asked for it. */
  readonly isLegendAsked?: boolean;
}

export interface StagePartition {
  readonly key: string;
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}

export interface StageLayout {
  readonly form: 'wide' | 'phone';
  /** How a card shows itself: a phone with few brokers has one tank a card. */
  readonly cardForm: 'wide' | 'phone';
  /** With many brokers no message is drawn on its way: who reads from whom is a table. */
  readonly traffic: 'packets' | 'matrix';
  /** Where that table stands; null where the panel beside the stage has it. */
  readonly matrix: Rect | null;
  readonly width: number;
  readonly height: number;
  readonly strip: Rect;
  readonly servers: readonly (Rect & { readonly host: string })[];
  /** The hosts of all control-plane servers, including those that are not drawn separately. */
  readonly serverHosts: readonly string[];
  /** Where the facts of the tree may stand inside the strip. */
  readonly truth: Rect;
  readonly cards: readonly PlacedCard[];
  readonly card: CardLayout;
  readonly rowCount: number;
  /** Free pixels between two cards of one row. */
  readonly gap: number;
  /** Clients stand beside the brokers, on a phone below them. */
  readonly left: ColumnLayout;
  readonly right: ColumnLayout;
  readonly admins: readonly (Rect & { readonly host: string })[];
  /** Heights of the lane between ZooKeeper's servers, of the controller's lane, and of the text beside a lost session. */
  readonly ensembleLaneY: number;
  readonly controlLaneY: number;
  readonly sessionTextY: number;
  /** Lanes below each row of cards: for consumers, for producers, and between brokers that are not neighbours. */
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

/** Height of the last line, which explains the marks. */
export const LEGEND = 28;
/** Room at the right end of the last line for the buttons that zoom. */
export const ZOOM_BUTTONS = 92;

/** The most replicas that one broker has of each topic, in the order of topics. */
export function topicLoads(partitions: readonly StagePartition[]): readonly TopicLoad[] {
  const counts = new Map<string, Map<number, number>>();
  for (const { topic, replicas } of partitions) {
    const ofTopic = counts.get(topic) ?? new Map<number, number>();
    for (const id of replicas) ofTopic.set(id, (ofTopic.get(id) ?? 0) + 1);
    counts.set(topic, ofTopic);
  }
  return [...counts].map(([topic, ofTopic]) => ({ topic, count: Math.max(1, ...ofTopic.values()) }));
}
