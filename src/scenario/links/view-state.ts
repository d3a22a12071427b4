import type { FlowGroup } from '../../projection/flow/flow-view.ts';

/** Links contain these names, so they must not change. */
export const MAIN_VIEWS = ['stage', 'flow'] as const;

export type MainView = (typeof MAIN_VIEWS)[number];

/** The levels that show the inside of one machine, or of the control plane. */
export const CLOSE_UPS = ['disk', 'producer', 'controllers'] as const;

export type CloseUp = (typeof CLOSE_UPS)[number];

/** The levels of the stage, from the widest to the narrowest. Links contain these names, so they must not change. */
export const LEVELS = ['cluster', 'partitions', 'replicas', ...CLOSE_UPS] as const;

export type Level = (typeof LEVELS)[number];

export function isCloseUp(level: Level): level is CloseUp {
  return CLOSE_UPS.some((one) => one === level);
}

/** The kinds of data on which Producer compares the codecs. Links contain these names, so they must not change. */
export const CODEC_SAMPLES = ['json', 'logs', 'random', 'own'] as const;

export type CodecSample = (typeof CODEC_SAMPLES)[number];

/** The topic filter of Cluster that includes the internal topics. No topic can have this name. */
export const EVERY_TOPIC = '*';

/** The Inspector's tabs, and `logs`, which is the other half of Events. Links contain these names, so they must not change. */
export const INSPECTOR_TABS = ['overview', 'configs', 'metrics', 'events', 'flow', 'logs'] as const;

export type InspectorTab = (typeof INSPECTOR_TABS)[number];

/** The side panels of earlier releases, each of which opens a part of the Inspector. Links and lessons contain these names. */
export const PANEL_TABS = [
  'lens',
  'clients',
  'metrics',
  'details',
  'events',
  'znodes',
  'controller',
  'configs',
  'flow',
  'states',
  'metadata',
  'code',
  'logs',
] as const;

export type PanelTab = (typeof PANEL_TABS)[number];

export type ShownClient =
  | { readonly kind: 'producer' | 'consumer'; readonly host: string }
  | { readonly kind: 'group'; readonly group: string };

/** The selected item on the stage. */
export type Selected =
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'link'; readonly a: string; readonly b: string }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'partition'; readonly key: string }
  | { readonly kind: 'topic'; readonly topic: string }
  | { readonly kind: 'group'; readonly group: string }
  /** The controllers, or ZooKeeper. */
  | { readonly kind: 'quorum' };

/** The display options of the message flow. */
export interface FlowUiState {
  /** The hosts whose columns are hidden. */
  readonly hidden: readonly string[];
  /** The hidden message groups. */
  readonly without: readonly FlowGroup[];
  readonly separatesServers: boolean;
  /** Includes messages about partitions other than the focused one. */
  readonly allPartitions: boolean;
  /** The zoom factor of the time axis. */
  readonly zoom: number;
  /** Times within the collapsed intervals that the user expanded. */
  readonly unfolded: readonly number[];
}

/** Returns the level that a UI state opens. Earlier releases wrote `quorum` for cards that no close-up drew. */
export function openedLevelOf({
  stage,
  quorum,
}: {
  readonly stage?: Level | undefined;
  readonly quorum?: boolean | undefined;
}): Level | undefined {
  return quorum === true && (stage === undefined || !isCloseUp(stage)) ? 'controllers' : stage;
}
