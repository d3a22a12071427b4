import type { ClusterSpec, Scenario } from '../../engine/world/scenario.ts';

const USUAL_REPLICATION_FACTOR = 3;

type TopicSpec = ClusterSpec['topics'][number];

/** A scenario whose assumed topics have several replicas instead of one. */
export interface ReplicatedScenario {
  readonly scenario: Scenario;
  readonly factor: number;
}

/** Returns the topics that an import added or gave their replication factor, because its input does not define them. */
export function assumedTopicsOf({ findings = [], cluster }: Scenario): readonly string[] {
  return cluster.topics
    .map(({ topic }) => topic)
    .filter((topic) => findings.some((finding) => finding.kind === 'assumed' && finding.topic === topic));
}

/**
 * Returns the scenario with replicated topics in place of assumed ones that have a single replica. Returns null if there
 * are none, or if the cluster would be broken anyway.
 */
export function withReplicatedTopics(scenario: Scenario): ReplicatedScenario | null {
  const { cluster, findings = [] } = scenario;
  const factor = Math.min(USUAL_REPLICATION_FACTOR, cluster.brokers.length);
  const assumed = assumedTopicsOf(scenario);
  const haveOneReplica = cluster.topics.every(
    ({ topic, replicationFactor }) => !assumed.includes(topic) || replicationFactor === 1,
  );
  const remaining = findings.filter(({ kind, topic = '' }) => kind !== 'broken' || !assumed.includes(topic));
  if (assumed.length === 0 || !haveOneReplica || factor === 1 || remaining.some(({ kind }) => kind === 'broken'))
    return null;
  const topics = cluster.topics.map((spec) =>
    assumed.includes(spec.topic) ? replicated(spec, factor, cluster) : spec,
  );
  return { scenario: { ...scenario, cluster: { ...cluster, topics }, findings: remaining }, factor };
}

/** The import assigns an assumed topic only if Kafka ignores the zones. Its new replicas then share zones, as they may. */
function replicated(spec: TopicSpec, factor: number, { brokers }: ClusterSpec): TopicSpec {
  if (spec.assignment === undefined) return { ...spec, replicationFactor: factor };
  const byZone = [...new Set(brokers.map(({ rack }) => rack))].flatMap((zone) =>
    brokers.filter(({ rack }) => rack === zone).map(({ brokerId }) => brokerId),
  );
  const assignment = Object.entries(spec.assignment).map(([partition, [leader = -1]]) => {
    const start = byZone.indexOf(leader);
    return [partition, [...byZone, ...byZone].slice(start, start + factor)] as const;
  });
  return { ...spec, replicationFactor: factor, assignment: Object.fromEntries(assignment) };
}
