import { describe, expect, test } from 'vitest';
import { testShell } from './shell.test-support.ts';

const { run, host } = testShell();
const LIST = '--bootstrap-server localhost:9092 --list';

describe('lines as tutorials print them', () => {
  test.each([
    [`$ bin/kafka-topics.sh ${LIST}`],
    [`kubectl -n shop exec kafka-0 -- bin/kafka-topics.sh ${LIST}`],
    [`kubectl exec -it kafka-0 -c kafka -n shop -- kafka-topics.sh ${LIST}`],
    ['sh ./bin/kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --list'],
    [String.raw`.\bin\windows\kafka-topics.bat ${LIST}`],
    [String.raw`C:\kafka> bin\windows\kafka-topics.bat ${LIST}`],
    [`me@host:~/kafka$ $KAFKA_HOME/bin/kafka-topics.sh ${LIST} # all topics`],
    [`[root@kafka bin]# ./kafka-topics.sh ${LIST}`],
    [`> sudo docker exec -it -u root broker /opt/kafka/bin/kafka-topics.sh ${LIST}`],
    [`docker compose -f a.yml exec -T kafka kafka-topics ${LIST}`],
    [`docker-compose exec kafka bash -c "kafka-topics ${LIST} | sort"`],
    [`sudo -u kafka /opt/kafka/bin/kafka-topics.sh ${LIST}`],
    [`winpty docker exec -it kafka kafka-topics.sh ${LIST}`],
    [`kubectl -n kafka run tools -ti --image=strimzi/kafka --rm=true -- bin/kafka-topics.sh ${LIST}`],
    [`I have no name!@kafka-client:/$ kafka-topics.sh ${LIST}`],
    [`➜  kafka git:(trunk) ✗ bin/kafka-topics.sh ${LIST}`],
    [`➜  kafka-topics.sh ${LIST}`],
    ['kafka-topics.sh \\', '  --bootstrap-server localhost:9092 \\', '>  --list'],
    ["# a comment isn't continued \\", 'kafka-topics.sh --list'],
    ['kafka-topics.bat ^', '  --list'],
    ['kafka-topics.sh --list |', 'grep orders'],
  ])('lists the topics with %s', async (...lines) => {
    expect(await run(...lines)).toContain('orders');
  });

  test('runs a tool that kafka-run-class names by its class', async () => {
    const line = 'kafka-run-class.sh kafka.tools.GetOffsetShell --broker-list localhost:9092 --topic orders --time -2';
    expect(await run(line)).toEqual(['orders:0:0', 'orders:1:0', 'orders:2:0']);
  });

  test.each([
    ['zookeeper-shell.sh localhost:2181 <<< "ls /brokers/ids"'],
    ['zookeeper-shell.sh localhost:2181', '', 'ls /brokers/ids', 'quit'],
  ])('reads commands from standard input with %s', async (...lines) => {
    expect(await run(...lines, 'echo end')).toEqual(['Connecting to localhost:2181', '', '[1, 2, 3]', 'end']);
  });

  test('prints one line through head -1', async () => {
    expect(await run('kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders | head -1')).toEqual([
      expect.stringMatching(/^Topic: orders\t.*PartitionCount: 3/),
    ]);
  });
});

describe('text commands', () => {
  test.each([
    [String.raw`echo "{\"sku\": 7}" 'a  $b' c\ d e#f`, ['{"sku": 7} a  $b c d e#f']],
    ['seq 12 | grep 1 | wc -l', ['4']],
    [String.raw`seq 12 | grep -v '1\|2' | tail -n 2`, ['8', '9']],
    ['seq 12 | grep -E "^(2|12)$"', ['2', '12']],
    ['seq 9 11 | sort', ['10', '11', '9']],
    ['seq 9 11 | sort -rn | tail -n +2', ['10', '9']],
    [String.raw`echo -e 'a:2\nb:1' | sort -t: -k2n`, ['b:1', 'a:2']],
    ['seq 5 | grep -A1 3', ['3', '4']],
    ['wc <<< "a b"', ['      1       2       4']],
  ])('%s', async (line, printed) => {
    expect(await run(line)).toEqual(printed);
  });

  test('writes, appends to and reads files', async () => {
    expect(await run("cat > a.txt <<'EOF'", 'one', 'EOF', 'echo two >> ./a.txt', 'sort -r < a.txt')).toEqual([
      'two',
      'one',
    ]);
  });
});

describe('unsupported input', () => {
  test.each([
    ['kcat -G readers orders', 'kcat: -G is not supported'],
    ['kcat -C -t orders -X ssl.ca.location=a', '-X ssl.ca.location is not supported'],
    ['printf %20001s | kafka-console-producer --topic orders', 'at most 20000 characters'],
    ['kafka-topics --create --topic never | awk 1', 'awk: command not found'],
    ['kafka-topics --create --topic never &', '& is not supported'],
    ['kafka-topics --create --topic "$(date)"', 'date: command not found'],
    ['kafka-topics --create --topic never –partitions 3', "unexpected argument '–partitions'"],
    ['kafka-run-class.sh kafka.tools.JmxTool', 'kafka.tools.JmxTool is not supported'],
    ['echo "open', 'unexpected end of input'],
    ['seq 3 | grep -P 1', 'grep: -P is not supported'],
    ['docker compose top', 'docker top is not supported'],
    ['docker stop kafka9', 'no node matches kafka9'],
    ['docker stop $UNSET', 'docker stop needs a container'],
    ['docker run postgres', 'docker run postgres is not supported'],
    ['for ((i = 0; i < 2; i++))\ndo\nkafka-topics --create --topic never\ndone', 'a list of words or a range'],
    ['N=2; for i in {1..$N}; do kafka-topics --create --topic never; done', '{1..$N} is not supported'],
    ['for i in {1..10001}; do kafka-topics --create --topic never; done', 'at most 10000 values'],
    ['echo {1..101}{1..100}', 'at most 10000 values'],
    ['for i in {1..9000}; do for j in {1..9000}; do :; done; done', 'at most 20000 iterations'],
    ['for i in {1..9000}; do printf %999999s; done > /dev/null', 'may print at most'],
    ['for i in {1..9000}; do date; done', 'date: command not found'],
    ['kafka-topics --create --topic never; while true; do :; done', 'while: loops are not supported'],
    ['make() {\nkafka-topics --create --topic never\n}', 'make(): functions are not supported'],
    ['if true; then', 'if: conditionals are not supported'],
    ['awk 1 2>/dev/null && kafka-topics --create --topic never', 'awk: command not found'],
    ['kafka-topics --create --topic never --command-config absent', 'absent: No such file'],
    ['echo ${TOPIC:?is missing}', 'TOPIC: is missing'],
    ['echo a 3>b', '3>b is not supported'],
    ['echo "sh again" > again; sh again', 'at most 100 scripts'],
    ['A=$(printf %999999s); A=$A$A', 'at most 1000000 characters'],
    ['ls /etc', "cannot access '/etc'"],
    ['cat plan.json', 'plan.json: No such file or directory'],
    ['kill b9', 'there is no machine named b9'],
    ['cut-link b1 b9', 'there is no machine named b9'],
    ['delay-link 200 b1', 'expected a latency of up to 60s first'],
    ['sleep forever', 'sleep: expected a time'],
    ['kafka-console-consumer --topic orders --property colour=red', 'does not support the property colour'],
    ['kafka-console-producer --topic orders --line-reader x', 'does not support --line-reader'],
    ['kafka-producer-perf-test --topic orders --num-records 50000000 --record-size 100 --throughput -1', 'at most'],
  ])('rejects %s by name', async (line, message) => {
    expect(await run(...line.split('\n'))).toEqual([expect.stringContaining(message)]);
    expect(host.view().topics.map(({ topic }) => topic)).not.toContain('never');
  });
});

test('applies faults by machine name or broker id, and sleep lets time pass', async () => {
  const shell = testShell();
  const states = (): readonly string[] => shell.host.view().brokers.map(({ process }) => process);
  expect(await shell.run('kill b1', 'pause broker 2')).toEqual([]);
  expect(states()).toEqual(['killed', 'paused', 'running']);
  const beforeUs = shell.host.nowUs();
  await shell.run('resume 2', 'sleep 20');
  expect(shell.host.nowUs() - beforeUs).toBeGreaterThanOrEqual(20_000_000);
  await shell.run('start 1', 'sleep 20s', 'stop b3', 'sleep 0.5m');
  expect(states()).toEqual(['running', 'running', 'stopped']);
});

test('cuts, delays and heals the links to named machines, or all links of one machine', async () => {
  const shell = testShell();
  const links = (): readonly string[] =>
    shell.host.view().links.map(({ a, b, cut, slow }) => `${a} ${b} ${cut} ${slow}`);
  expect(await shell.run('cut-link b1 2', 'delay-link 5s b1 b3')).toEqual([]);
  expect(links()).toEqual(['b1 b2 both false', 'b1 b3 no true']);
  expect(await shell.run('cut-link b1')).toEqual([]);
  expect(links()).toContain('b1 b3 both true');
  expect(await shell.run('heal-link b1')).toEqual([]);
  expect(links()).toEqual([]);
});
