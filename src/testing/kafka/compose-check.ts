import { fileURLToPath } from 'node:url';
import { brokerProperties } from '../../kafka-tools/export/compose-file.ts';
import type { RealCluster } from '../../kafka-tools/export/real-cluster.ts';
import {
  configsCommand,
  consumerCommand,
  producerCommand,
  topicCommand,
} from '../../kafka-tools/export/tool-commands.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { runProgram } from './java-process.ts';
import type { Checks } from './report.ts';

const BOOTSTRAP = 'b1:9092,b2:9092';

/**
 * Checks that Kafka's tools parse every command in the docker-compose files of the built-in scenarios, and reject a
 * command with an invalid option.
 */
export function checkComposeCommands(classPath: string, checks: Checks): void {
  const altered = (['default', 1] as const).map((broker) =>
    configsCommand({ broker, configs: { 'log.cleanup.policy': 'compact,delete' } }, BOOTSTRAP),
  );
  const calls = [
    ...builtInScenarios.flatMap(({ cluster }) => callsOf(cluster)),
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

function callsOf(cluster: (typeof builtInScenarios)[number]['cluster']): string[][] {
  const servers = ['zk1', 'zk2'];
  const brokers: RealCluster['brokers'] = cluster.brokers.map(({ brokerId, rack = null }) => ({ brokerId, rack }));
  const tools = [
    ...cluster.topics.map(({ topic, configs = {}, assignment = { 0: [1] } }) =>
      topicCommand({ topic, configs, assignment: Object.values(assignment) }, BOOTSTRAP),
    ),
    ...cluster.producers.map(({ config }) => producerCommand(config, BOOTSTRAP)),
    ...cluster.consumers.map(({ config }) => consumerCommand(config, BOOTSTRAP)),
  ];
  return [
    ...tools.map(({ tool, words: args }) => [tool, ...args]),
    ...brokers.map((broker) => {
      const properties = brokerProperties({
        ...broker,
        servers,
        brokerCount: brokers.length,
        configs: cluster.brokerConfigs,
        hasTopics: true,
      });
      return ['server.properties', ...Object.entries(properties).map(([name, value]) => `${name}=${value}`)];
    }),
  ];
}
