import type { GoldenFile } from '../checker.ts';
import { recordedBrokers } from '../timelines/recorded-cluster.ts';
import type { ClusterMode, ClusterSpec } from '../../engine/world/scenario.ts';

/** Matches tools, options and output that only a KRaft cluster has. */
const KRAFT_ONLY =
  /^\$ \S*kafka-(metadata-quorum|features|storage|groups|share-groups|streams-groups)\b|--bootstrap-controller|\tElr: (?!N\/A)|\bELR\b|\bunfenced\b|\bTARGET-(ASSIGNMENT-)?EPOCH\b/m;
const ZOOKEEPER_ONLY = /\tElr: N\/A|^\$ \S*zookeeper-shell/m;
/** The files beside `cli/` that only the recordings of Kafka 4 have. */
const KRAFT_FILES = ['api-versions.json', 'config-defaults.json'];

/** Returns the mode that a transcript reveals, or else the other files of its recording. The default is ZooKeeper. */
function modeOf(file: GoldenFile): ClusterMode {
  const texts = [file.bytes, ...file.beside().flatMap((path) => file.other(path) ?? [])].map((bytes) =>
    new TextDecoder().decode(bytes),
  );
  for (const text of texts) {
    if (ZOOKEEPER_ONLY.test(text)) return 'zookeeper';
    if (KRAFT_ONLY.test(text)) return 'kraft';
  }
  const root = file.path.replace(/cli\/[^/]*$/, '');
  return KRAFT_FILES.some((name) => file.paths.includes(root + name)) ? 'kraft' : 'zookeeper';
}

/** Returns the cluster of a transcript: brokers 1 to 3 and any others that it shows, and the controllers that it lists. */
export function clusterOfTranscript(file: GoldenFile): Partial<ClusterSpec> {
  const text = new TextDecoder().decode(file.bytes);
  const idsAt = (pattern: RegExp, within = text): readonly number[] =>
    [...within.matchAll(pattern)].flatMap(([ids]) => ids.split(',').map(Number));
  const sorted = (ids: readonly number[]): readonly number[] => [...new Set(ids)].sort((a, b) => a - b);
  const brokers = recordedBrokers(sorted([1, 2, 3, ...idsAt(/(?<=\tReplicas: )\d[\d,]*|^\d+(?= .*fenced +broker)/gm)]));
  if (modeOf(file) === 'zookeeper') return { zookeeperServers: 3, brokers };
  const voters = /^CurrentVoters:.*/m.exec(text)?.[0] ?? '';
  const ids = sorted([...idsAt(/(?<="id": )\d+/g, voters), ...idsAt(/^\d+(?= .* controller *$)/gm)]);
  return {
    mode: 'kraft',
    brokers,
    zookeeperServers: 3,
    ...(ids.length === 0 ? {} : { controllers: ids.map((nodeId) => ({ nodeId })) }),
    dynamicQuorum: voters.includes('directoryId') || /^Feature: kraft\.version .*FinalizedVersionLevel: 1/m.test(text),
  };
}
