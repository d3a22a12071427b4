import { logTimestamp } from '../../projection/logs/log-view.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { Command } from '../../engine/world/command.ts';
import { startTool, type AdminTool } from '../commands/run-tool.ts';
import { UsageError, type ToolOptions } from '../commands/tool-options.ts';
import type { ToolContext, ToolResponse, ToolStep } from '../commands/tool.ts';
import { greetingOf, zookeeperShell } from '../commands/zookeeper-shell.ts';
import type { ExitStatus } from '../output.ts';
import { followTrace, type ShellHost } from './host.ts';
import { advance, issue, type Process, ShellError } from './process.ts';
import { releaseOfMode } from '../../engine/world/scenario-features.ts';
import { readFile } from './files.ts';
import { parseProperties } from '../commands/properties.ts';
import { findContainer } from './machine-names.ts';

export const PORT = 9092;
/** The time in which a change reaches every broker, even in slow motion. */
const PROPAGATION_US = 3_000_000;
/** Deleting a topic takes several round trips, and its name cannot be used again until then. */
const DELETION_US = 8_000_000;
/** The default of `replica.high.watermark.checkpoint.interval.ms`. */
const CHECKPOINT_INTERVAL_US = 5_000_000;
/** An admin client that is running reports its own timeout long before this. */
const NO_RESPONSE_US = 180_000_000;
/** Matches the lines that Kafka's tools print to standard error: log messages, stack traces and some remarks. */
const STANDARD_ERROR =
  /^(\[\d{4}-| \(org\.apache|(java|org\.apache)\.\S+Exception|Caused by: |\tSuppressed: |WARN: |(Warning: )?Consumer group '|Share group '.*' has no active|Error (occurred|while executing config)|Skip getting|\d+ out of \d+ operation|Node does not exist|KeeperErrorCode)/;
const NO_ZOOKEEPER =
  'zookeeper-shell: this cluster runs in KRaft mode and has no ZooKeeper. Try kafka-metadata-quorum describe --status, or read the metadata log with kafka-dump-log --cluster-metadata-decoder --files __cluster_metadata-0/*.log';

/** Runs a tool that uses the admin client. Its requests are ordinary commands, so they are recorded and can be undone. */
export async function runAdminTool(name: AdminTool, options: ToolOptions, process: Process): Promise<ExitStatus> {
  // The file of add-controller is the controller's own.
  if (options.subcommand !== 'add-controller') checkAdminConfigs(options, process);
  options.resolveFiles((path) => readFile(process, path));
  await waitForPropagation(process);
  const output = await runRequests(process, startTool(name, options, contextOf(process.host)));
  const lines = output.flatMap((text) => text.split('\n'));
  const hasFailed = lines.some((line) =>
    /^(Error\b|(java|org\.apache)\.\S+Exception|\d+ out of \d+ operation)/.test(line),
  );
  // kafka-reassign-partitions prints even its stack traces to standard output.
  const isError = (line = ''): boolean => name !== 'kafka-reassign-partitions' && STANDARD_ERROR.test(line);
  for (const [i, line] of lines.entries())
    process[isError(line === '' ? (lines[i + 1] ?? lines[i - 1]) : line) ? 'err' : 'out'](line);
  return hasFailed ? 1 : 0;
}

/** Reads the file of `--command-config`. All tools share one admin client, so a note names the timeouts that it ignores. */
export function checkAdminConfigs(options: ToolOptions, process: Process): void {
  for (const path of [...options.all('command-config'), ...options.all('admin.config')])
    for (const name of Object.keys(parseProperties(readFile(process, path))))
      if (/\.ms$|^retries$/.test(name)) process.note(`${path}: ${name} has no effect on the simulated admin client.`);
}

/**
 * Waits until the previous tool's change has had time to reach every broker. With Kafka, that happens while the next
 * tool's JVM starts.
 */
export async function waitForPropagation(process: Process): Promise<void> {
  const { host, lastChange } = process;
  // The change lies in the future after a rewind or in another run.
  while (host.nowUs() >= lastChange.atUs && host.nowUs() < lastChange.appliedUs) await advance(process);
}

/** Waits until the followers have learned the high watermark of the last change or write, and have checkpointed it. */
export async function waitForCheckpoint(process: Process): Promise<void> {
  const { host, lastChange, lastWrite } = process;
  const passed = [lastChange.atUs, lastWrite.atUs].filter((atUs) => atUs <= host.nowUs());
  const untilUs = Math.max(...passed) + PROPAGATION_US + CHECKPOINT_INTERVAL_US;
  while (host.nowUs() < untilUs) await advance(process);
}

export function recordChange({ host, lastChange }: Process, { type }: Command): void {
  if (/^(list|describe)/.test(type)) return;
  lastChange.atUs = host.nowUs();
  lastChange.appliedUs = host.nowUs() + (type === 'deleteTopic' ? DELETION_US : PROPAGATION_US);
}

/** Sends the requests that a tool yields, and returns its result. */
export async function runRequests<Found>(process: Process, run: ToolStep<Found>): Promise<Found> {
  let step = run.next();
  while (step.done !== true) {
    const { value } = step;
    const commands = value.type === 'batch' ? value.commands : [value];
    const responses = await requestAtOnce(process, commands);
    for (const [i, command] of commands.entries()) if (responses[i]?.ok === true) recordChange(process, command);
    if (value.type === 'batch') value.responses.push(...responses);
    step = run.next(required(responses[0], 'a response'));
  }
  return step.value;
}

/** Issues a command to the admin client and waits for its response. */
export async function request(process: Process, command: Command): Promise<ToolResponse> {
  return required((await requestAtOnce(process, [command]))[0], 'a response');
}

async function requestAtOnce(process: Process, commands: readonly Command[]): Promise<readonly ToolResponse[]> {
  const newEvents = followTrace(process.host);
  const ids: number[] = [];
  for (const command of commands) ids.push(await issue(process, command));
  const byId = new Map<number, ToolResponse>();
  const deadlineUs = process.host.nowUs() + NO_RESPONSE_US;
  while (process.host.nowUs() < deadlineUs) {
    await advance(process);
    for (const { event } of await newEvents()) {
      if (event.type === 'CommandDone') byId.set(event.commandId, { ok: true, text: event.text, result: event.result });
      if (event.type === 'CommandRefused')
        byId.set(event.commandId, { ok: false, error: event.error, message: event.message });
    }
    const responses = ids.flatMap((id) => byId.get(id) ?? []);
    if (responses.length === ids.length) return responses;
  }
  throw new ShellError(`${process.name}: the admin client was not running when the command was sent. Run it again.`);
}

/** Formats a time of the run, by default the present, as Kafka's loggers do. */
export function logTime(host: ShellHost, atUs = host.nowUs()): string {
  return logTimestamp(host.view().run.epochMs + Math.floor(atUs / 1000));
}

function contextOf(host: ShellHost): ToolContext {
  const { brokers, run, quorum } = host.view();
  return {
    release: releaseOfMode(run.mode),
    controllers:
      run.mode === 'kraft' ? quorum.servers.map((server) => ({ nodeId: server.serverId, host: server.host })) : [],
    bootstrapServer: `${brokers[0]?.host ?? 'localhost'}:${PORT}`,
    time: logTime(host),
  };
}

/**
 * Runs zookeeper-shell on the named server. The usual names from tutorials lead to the first one. Without a command, it
 * reads commands from standard input until `quit`.
 */
export async function runZooKeeperShell(process: Process): Promise<ExitStatus> {
  const { run, quorum } = process.host.view();
  if (run.mode === 'kraft') throw new ShellError(NO_ZOOKEEPER);
  const { servers } = quorum;
  const name = process.args[0]?.split(':')[0] ?? '';
  if (name === '' || name === '--help')
    throw new UsageError('USAGE: zookeeper-shell zookeeper_host:port[/path] [args...]');
  const isLocal = name === 'localhost' || name === '127.0.0.1';
  const named = findContainer(process.host.view(), isLocal ? (process.state.container ?? '') : name);
  const server =
    servers.find(({ host }) => host === named) ?? (isLocal || name === 'zookeeper' ? servers[0] : undefined);
  if (server === undefined) throw new UsageError(`java.net.UnknownHostException: ${name}`);
  const [address = '', ...command] = process.args;
  const outputOf = async (words: readonly string[]): Promise<readonly string[]> =>
    zookeeperShell([address, ...words], await process.host.readZnodes(server.host));
  if (command.length > 0) {
    const lines = await outputOf(command);
    for (const line of lines) process[STANDARD_ERROR.test(line) ? 'err' : 'out'](line);
    return lines.some((line) => STANDARD_ERROR.test(line)) ? 1 : 0;
  }
  const greeting = greetingOf(address);
  for (const line of greeting) process.out(line);
  for (let typed = await process.read(); typed !== null && typed.trim() !== 'quit'; typed = await process.read()) {
    const words = typed.match(/\S+/g);
    if (words !== null) for (const line of (await outputOf(words)).slice(greeting.length)) process.out(line);
  }
  return 0;
}
