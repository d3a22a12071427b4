import { RecordedCluster, recordedBrokers } from '../timelines/recorded-cluster.ts';
import { recordedCommands } from './recorded-commands.ts';
import { RecordedTerminal } from './recorded-terminal.ts';
import { EMPTY_VIEW } from '../../projection/view.ts';
import { BadInput, runCheck, type Checker } from '../checker.ts';

const SITE = { bootstrapServer: '127.0.0.1:9091', brokerIds: [1, 2, 3], time: '<time>', view: EMPTY_VIEW };
/** Runs recorded topic and config commands on our cluster and compares the output with that of Kafka's tools. */
export const toolsChecker: Checker = {
  knows: (path) => /(^|\/)cli\/(topics|configs|broker-configs)\.txt$/.test(path),
  check(file, report) {
    const commands = recordedCommands(new TextDecoder().decode(file.bytes));
    if (commands.length === 0) throw new BadInput('no line begins with "$ "');
    const cluster = new RecordedCluster({ zookeeperServers: 3, brokers: recordedBrokers(SITE.brokerIds) }, 1);
    cluster.settle();
    const terminal = new RecordedTerminal(cluster, SITE, commands);
    for (const command of commands) {
      runCheck(report, `line ${command.line} (${command.typed[0]})`, () => {
        const lines = terminal.run(command);
        return lines === null ? 'this tool is not supported' : differenceOf(command.printed, lines);
      });
    }
  },
};

function differenceOf(expected: readonly string[], found: readonly string[]): string | null {
  const length = Math.max(expected.length, found.length);
  for (let i = 0; i < length; i++)
    if (expected[i] !== found[i])
      return `printed line ${i + 1}: expected ${JSON.stringify(expected[i] ?? null)}, got ${JSON.stringify(found[i] ?? null)}`;
  return null;
}
