import { run, type Client, type CommandLine, type Reading } from './client.ts';

/** Drives franz-go through the program in `franz-go/`. */
export function franzGo(program: string, bootstrap: string): Client & { storedCodec(topic: string): Promise<string> } {
  const base: CommandLine = [program, '-brokers', bootstrap];
  const reader = ({ topic, count, group = '', consumerProtocol = false }: Reading): CommandLine => [
    ...base,
    '-topic',
    topic,
    '-count',
    String(count),
    '-group',
    group,
    `-consumer-protocol=${consumerProtocol}`,
  ];
  return {
    name: 'franz-go',
    hasConsumerProtocol: true,
    describeBrokers: () => run([...base, 'metadata']),
    async administer(topic) {
      await run([...base, '-topic', topic, 'admin']);
    },
    producer: (topic, codec) => [...base, '-topic', topic, '-codec', codec, 'produce'],
    consumer: (reading) => [...reader(reading), 'consume'],
    async copy(reading, target) {
      await run([...reader(reading), '-target', target, 'copy']);
    },
    storedCodec: async (topic) => (await run([...base, '-topic', topic, 'codec'])).trim(),
  };
}
