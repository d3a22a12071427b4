import { beforeAll, describe, expect, test } from 'vitest';
import { testShell } from './shell.test-support.ts';

// The expected output is that of kcat 1.7.1.
describe.each(['kraft', 'zookeeper'] as const)('kcat in %s mode', (mode) => {
  const { run } = testShell('empty-cluster', { mode });
  beforeAll(async () => {
    const printed = await run(
      'kafka-topics.sh --create --topic n --replica-assignment 1:2,2:3,3:1',
      String.raw`printf 'a:one\nb:two\n\nc:\n' | kcat -b localhost:9092 -t n -P -K: -H h=1 -H g=x`,
      String.raw`printf 'd:;z' | kcat -b localhost:9092 -t n -P -K: -D';' -Z -p 0 -X acks=1 -z gzip`,
      'sleep 5',
    );
    expect(printed).toEqual(['Created topic n.']);
  });

  test.each<readonly [string, ...string[]]>([
    [
      String.raw`-C -t n -e -q -f '%t %p %o [%k] %K [%s] %S [%h] %%\n' | sort`,
      'n 0 0 [a] 1 [one] 3 [h=1,g=x] %',
      'n 0 1 [c] 1 [] 0 [h=1,g=x] %',
      'n 0 2 [d] 1 [] -1 [] %',
      'n 0 3 [] -1 [z] 1 [] %',
      'n 2 0 [b] 1 [two] 3 [h=1,g=x] %',
    ],
    ['-C -t n -p 0 -o -2 -e -K: -Z', 'd:NULL', 'NULL:z', '% Reached end of topic n [0] at offset 4: exiting'],
    [String.raw`-C -t n -p 0 -c 2 -K'\t' -D';'`, 'a\tone;c\t;'],
    ['-C -t n -p 0 -o 3 -e -q', 'z'],
    ['-C -t n -p 0 -o 100 -e', '% Reached end of topic n [0] at offset 4: exiting'],
    ['-C -t n -o end -e -q'],
    ['-C -t n -o s@9000000000000 -e -q'],
    ['-C -t n -p 0 -o e@1000', '% Reached stop timestamp for topic n [0] at offset 0: exiting'],
    [
      '-t n -p 2',
      '% Auto-selecting Consumer mode (use -P or -C to override)',
      'two',
      '% Reached end of topic n [2] at offset 1',
    ],
    [
      '-C -t n -p 2 -c 1 -J | cut -d, -f1-4,6-',
      '{"topic":"n","partition":2,"offset":0,"tstype":"create","broker":3,"headers":["h","1","g","x"],"key":"b","payload":"two"}',
    ],
    ['-C -t n -p 9', '% ERROR: Topic n (with partitions 0..2): partition 9 does not exist'],
    ['-C -t absent', '% ERROR: Topic absent error: Broker: Unknown topic or partition'],
    ['-C -t n -f %z', '% ERROR: Unsupported formatter: %z'],
    ['-P -t n -p 9 <<< a', '% Delivery failed for message: Local: Unknown partition'],
    [
      '-L | cut -d"(" -f1',
      'Metadata for all topics ',
      ' 3 brokers:',
      '  broker 1 at b1:9092 ',
      '  broker 2 at b2:9092',
      '  broker 3 at b3:9092',
      ' 1 topics:',
      '  topic "n" with 3 partitions:',
      '    partition 0, leader 1, replicas: 1,2, isrs: 1,2',
      '    partition 1, leader 2, replicas: 2,3, isrs: 2,3',
      '    partition 2, leader 3, replicas: 3,1, isrs: 3,1',
    ],
    ['-L -t absent | tail -1', '  topic "absent" with 0 partitions: Broker: Unknown topic or partition'],
    [
      '-L -t n -J | grep -o \'{"partition":2.*\'',
      '{"partition":2,"leader":3,"replicas":[{"id":3},{"id":1}],"isrs":[{"id":3},{"id":1}]}]}]}',
    ],
  ])('prints what the real one prints for %s', async (args, ...lines) => {
    expect(await run(`kcat -b localhost:9092 ${args}`)).toEqual(lines);
  });

  test("creates a topic from typed lines and from a file, also in kcat's image", async () => {
    expect(
      await run(
        'docker run -it --network lab edenhill/kcat:1.7.1 -b kafka:9092 -P -t fresh -K:',
        'k:typed',
        'kafkacat -C -t fresh -e -q',
        'seq 2 > f; kcat -P -t fresh -l f; kcat -P -t fresh f',
        String.raw`kcat -C -t fresh -o 1 -e -q -f '%S\n'`,
      ),
    ).toEqual(['typed', '1', '1', '4']);
  });

  test('reports a record that too few replicas can take', async () => {
    expect(
      await run(
        'kafka-topics.sh --create --topic strict --replica-assignment 1:2 --config min.insync.replicas=2 > /dev/null',
        'sleep 5; docker stop kafka2; sleep 10',
        'echo a | kcat -P -t strict -X retries=0; echo $?',
      ),
    ).toEqual(['% Delivery failed for message: Broker: Not enough in-sync replicas', '1']);
  });
});
