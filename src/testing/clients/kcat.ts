import { run, type Client, type CommandLine, type Reading } from './client.ts';

/** Drives kcat, the command line of librdkafka. It has no admin commands. */
export function kcat(program: string, bootstrap: string): Client {
  const base: CommandLine = [program, '-b', bootstrap, '-X', 'client.id=kcat'];
  const consumer = ({ topic, count, group }: Reading): CommandLine => [
    ...base,
    '-q',
    '-c',
    String(count),
    '-X',
    'auto.offset.reset=earliest',
    ...(group === undefined ? ['-C', '-t', topic] : ['-G', group, topic]),
  ];
  return {
    name: 'kcat',
    hasConsumerProtocol: false,
    describeBrokers: () => run([...base, '-L']),
    producer: (topic, codec) => [
      ...base,
      '-P',
      '-t',
      topic,
      '-X',
      `compression.codec=${codec}`,
      '-X',
      'enable.idempotence=true',
    ],
    consumer,
    async copy(reading, target) {
      await run([...base, '-P', '-t', target, '-X', `transactional.id=${reading.group}`], await run(consumer(reading)));
    },
  };
}
