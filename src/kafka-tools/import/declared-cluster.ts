import type { ConfigTexts } from '../../engine/configs/config-def.ts';
import type { ClusterMode, ClusterSpec } from '../../engine/world/scenario.ts';
import type { ImportNote } from './import-notes.ts';

/**
 * What the input states about nodes, configs and clients. Each reader adds to it. Its configs are unchecked and may
 * hold secrets, so they reach a scenario only through `importedConfigs`.
 */
export interface DeclaredCluster {
  mode?: ClusterMode;
  /** Whether this is Highwater's own export, to which no topics or clients are added. */
  isExport?: boolean;
  /** Whether the input has a file that sets up servers or topics. Such a file cannot show the groups. */
  hasConfigFiles?: boolean;
  readonly nodes: DeclaredNode[];
  voters?: readonly number[];
  isDynamicQuorum?: boolean;
  readonly zookeepers: { readonly rack?: string; readonly names?: readonly string[] }[];
  /** The dynamic configs of all brokers, which override their static ones. */
  readonly clusterConfigs: Record<string, string>;
  /** The settings that name no node or client, and so apply to all of their kind. */
  readonly settings: Readonly<Record<SettingOwner, Record<string, string>>>;
  readonly topics: DeclaredTopic[];
  readonly producers: ClusterSpec['producers'][number][];
  readonly consumers: ClusterSpec['consumers'][number][];
  readonly notes: ImportNote[];
}

export type SettingOwner = 'broker' | 'producer' | 'consumer';

export interface DeclaredNode {
  /** Null if the id is generated or computed when the node starts. */
  readonly id: number | null;
  /** Whether it comes from a list of all brokers, such as a Compose file. */
  readonly isListed: boolean;
  /** Its properties, which include its roles and rack. */
  readonly configs: ConfigTexts;
  readonly dynamicConfigs?: ConfigTexts;
  /** The name of its service or pod, followed by its other names. */
  readonly names?: readonly string[];
}

export interface DeclaredTopic {
  readonly topic: string;
  readonly configs: ConfigTexts;
  readonly partitionCount?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly assignment?: readonly (readonly number[])[] | undefined;
}

export function emptyDeclaration(): DeclaredCluster {
  const settings = { broker: {}, producer: {}, consumer: {} };
  return {
    nodes: [],
    zookeepers: [],
    clusterConfigs: {},
    settings,
    topics: [],
    producers: [],
    consumers: [],
    notes: [],
  };
}

export function declaresAnything({ nodes, voters = [], topics, clusterConfigs, settings }: DeclaredCluster): boolean {
  return [nodes, voters, topics, clusterConfigs, ...Object.values(settings)].some(
    (part) => Object.keys(part).length > 0,
  );
}

export function nodeIdOf(configs: ConfigTexts): number | null {
  const id = [configs['node.id'], configs['broker.id']].find((text = '') => /^\d{1,10}$/.test(text.trim()));
  return id === undefined ? null : Number(id);
}

/** Splits a comma-separated config value. */
export function itemsOf(text = ''): string[] {
  return text
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/** Returns a `rack` field, or nothing if the text names no rack. */
export function rackField(text = ''): { readonly rack?: string } {
  return text === '' ? {} : { rack: text.slice(-60) };
}
