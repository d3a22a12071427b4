import { hashString } from '../../engine/kernel/hash.ts';
import { below, drawAt } from '../../engine/kernel/random.ts';
import { javaHashCode } from '../../engine/protocol/murmur2.ts';
import {
  hasSomeRacks,
  placementProblem,
  placeReplicas,
  type BrokerPlace,
} from '../../engine/protocol/replica-placement.ts';
import { hashOrderBy } from '../../engine/protocol/znode-texts.ts';
import { jsonProblem } from '../../scenario/format/json-problem.ts';
import { integer, list, object, optional, text, parseWith } from '../../scenario/format/schema.ts';
import { existingOf, expectInline, knownFieldsOf, planAsJson, type ReassignmentPlan } from './reassignment-plan.ts';
import { UsageError, type ToolOptions } from './tool-options.ts';
import { duplicatesOf, ToolError, type ToolRun, type ToolSite } from './tool.ts';

const SOME_RACKS =
  'Not all brokers have rack information. Add --disable-rack-aware in command line to make replica assignment without rack information.';

const topicsParser = object({
  version: optional(integer({ least: 0, most: 1_000_000_000 })),
  topics: optional(list(object({ topic: text({ least: 1, most: 249 }) }), 5000)),
});

/**
 * Implements `kafka-reassign-partitions --generate`. Proposes a new placement on the listed brokers, ignoring the
 * current one, and moves nothing.
 */
export function* generatePlan(options: ToolOptions, site: ToolSite): ToolRun {
  const source = options.one('topics-to-move-json-file') ?? '';
  expectInline(source);
  const brokerIds = brokersIn(options.one('broker-list') ?? '');
  const topics = topicsIn(source);
  const current = yield* existingOf(topics);
  const brokers = site.brokerIds
    .filter((id) => brokerIds.includes(id))
    .map((id): BrokerPlace => {
      const rack = site.view.brokers.find(({ brokerId }) => brokerId === id)?.rack ?? null;
      return rack === null || options.has('disable-rack-aware') ? { id } : { id, rack };
    });
  if (hasSomeRacks(brokers)) throw new ToolError('AdminOperationException', SOME_RACKS);
  // If partitions have different replication factors, Kafka uses that of the first one in Java's HashMap order.
  const met = hashOrderBy(current, ({ topic, partition }) => (31 * (31 + partition) + javaHashCode(topic)) | 0);
  const proposed = topics.flatMap((topic) =>
    placedAnew(
      met.filter((row) => row.topic === topic),
      { topic, brokers, chance: hashString(`${site.time} ${topic}`) },
    ),
  );
  return [
    'Current partition replica assignment',
    planAsJson(current),
    '',
    'Proposed partition reassignment configuration',
    planAsJson(proposed),
  ];
}

function brokersIn(listed: string): readonly number[] {
  const ids = listed
    .replace(/,+$/, '')
    .split(',')
    .map((word) => {
      if (!/^[+-]?\d{1,9}$/.test(word)) throw new ToolError('NumberFormatException', `For input string: "${word}"`);
      return Number(word);
    });
  const twice = hashOrderBy(duplicatesOf(ids), (id) => id);
  if (twice.length > 0)
    throw new ToolError('AdminCommandFailedException', `Broker list contains duplicate entries: [${twice.join(', ')}]`);
  return ids;
}

function topicsIn(source: string): readonly string[] {
  if (jsonProblem(source) !== null)
    throw new ToolError('AdminOperationException', 'The input string is not a valid JSON');
  const parsed = parseWith(topicsParser, knownFieldsOf(source, 'topics', ['topic']));
  if (!parsed.ok) throw new UsageError(`Failed to parse the topics JSON: ${parsed.path} ${parsed.reason}`);
  const { version = 1, topics = [] } = parsed.value;
  if (version !== 1) throw new ToolError('AdminOperationException', `Not supported version field value ${version}`);
  const names = topics.map(({ topic }) => topic);
  const twice = hashOrderBy(duplicatesOf(names), javaHashCode);
  if (twice.length > 0)
    throw new ToolError(
      'AdminCommandFailedException',
      `List of topics to reassign contains duplicate entries: [${twice.join(', ')}]`,
    );
  return names;
}

/**
 * Proposes a placement for one topic. Kafka's tool picks the first broker and the shift at random. Here the seed is
 * derived from the time, so running the command again also gives a different plan.
 */
function placedAnew(
  present: ReassignmentPlan,
  {
    topic,
    brokers,
    chance,
  }: { readonly topic: string; readonly brokers: readonly BrokerPlace[]; readonly chance: number },
): ReassignmentPlan {
  const wanted = { brokers, partitionCount: present.length, replicationFactor: present[0]?.replicas.length ?? 0 };
  const problem = placementProblem(wanted);
  if (problem !== null) throw new ToolError('InvalidReplicationFactorException', problem.message ?? '');
  const draw = (n: number): number => below(drawAt(chance, n), brokers.length);
  const placed = placeReplicas({ ...wanted, startIndex: draw(0), startShift: draw(1), startPartitionId: 0 });
  return [...placed].map(([partition, replicas]) => ({ topic, partition, replicas }));
}
