import { RecordedCluster } from '../timelines/recorded-cluster.ts';
import { recordedCommands, toolOf, type RecordedCommand } from './recorded-commands.ts';
import { RecordedTerminal } from './recorded-terminal.ts';
import { BadInput, runCheck, type Checker } from '../checker.ts';
import { NOT_OFFERED } from '../timelines/tool-output.ts';
import { clusterOfTranscript } from './transcript-cluster.ts';
import { ADMIN_TOOLS } from '../../kafka-tools/commands/run-tool.ts';
import { TOOL_NAMES, isUnsupportedOption } from '../../kafka-tools/commands/option-tables.ts';
import { checkShareStateDump } from './share-state-dump.ts';

const OTHER_GROUP_TOOLS = ['kafka-streams-groups'];

/** Runs the commands of a recorded terminal session on our cluster and compares the output with that of Kafka's tools. */
export const toolsChecker: Checker = {
  knows: (path) => /(^|\/)cli\/[^/]+\.txt$/.test(path),
  check(file, report) {
    const text = new TextDecoder().decode(file.bytes);
    if (/^Dumping .*__share_group_state-/.test(text)) return checkShareStateDump(file, report);
    if (text.startsWith('Dumping ')) return report.skip('file', 'the log that it dumps was not recorded');
    const commands = recordedCommands(text);
    if (commands.length === 0) throw new BadInput('no line begins with "$ "');
    const cluster = new RecordedCluster(clusterOfTranscript(file), 1);
    cluster.settle();
    const terminal = new RecordedTerminal(cluster, commands);
    for (const command of commands) {
      const place = `line ${command.line} (${command.typed[0]})`;
      const reason = skipReason(command, commands);
      if (reason === null) runCheck(report, place, () => terminal.compare(command));
      else report.skip(place, reason);
    }
    for (const { invariant, detail } of cluster.violations)
      report.fail('invariants', `${invariant}: ${JSON.stringify(detail)}`);
  },
};

/** Returns why a command needs something that Highwater does not offer, or null if it can be compared. */
function skipReason(command: RecordedCommand, commands: readonly RecordedCommand[]): string | null {
  const [line = ''] = command.typed;
  const tool = ADMIN_TOOLS.find((name) => name === toolOf(command));
  if (tool === undefined)
    return TOOL_NAMES.some((name) => name === toolOf(command))
      ? 'the output of this tool depends on records that were not recorded'
      : NOT_OFFERED;
  const unsupported = line.match(/(?<= --)[\w.-]+/g)?.find((name) => isUnsupportedOption(tool, name));
  if (unsupported !== undefined) return `--${unsupported} is not offered`;
  if (/--entity-type (users|clients|ips|broker-loggers|client-metrics)\b/.test(line))
    return 'the configs of this entity type are not offered';
  const groupOf = ({ typed: [text = ''] }: RecordedCommand): string | undefined => /--group (\S+)/.exec(text)?.[1];
  const namesOtherGroup = commands.some(
    (other) =>
      OTHER_GROUP_TOOLS.includes(toolOf(other)) &&
      groupOf(other) !== undefined &&
      groupOf(other) === groupOf(command) &&
      other.printed.some((text) => text.startsWith('GROUP ')),
  );
  const listsOtherGroup = tool === 'kafka-groups' && command.printed.some((text) => /^\S+ +Streams /.test(text));
  return namesOtherGroup || listsOtherGroup ? 'Streams groups are not offered' : null;
}
