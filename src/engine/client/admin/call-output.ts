import type { MetadataResponse } from '../../protocol/generated/metadata-response.ts';
import type { AdminCommand } from './admin-calls.ts';
import { type CommandOutput, type OngoingReassignment, changeOutput, reportOutput } from '../command-result.ts';
import type { ResponseFrame } from '../../protocol/wire.ts';
import { alteredText, configsOutput, entityWords } from './config-calls.ts';
import { assert } from '../../kernel/assert.ts';
import { compareStrings } from '../../kernel/order.ts';
import { reassignmentsIn } from './describe.ts';
import { fetchOutput } from './fetch-call.ts';

/** Returns the output of a command that succeeds with one response, in the words of Kafka's tool. */
export function successOutput(command: AdminCommand, { api, body }: ResponseFrame): CommandOutput {
  const key = 'partition' in command ? `${command.topic}-${command.partition}` : '';
  switch (command.type) {
    case 'createTopic':
      return changeOutput('topicCreated', command.topic, `Created topic ${command.topic}.`);
    case 'createPartitions':
      return changeOutput(
        'partitionsAdded',
        command.topic,
        `Topic ${command.topic} has ${command.totalCount} partitions.`,
      );
    case 'electLeaders':
      return changeOutput(
        'leaderElected',
        key,
        `Successfully completed leader election (${command.electionType}) for partitions ${key}`,
      );
    case 'alterConfig':
      return command.validateOnly === true
        ? reportOutput(alteredText(command))
        : changeOutput('configsAltered', entityWords(command).join(' '), alteredText(command));
    case 'describeConfigs':
      assert(api === 'DescribeConfigs', 'described configs');
      return configsOutput(command, body, command.all === true);
    case 'listTopics': {
      assert(api === 'Metadata', 'metadata');
      const topics = body.topics.map(({ name }) => name ?? '').sort(compareStrings);
      return { text: topics.join('\n'), result: { kind: 'topics', topics } };
    }
    case 'describeMetadata':
      assert(api === 'Metadata', 'metadata');
      return metadataOutput(body);
    case 'listOffsets': {
      assert(api === 'ListOffsets', 'listed offsets');
      const offset = body.topics[0]?.partitions[0]?.offset ?? -1;
      return { text: `${command.topic}:${command.partition}:${offset}`, result: { kind: 'offset', offset } };
    }
    case 'fetchRecords':
      assert(api === 'Fetch', 'fetched records');
      return fetchOutput(key, body);
    case 'deleteRecords': {
      assert(api === 'DeleteRecords', 'deleted records');
      const lowWatermark = body.topics[0]?.partitions[0]?.lowWatermark ?? -1;
      return changeOutput('recordsDeleted', key, `partition: ${key}\tlow_watermark: ${lowWatermark}`);
    }
    case 'deleteGroup':
      return changeOutput(
        'groupDeleted',
        command.group,
        `Deletion of requested consumer groups ('${command.group}') was successful.`,
      );
    case 'deleteTopic':
      return changeOutput('topicDeleted', command.topic, `Topic ${command.topic} is marked for deletion.`);
    case 'alterPartitionReassignments':
      return command.replicas === null
        ? changeOutput('reassignmentCancelled', key, `Successfully cancelled partition reassignments for ${key}`)
        : changeOutput('reassignmentStarted', key, `Successfully started partition reassignment for ${key}`);
    default:
      assert(api === 'ListPartitionReassignments', `an output for ${command.type}`);
      return reassignmentsOutput(reassignmentsIn(body));
  }
}

function metadataOutput({ brokers: nodes, controllerId, topics }: MetadataResponse): CommandOutput {
  const brokers = nodes.slice().sort((a, b) => a.nodeId - b.nodeId);
  const partitions = topics
    .flatMap((topic) =>
      topic.partitions.map((one) => ({
        topic: topic.name ?? '',
        partition: one.partitionIndex,
        leader: one.leaderId,
        replicas: one.replicaNodes,
        isr: one.isrNodes,
      })),
    )
    .sort((a, b) => compareStrings(a.topic, b.topic) || a.partition - b.partition);
  return {
    text: `Brokers: ${brokers.map(({ nodeId }) => nodeId).join(',')}\tPartitions: ${partitions.length}`,
    result: { kind: 'metadata', brokers, controllerId, partitions },
  };
}

/** Formats reassignments like `kafka-reassign-partitions --list`. */
function reassignmentsOutput(reassignments: readonly OngoingReassignment[]): CommandOutput {
  const listed = (label: string, ids: readonly number[]): string =>
    ids.length === 0 ? '' : ` ${label}: ${ids.join(',')}.`;
  const lines = reassignments.map(
    ({ topic, partition, replicas, adding, removing }) =>
      `${topic}-${partition}:${listed('replicas', replicas)}${listed('adding', adding)}${listed('removing', removing)}`,
  );
  const text =
    lines.length === 0
      ? 'No partition reassignments found.'
      : ['Current partition reassignments:', ...lines].join('\n');
  return { text, result: { kind: 'reassignments', reassignments } };
}
