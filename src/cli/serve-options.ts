import { InvalidArgumentError, Option, type Command } from 'commander';
import type { ClusterOptions, TopicOptions } from '../serve/run/api.ts';
import { parseCount, parseName, parsePort, parseSeed, RepeatableOption } from './arguments.ts';

export interface ServeArguments extends Pick<
  ClusterOptions,
  'brokers' | 'controllers' | 'racks' | 'mode' | 'timing' | 'port' | 'host' | 'advertisedHost' | 'record'
> {
  /** The memory budget in MiB. */
  readonly memory?: number;
  readonly open: boolean;
  /** The shell command to run against the cluster. */
  readonly run?: string;
  readonly chaos?: number;
  readonly chaosRestarts?: number;
  readonly check?: true;
  readonly config?: readonly string[];
  readonly topic?: readonly TopicOptions[];
  readonly pagePort?: number;
  readonly json?: true;
  readonly exitOnStdinClose?: true;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly saslUser?: readonly string[];
}

export function declareServe(program: Command, scenarioHelp: string): Command {
  return program
    .command('serve')
    .description('run a cluster that real Kafka clients connect to; its data lives in memory')
    .argument('[scenario]', `${scenarioHelp}; the default is an empty cluster that creates topics on first use`)
    .option('--brokers <n>', "the number of brokers (default: 3, or the scenario's)", parseCount)
    .option(
      '--controllers <n>',
      "the number of controllers or ZooKeeper servers: 1, 3 or 5 (default: 1, or the scenario's)",
      parseCount,
    )
    .option('--racks <list>', 'spread the servers over these zones, such as a,b,c', (list) =>
      list.split(',').map((rack) => rack.trim()),
    )
    .addOption(
      new RepeatableOption('--topic <topic>', 'create a topic, given as NAME[:PARTITIONS[:REPLICAS]]', parseTopic),
    )
    .addOption(new RepeatableOption('--config <name=value>', 'set a config on every broker'))
    .addOption(
      new Option('--mode <mode>', "the control plane (default: kraft, or the scenario's)").choices([
        'kraft',
        'zookeeper',
      ]),
    )
    .addOption(
      new Option('--timing <profile>', "with fast, a failover takes about 2 s; kafka has Kafka's timeouts")
        .choices(['fast', 'kafka', 'classroom'])
        .default('fast'),
    )
    .option(
      '--port <n>',
      "the first broker's port, from which the others count up; 0 picks free ports",
      parsePort,
      9092,
    )
    .option('--page-port <n>', 'the port of the page and the HTTP API (default: 9080, or a free one)', parsePort)
    .option('--host <address>', 'listen on this address instead of 127.0.0.1', parseName)
    .option('--advertised-host <name>', 'the host that brokers advertise, such as host.docker.internal', parseName)
    .option('--tls-cert <file>', 'accept only TLS, with this PEM certificate chain', parseName)
    .option('--tls-key <file>', "the certificate's unencrypted PEM private key", parseName)
    .addOption(new RepeatableOption('--sasl-user <name:password>', 'require SASL PLAIN or SCRAM, and add a user'))
    .option('--memory <MiB>', 'writes fail while the stored records take more than this (default: 1024)', parseCount)
    .option(
      '--run <command>',
      'run a shell command with KAFKA_BOOTSTRAP_SERVERS, HIGHWATER_URL and HIGHWATER_TOKEN set, and exit with its status',
      parseName,
    )
    .option(
      '--chaos <seed>',
      'during --run, apply random faults that the settings should tolerate, then report',
      parseSeed,
    )
    .option(
      '--chaos-restarts <n>',
      'with --chaos, kill and restart the command n times, and in any case at its first commit',
      parseCount,
    )
    .option('--check', 'with --chaos, exit with 1 after any finding, or if the run was inconclusive')
    .option('--record <file>', "save the run with the clients' requests, for 'highwater run' or the page", parseName)
    .option('--json', 'print the addresses and the token as one line of JSON, and open no browser')
    .option('--exit-on-stdin-close', 'stop when standard input closes, as when the test runner that holds it is killed')
    .option('--no-open', 'do not open a browser');
}

function parseTopic(text: string): TopicOptions {
  const [, name, partitions, replicas] = /^([^:]+)(?::(\d+))?(?::(\d+))?$/.exec(text) ?? [];
  if (name === undefined) throw new InvalidArgumentError('Expected a topic such as orders, orders:6 or orders:6:3.');
  return {
    name,
    ...(partitions === undefined ? {} : { partitions: Number(partitions) }),
    ...(replicas === undefined ? {} : { replicationFactor: Number(replicas) }),
  };
}
