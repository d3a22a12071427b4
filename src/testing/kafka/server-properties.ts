import { writeFileSync } from 'node:fs';

/** The internal topic settings of a cluster with one broker. */
export const SINGLE_BROKER = ['offsets.topic.replication.factor=1', 'offsets.topic.num.partitions=1'];

/** Returns the properties that name a static quorum of one controller on the loopback interface. */
export function quorumProperties(controllerId: number, port: number): readonly string[] {
  return [
    `controller.quorum.voters=${controllerId}@127.0.0.1:${port}`,
    'controller.listener.names=CONTROLLER',
    'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
  ];
}

export function propertyLines(configs: Readonly<Record<string, string>> = {}): readonly string[] {
  return Object.entries(configs).map(([name, value]) => `${name}=${value}`);
}

/** Writes a properties file and returns its path. */
export function writeProperties(path: string, lines: readonly string[]): string {
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}
