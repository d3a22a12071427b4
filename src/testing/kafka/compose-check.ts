import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { realQuorumOf } from '../../kafka-tools/export/real-cluster.ts';
import {
  configsCommand,
  consumerCommand,
  producerCommand,
  topicCommand,
} from '../../kafka-tools/export/tool-commands.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { runProgram } from './java-process.ts';
import type { Checks } from './report.ts';
import type { Release } from '../../engine/kernel/release.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import {
  kafkaNodes,
  propertyLines,
  nodeProperties,
  serverConfigs,
  formatArguments,
} from '../../kafka-tools/export/server-properties.ts';
import { threeBrokers } from '../../scenario/format/building-blocks.ts';
import { writeProperties } from './server-properties.ts';

const BOOTSTRAP = 'b1:9092,b2:9092';

/**
 * Checks that Kafka's tools parse every command in the docker-compose files of the built-in scenarios, and reject a
 * command with an invalid option.
 */
export function checkComposeCommands(classPath: string, release: Release, checks: Checks): void {
  const altered = (['default', 1] as const).map((broker) =>
    configsCommand({ broker, configs: { 'log.cleanup.policy': 'compact,delete' } }, BOOTSTRAP),
  );
  const calls = [
    ...builtInScenarios.flatMap(({ cluster }) => callsOf(cluster, release)),
    ...altered.map(({ tool, words: args }) => [tool, ...args]),
  ];
  const program = [
    '-Dorg.slf4j.simpleLogger.defaultLogLevel=off',
    '-cp',
    classPath,
    fileURLToPath(new URL('ToolOptions.java', import.meta.url)),
  ];
  const lines = [...calls, ['kafka-topics.sh', '--create', '--replicas', '1']].map((call) => JSON.stringify(call));
  const { out, err } = runProgram('java', program, { timeoutMs: 180_000, input: `${lines.join('\n')}\n` });
  const verdicts = out.trimEnd().split('\n');
  const refused = calls.flatMap((call, i) =>
    verdicts[i] === 'ok' ? [] : [`${call.join(' ')}: ${verdicts[i] ?? err}`],
  );
  checks.check(
    `Kafka's tools take the ${calls.length} commands that rebuild the shipped scenarios`,
    refused.length === 0 ? null : refused.slice(0, 5).join('\n'),
  );
  checks.check('and refuse an option that they do not know', verdicts[calls.length] === 'ok' ? 'it was taken' : null);
}

/** Returns a cluster's commands and server properties. Kafka 3.9 is not given those of a KRaft scenario. */
function callsOf(cluster: ClusterSpec, release: Release): string[][] {
  if (release === '3.9' && cluster.mode === 'kraft') return [];
  const servers = {
    ...cluster,
    zookeeperServers: 2,
    ...(release === '4.4' ? { quorum: realQuorumOf({ seed: 1, cluster: { ...cluster, mode: 'kraft' } }) } : {}),
    brokers: cluster.brokers.map(({ brokerId, rack = null }) => ({ brokerId, rack })),
  };
  const tools = [
    ...cluster.topics.map(({ topic, configs = {}, assignment = { 0: [1] } }) =>
      topicCommand({ topic, configs, assignment: Object.values(assignment) }, BOOTSTRAP),
    ),
    ...cluster.producers.map(({ config }) => producerCommand(config, BOOTSTRAP, release)),
    ...cluster.consumers.map(({ config }) => consumerCommand(config, BOOTSTRAP, release)),
  ];
  return [
    ...tools.map(({ tool, words: args }) => [tool, ...args]),
    ...kafkaNodes(servers).map((node) => [
      'server.properties',
      ...propertyLines({ ...nodeProperties(servers, node), ...serverConfigs(servers, node) }),
    ]),
  ];
}

/** Checks that Kafka 4.4 formats every kind of node with the properties and arguments in a KRaft compose file. */
export function checkComposeFormatting(classPath: string, folder: string, checks: Checks): void {
  for (const dynamicQuorum of [false, true]) {
    const controllers = [{ nodeId: 1 }, { nodeId: 101 }, ...(dynamicQuorum ? [{ nodeId: 102, observer: true }] : [])];
    const cluster = threeBrokers({
      mode: 'kraft',
      controllers,
      dynamicQuorum,
      topics: [],
      producers: [],
      consumers: [],
    });
    const quorum = realQuorumOf({ seed: 1, cluster });
    const servers = {
      zookeeperServers: 0,
      quorum,
      brokerConfigs: {},
      brokers: [1, 2].map((brokerId) => ({ brokerId, rack: null })),
    };
    for (const node of kafkaNodes(servers)) {
      const dir = mkdtempSync(join(folder, 'format-'));
      const config = writeProperties(
        join(dir, 'server.properties'),
        propertyLines({ ...nodeProperties(servers, node), 'log.dirs': join(dir, 'data') }),
      );
      const args = ['-cp', classPath, 'kafka.tools.StorageTool', ...formatArguments(quorum, node, config)];
      const { status, out, err } = runProgram('java', args, { timeoutMs: 180_000 });
      checks.check(
        `kafka-storage formats ${node.host} of a ${dynamicQuorum ? 'dynamic' : 'static'} quorum`,
        status === 0 ? null : (out + err).slice(-500),
      );
    }
  }
}
