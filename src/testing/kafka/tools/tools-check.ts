import type { Release } from '../../../engine/kernel/release.ts';
import { TOOL_CLASSES } from '../../../kafka-tools/commands/tool-classes.ts';
import { testShell } from '../../../kafka-tools/shell/shell.test-support.ts';
import { brokerConfigs } from '../differential/cluster-setup.ts';
import { difference, type Checks } from '../report.ts';
import { FILES, stepsOf, type ToolResult } from './tool-script.ts';

type Rewrite = readonly [RegExp, string];

/** What differs between any two runs: ids, times, measurements and the width of an address. */
const VARYING: readonly Rewrite[] = [
  [/(TopicId: |Cluster ID: |ClusterId: +)\S{22}/g, '$1ID'],
  [/\b1\d{12}\b/g, 'TIME'],
  [/(crc: | Epoch: |HighWatermark: +|A{22}\t)\d+ */g, '$1N'],
  [/\d+(\.\d\d|\.\d{6})?(?= (records\/sec|MB\/sec|ms (avg|max|\d)))/g, 'N'],
  [
    /^(?:[\d-]{10} [\d:]{12}, ){2}([\d.]+), \d+\.\d{4}, (\d+), \d+\.\d{4}, \d+, \d+(?:, \d+\.\d{4}){2}$/gm,
    '$1 MB, $2 records',
  ],
  [/(\(1\)|HOST|\bb1|\b9092) +/g, '$1 '],
];

/** The deliberate differences, which `src/kafka-tools/commands/README.md` explains. */
const KNOWN: readonly Rewrite[] = [
  [/^\t(at|\.\.\.) .*\n|^joptsimple\..*\n/gm, ''],
  [/^Option +Description[^]*/m, ''],
  [/^.*( deprecated\b|\(KIP-848\) is production-ready).*\n/gm, ''],
  [/WATCHER::\n\nWatchedEvent .*\n/, ''],
  [/(NEW-OFFSET {5})(?=\w)/, '$1\n'],
  [/"version":4(,"data":[^}]*),"topicId":"[^"]*"/g, '"version":3$1'],
  [/(leaderEpoch"?[:=])(-1|0|Optional(\.empty|\[0\]))/g, '$1N'],
  [/missing\.In/, 'missing. In'],
];

/** Matches a log message. The real tools run without their logger, whose format depends on the installation. */
const LOG_MESSAGE = /^\[\d{4}-[^]*?\(org\.apache\.[\w.]+\)(\n(org\.apache|java)\..*)?/gm;

/** Runs the script in our terminal, and compares each command's output, errors and status with Kafka's. */
export async function checkTools(release: Release, real: readonly ToolResult[], checks: Checks): Promise<void> {
  const covered = new Set([...stepsOf('3.9'), ...stepsOf('4.4')].map(({ line }) => line.split(' ')[0]));
  checks.check('the script runs every tool', Object.keys(TOOL_CLASSES).find((tool) => !covered.has(tool)) ?? null);
  const { run, host } = testShell('empty-cluster', {
    ...(release === '4.4' ? { mode: 'kraft', controllers: [{ nodeId: 1 }] } : {}),
    zookeeperServers: 1,
    timing: 'kafka',
    brokers: [{ brokerId: 1 }],
    brokerConfigs: { ...brokerConfigs(release), 'log.dirs': '/lab/data' },
  });
  // Kafka's warm-up has registered this transactional id.
  const configs = { 'transactional.id': 'z000-warm', 'transaction.timeout.ms': '1000' };
  await host.issue({
    type: 'addProducer',
    name: 'warm-up',
    config: { configs, topic: 'notes', recordsPerSecond: 0, keyCount: 0, valueBytes: 0 },
  });
  await run('sleep 10', ...Object.entries(FILES).map(([name, text]) => `echo '${text}' > /lab/${name}`));
  for (const [i, { line, input }] of stepsOf(release).entries()) {
    const status = await run(
      'DIR=/lab BROKER=b1:9092 ZOOKEEPER=zk1:2181 AT="--bootstrap-server $BROKER"',
      `${line.replace(/\$(?=Offsets)/, '\\$')} > out 2> err <<END`,
      ...input,
      'END',
      'echo $?',
    );
    const ours = {
      status: Number(status.at(-1)),
      out: (await run('cat out')).join('\n'),
      err: (await run('cat err')).join('\n').replaceAll(LOG_MESSAGE, ''),
    };
    const theirs = real[i];
    checks.check(
      line,
      theirs === undefined ? 'Kafka did not run it' : difference(textOf(expected(theirs, ours)), textOf(ours)),
    );
  }
}

/** Returns Kafka's result without the APIs that we lack, and with status 1 after an error, as our terminal promises. */
function expected({ status, out, err }: ToolResult, ours: ToolResult): ToolResult {
  const served = out.replaceAll(/^\t\w+(\(\d+\): ).*\n/gm, (line, key: string) => (ours.out.includes(key) ? line : ''));
  return {
    status: out.startsWith('\nError: ') || /^0 records sent/m.test(out) ? 1 : status,
    out: served.replace(',\n)', '\n)'),
    err,
  };
}

function textOf({ status, out, err }: ToolResult): string {
  const [output, errors] = [out, err].map((text) =>
    [...VARYING, ...KNOWN].reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), text),
  );
  // The offsets formatter also counts a group's other records, of which Kafka 4.4 writes one more.
  const shown = out.startsWith('{"key":{"type"') ? errors?.replace(/\d+(?= messages)/, 'N') : errors;
  return `${output?.trimEnd()}\nstandard error: ${shown?.trim()}\nstatus: ${status}`;
}
