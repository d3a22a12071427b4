import type { Command } from '../../engine/world/command.ts';
import type { ZnodesView } from '../../projection/znodes/znodes-state.ts';
import type { Playground } from '../playground.ts';
import { EPOCH_MS } from '../../scenario/format/building-blocks.ts';
import { findCommandResult } from '../store/selectors.ts';
import type { PlaygroundState, PlaygroundStore } from '../store/playground-store.ts';
import { runTool } from '../../kafka-tools/commands/run-tool.ts';
import { parseCommandLine } from '../../kafka-tools/commands/tool-options.ts';
import type { ToolResponse, ToolContext } from '../../kafka-tools/commands/tool.ts';
import { zookeeperShell } from '../../kafka-tools/commands/zookeeper-shell.ts';

type Terminal = Pick<Playground, 'store' | 'session' | 'watchZnodes'>;

/** Returns whether the tool first reads a line of input, which `runLine` takes as `typed`. */
export function readsStdin(line: string): boolean {
  const { tool, words, input } = parseCommandLine(line);
  return tool === 'kafka-console-producer' && input === null && words.some((word) => word.startsWith('--topic'));
}

/**
 * Runs a command line against the page's cluster and returns the tool's output. It issues the same commands as the
 * menus, so they are recorded and can be undone. It waits for the cluster and is interrupted if the run ends.
 */
export async function runLine(
  terminal: Terminal,
  line: string,
  typed: string | null = null,
): Promise<readonly string[]> {
  const { tool, words } = parseCommandLine(line);
  try {
    if (tool === 'zookeeper-shell') return await runZookeeperShell(terminal, words);
    const run = runTool(line, siteOf(terminal.store), typed);
    if (run === null) return [`${tool}: command not found`];
    let step = run.next();
    while (step.done !== true) step = run.next(await issue(terminal, step.value));
    return step.value;
  } catch (error) {
    if (error instanceof Interrupted) return ['^C'];
    throw error;
  }
}

class Interrupted extends Error {}

const PORT = 9092;

/** Returns the tool's context. Its view is a getter, because a response may take a minute. */
function siteOf(store: PlaygroundStore): ToolContext {
  const { view } = store.getState();
  const brokerIds = view.metadata.liveBrokers;
  const time = new Date(EPOCH_MS + Math.floor(view.nowUs / 1000))
    .toISOString()
    .replace('T', ' ')
    .replace('.', ',')
    .slice(0, -1);
  return {
    bootstrapServer: `${view.brokers[0]?.host ?? 'localhost'}:${PORT}`,
    brokerIds,
    time,
    get view() {
      return store.getState().view;
    },
  };
}

/**
 * Issues a command and waits for Kafka's response. A produce command completes as soon as the producer has the record.
 */
async function issue({ session, store }: Terminal, command: Command): Promise<ToolResponse> {
  const outcome = await session.send(command);
  if (!outcome.ok) return { ok: false, error: 'IllegalArgumentException', message: outcome.reason };
  if (command.type === 'produce') return { ok: true, text: '' };
  return waitForState(store, ({ view }) => {
    const event = findCommandResult(view.events, outcome.commandId)?.event;
    if (event?.type === 'CommandDone') return { ok: true, text: event.text };
    return event?.type === 'CommandRefused' ? { ok: false, error: event.error, message: event.message } : null;
  });
}

/** Resolves with the first non-null result of `find` on the store's state. */
function waitForState<Found>(store: PlaygroundStore, find: (state: PlaygroundState) => Found | null): Promise<Found> {
  return new Promise((resolve, reject) => {
    const check = (state: PlaygroundState): boolean => {
      const found = find(state);
      if (found !== null) resolve(found);
      else if (state.view.run.scenario === '') reject(new Interrupted());
      else return false;
      return true;
    };
    if (check(store.getState())) return;
    const unsubscribe = store.subscribe((state) => (check(state) ? unsubscribe() : undefined));
  });
}

/**
 * Runs zookeeper-shell. It temporarily subscribes to the server's tree, then restores the Znodes panel's subscription.
 */
async function runZookeeperShell(terminal: Terminal, words: readonly string[]): Promise<readonly string[]> {
  const { store } = terminal;
  const { servers } = store.getState().view.quorum;
  const name = words[0]?.split(':')[0] ?? '';
  const host =
    name === 'localhost' || name === '127.0.0.1'
      ? servers[0]?.host
      : servers.find((server) => server.host === name)?.host;
  if (host === undefined)
    return name === ''
      ? ['USAGE: zookeeper-shell zookeeper_host:port[/path] [args...]']
      : [`java.net.UnknownHostException: ${name}`];
  const before = store.getState().znodes?.head.host ?? null;
  const find = ({ znodes }: PlaygroundState): ZnodesView | null => (znodes?.head.host === host ? znodes : null);
  if (before === host) return zookeeperShell(words, await waitForState(store, find));
  terminal.watchZnodes(host);
  try {
    return zookeeperShell(words, await waitForState(store, find));
  } finally {
    terminal.watchZnodes(before);
  }
}
