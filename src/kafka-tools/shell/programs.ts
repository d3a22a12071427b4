import { ADMIN_TOOLS, usageOf } from '../commands/run-tool.ts';
import { ToolOptions, type ToolName } from '../commands/tool-options.ts';
import type { ExitStatus } from '../output.ts';
import { runAdminTool, runZooKeeperShell } from './admin-tools.ts';
import { consoleConsumer } from './console-consumer.ts';
import { consoleProducer } from './console-producer.ts';
import { dumpLog, logDirs } from './disk-tools.ts';
import { faultProgram, sleep } from './faults.ts';
import { cutLink, delayLink, healLink, zoneFault } from './link-faults.ts';
import { producerPerfTest } from './producer-perf-test.ts';
import { ShellError, type Process, type Program } from './process.ts';
import { cat, echo, grep, head, seq, sort, tail, wc } from './text-programs.ts';

const HELP = `Kafka's tools (add --help for the options; --bootstrap-server is optional):
  kafka-topics                 create, list, describe, alter and delete topics
  kafka-console-producer       send each line as a record, until Ctrl-C
  kafka-console-consumer       print records, until Ctrl-C
  kafka-consumer-groups        list, describe and delete groups, and reset their offsets
  kafka-configs                describe and alter the configs of topics and brokers
  kafka-get-offsets            print the offsets of partitions
  kafka-leader-election        elect preferred or unclean leaders
  kafka-reassign-partitions    move replicas between brokers
  kafka-delete-records         delete the records before an offset
  kafka-groups                 list all groups with their types
  kafka-cluster                print the cluster id, list the nodes, unregister a broker
  kafka-metadata-quorum        describe the controller quorum, add and remove voters (KRaft)
  kafka-features               describe and change feature levels (KRaft)
  kafka-log-dirs               print the size of each replica
  kafka-dump-log               decode a log file, such as b1:orders-0/00000000000000000000.log
  kafka-producer-perf-test     send generated records and measure their latency
  zookeeper-shell              get, ls or stat a znode (ZooKeeper mode)
Faults (name a machine such as b1, c101 or zk1, or a broker id):
  kill, stop, start            SIGKILL, graceful shutdown (SIGTERM), restart
  pause, resume                SIGSTOP, SIGCONT
  cut-link A [B ...]           cut the network links from A to B, or all links of A
  delay-link 200ms A [B ...]   set their latency
  heal-link A [B ...]          undo both
  zone power-off NAME          act on a whole zone (also start, isolate, reconnect)
  sleep 10                     let simulated time pass (also 500ms, 2m)
Text:
  echo [-e], seq, cat, grep [-ivcwoEF] [-A n], head [-n n], tail [-n n], wc [-lwc], sort [-nru] [-k n] [-t c]
  | connects commands. >, >>, < and <<EOF write and read small files, which exist only in this shell.
Lines may be pasted with a prompt, bin/, .bat, sh, docker exec, docker compose exec or kubectl exec.`;

type Tool = (options: ToolOptions, process: Process) => Promise<ExitStatus>;

/** Returns the table entry of a Kafka tool, which prints its usage or runs with parsed options. */
function kafkaTool(name: ToolName, tool: Tool): readonly [string, Program] {
  const program: Program = (process) => {
    if (process.args.length === 0 || process.args.includes('--help')) return printLines(process, usageOf(name));
    const options = new ToolOptions(name, process.args);
    const [stray] = options.positionals;
    if (stray !== undefined)
      throw new ShellError(`${name}: unexpected argument '${stray}'. Options start with two hyphens; see --help.`);
    return tool(options, process);
  };
  return [name, program];
}

function printLines(process: Process, lines: readonly string[]): ExitStatus {
  for (const line of lines) process.out(line);
  return 0;
}

const PROGRAMS: ReadonlyMap<string, Program> = new Map([
  ...ADMIN_TOOLS.map((name) => kafkaTool(name, (options, process) => runAdminTool(name, options, process))),
  kafkaTool('kafka-console-producer', consoleProducer),
  kafkaTool('kafka-console-consumer', consoleConsumer),
  kafkaTool('kafka-producer-perf-test', producerPerfTest),
  kafkaTool('kafka-log-dirs', logDirs),
  kafkaTool('kafka-dump-log', dumpLog),
  ['zookeeper-shell', runZooKeeperShell],
  ['kill', faultProgram('killProcess')],
  ['stop', faultProgram('stopProcess')],
  ['start', faultProgram('start')],
  ['pause', faultProgram('pauseProcess')],
  ['resume', faultProgram('resumeProcess')],
  ['cut-link', cutLink],
  ['delay-link', delayLink],
  ['heal-link', healLink],
  ['zone', zoneFault],
  ['help', (process) => printLines(process, HELP.split('\n'))],
  ...Object.entries<Program>({ sleep, echo, seq, cat, grep, head, tail, wc, sort }),
]);

export const PROGRAM_NAMES: readonly string[] = [...PROGRAMS.keys()];

/** Returns the program with this name. Throws `ShellError` if there is none. */
export function findProgram(name: string): Program {
  const program = PROGRAMS.get(name);
  if (program !== undefined) return program;
  const hint = /^(kafka|zookeeper)-server-|^kafka-storage$/.test(name)
    ? 'The cluster is already running; use kill, stop and start on its machines.'
    : 'Type help to list the commands.';
  throw new ShellError(`${name}: command not found. ${hint}`);
}
