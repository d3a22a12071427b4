import { ADMIN_TOOLS, usageOf } from '../commands/run-tool.ts';
import { ToolOptions } from '../commands/tool-options.ts';
import type { ToolName } from '../commands/option-tables.ts';
import type { ExitStatus } from '../output.ts';
import { runAdminTool, runZooKeeperShell } from './admin-tools.ts';
import { consoleConsumer } from './console-consumer.ts';
import { consoleProducer } from './console-producer.ts';
import { dumpLog, logDirs } from './disk-tools.ts';
import { faultProgram, sleep } from './faults.ts';
import { cutLink, delayLink, healLink, zoneFault } from './link-faults.ts';
import { producerPerfTest } from './producer-perf-test.ts';
import { ShellError, type Process, type Program } from './process.ts';
import { cat, cut, grep, head, pager, sort, tail, tee, tr, uniq, wc, printAll } from './text-programs.ts';
import { BUILTINS } from './builtins.ts';
import { docker } from './containers.ts';
import { INSTALLATION_STEPS } from './installation.ts';
import { rm } from './rm.ts';
import { SERVER_SCRIPTS } from './services.ts';
import { systemctl } from './systemctl.ts';
import { xxd } from './xxd.ts';
import { consumerPerfTest } from './consumer-perf-test.ts';
import { kcat } from './kcat.ts';
import { df } from './df.ts';
import { ls } from './ls.ts';
import { nc } from './nc.ts';
import { echo, printf, seq } from './print-programs.ts';
import { RELEASE_VERSIONS } from '../../engine/kernel/release.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import { consoleShareConsumer } from './console-share-consumer.ts';

const FAULTS_HELP = `Faults (name a machine such as b1, c101 or zk1, an imported node, or a broker id):
  kill, stop, start            SIGKILL, graceful shutdown (SIGTERM), restart
  pause, resume                SIGSTOP, SIGCONT
  cut-link A [B ...]           cut the network links from A to B, or all links of A
  delay-link 200ms A [B ...]   set their latency
  heal-link A [B ...]          undo both
  zone power-off NAME          act on a whole zone (also start, isolate, reconnect)`;

const helpText = (
  faults: string,
): string => `Kafka's tools (add --help for the options; --bootstrap-server is optional):
  kafka-topics                 create, list, describe, alter and delete topics
  kafka-console-producer       send each line as a record, until Ctrl-C
  kafka-console-consumer       print records, until Ctrl-C
  kafka-consumer-groups        list, describe and delete groups, and reset their offsets
  kafka-console-share-consumer print records as a member of a share group (KRaft)
  kafka-share-groups           list, describe and delete share groups, and reset their offsets (KRaft)
  kafka-configs                describe and alter configs and client quotas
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
  kafka-consumer-perf-test     read records and measure the throughput
  kafka-broker-api-versions    list the live brokers and their API versions
  kafka-transactions           list and describe transactions and producers
  zookeeper-shell              get, ls or stat a znode (ZooKeeper mode)
  kcat                         produce (-P), consume (-C) and list metadata (-L)
${faults}
  sleep 10                     let simulated time pass (also 500ms, 2m)
Containers (docker or docker compose; an imported name, or else the number that ends a name, selects the node):
  exec, run                    run a command, or open a shell until exit
  logs NAME                    print the log of a node or client (also -f, --tail 20, --since 5m)
  ps -a                        list the nodes and clients, with their exit codes
  stop, start, kill, restart, pause, unpause, up, down, cp
Hosts (only the simulated nodes, selected as above; a domain is ignored):
  ssh kafka01.example.org      run a command, or open a shell until exit
  systemctl stop kafka         act on that node (also start, restart, kill, status, is-active; zookeeper)
Disks and links (for one machine, start the line with docker exec b1 or ssh b1):
  df -h                        print the free space of the nodes' disks
  nc -zv -w 5 b2 9092          test whether a port accepts a connection
Text and files:
  echo, printf, seq, cat, more, less, grep, cut, tr, sort, uniq, head, tail, wc, tee, cd, mkdir, pwd
  xxd -l 64 FILE               print bytes in hexadecimal, such as those of a segment
  rm                           remove the shell's own files, but none of a node
  ls                           also lists a log directory, such as /tmp/kafka-logs or b2:orders-0
  >, >>, 2>, 2>&1, < and <<EOF write and read small files, which exist only in this shell.
Shell:
  |, ;, && and || join commands. NAME=value, export, unset, $NAME, $(command) and $((1 + 2)) work as in sh.
  for n in {1..5}; do ...; done repeats commands, and time prints the simulated time that a command takes.
  Other loops, conditionals, functions, & and other programs are not supported.
Lines may be pasted with a prompt, bin/, .bat, sh, sudo, kubectl exec or kubectl run.`;

type Tool = (options: ToolOptions, process: Process) => Promise<ExitStatus>;

/** Returns the table entry of a Kafka tool, which prints its usage or runs with parsed options. */
function kafkaTool(name: ToolName, tool: Tool): readonly [string, Program] {
  const program: Program = (process) => {
    if (
      (process.args.length === 0 && name !== 'kafka-broker-api-versions') ||
      process.args.some((word) => /^--?h(elp)?$/.test(word))
    )
      return printAll(process, usageOf(name));
    if (process.args.includes('--version'))
      return printAll(process, [RELEASE_VERSIONS[releaseOfMode(process.host.view().run.mode)]]);
    const options = new ToolOptions(name, process.args);
    const stray = options.positionals.find((word) => /^\p{Pd}/u.test(word));
    if (stray !== undefined)
      throw new ShellError(`${name}: unexpected argument '${stray}'. Options start with two hyphens; see --help.`);
    for (const word of options.positionals) process.note(`${name}: '${word}' belongs to no option and is ignored.`);
    return tool(options, process);
  };
  return [name, program];
}

/** Returns a program that is rejected on call, because no real cluster has it. */
function simulatorOnly(program: Program): Program {
  return (process) => {
    if (process.host.isOnCall !== true) return program(process);
    throw new ShellError(`${process.name}: not available on call. Use Kafka's tools, docker or the actions.`);
  };
}

const FILTERS = { cat, cut, grep, head, less: pager, more: pager, sort, tail, tee, tr, uniq, wc, xxd };

/** Returns whether a program only transforms its input, and therefore ends when that does. */
export function isFilter(name: string): boolean {
  return Object.hasOwn(FILTERS, name);
}

const PROGRAMS: ReadonlyMap<string, Program> = new Map([
  ...ADMIN_TOOLS.map((name) => kafkaTool(name, (options, process) => runAdminTool(name, options, process))),
  kafkaTool('kafka-console-producer', consoleProducer),
  kafkaTool('kafka-console-consumer', consoleConsumer),
  kafkaTool('kafka-console-share-consumer', consoleShareConsumer),
  kafkaTool('kafka-producer-perf-test', producerPerfTest),
  kafkaTool('kafka-consumer-perf-test', consumerPerfTest),
  kafkaTool('kafka-log-dirs', logDirs),
  kafkaTool('kafka-dump-log', dumpLog),
  ['zookeeper-shell', runZooKeeperShell],
  ['kcat', kcat],
  ['kafkacat', kcat],
  ['kill', faultProgram('killProcess')],
  ['stop', faultProgram('stopProcess')],
  ['start', faultProgram('start')],
  ['pause', simulatorOnly(faultProgram('pauseProcess'))],
  ['resume', simulatorOnly(faultProgram('resumeProcess'))],
  ['cut-link', simulatorOnly(cutLink)],
  ['delay-link', simulatorOnly(delayLink)],
  ['heal-link', simulatorOnly(healLink)],
  ['zone', simulatorOnly(zoneFault)],
  [
    'help',
    (process) => printAll(process, helpText(process.host.isOnCall === true ? 'Time:' : FAULTS_HELP).split('\n')),
  ],
  ...Object.entries<Program>({
    sleep,
    echo,
    printf,
    seq,
    ls,
    df,
    nc,
    docker,
    systemctl,
    rm,
    ...FILTERS,
    ...BUILTINS,
    ...SERVER_SCRIPTS,
    ...INSTALLATION_STEPS,
  }),
]);

export const PROGRAM_NAMES: readonly string[] = [...PROGRAMS.keys(), 'ssh'];

/** Returns the program with this name. Throws `ShellError` if there is none. */
export function findProgram(name: string): Program {
  const program = PROGRAMS.get(name);
  if (program !== undefined) return program;
  throw new ShellError(`${name}: command not found. Type help to list the commands.`);
}
