import type { Command } from '../../engine/world/command.ts';
import type { ZnodesView } from '../../projection/znodes/znodes-state.ts';
import type { Playground } from '../playground.ts';
import { EPOCH_MS } from '../../scenario/format/building-blocks.ts';
import { answerTo } from '../store/selectors.ts';
import type { PlaygroundState, PlaygroundStore } from '../store/playground-store.ts';
import { runTool } from '../../kafka-tools/commands/run-tool.ts';
import { readCommandLine } from '../../kafka-tools/commands/tool-options.ts';
import type { ToolAnswer, ToolSite } from '../../kafka-tools/commands/tool.ts';
import { zookeeperShell } from '../../kafka-tools/commands/zookeeper-shell.ts';

type Terminal = Pick<Playground, 'store' | 'session' | 'watchZnodes'>;

/** Whether the tool reads a line before it does anything; `runLine` takes it as `typed`. */
export function readsALine(line: string): boolean {
  const { tool, words, input } = readCommandLine(line);
  return tool === 'kafka-console-producer' && input === null && words.some((word) => word.startsWith('--topic'));
}

/**
 * Runs a command line on the cluster of the page and answers with what the tool prints. Its commands are those that the menus give, so they are part of the run and can be undone.
 * It waits for as long as the cluster does; a run that ends ends it, too.
 */
export async function runLine(
  terminal: Terminal,
  line: string,
  typed: string | null = null,
): Promise<readonly string[]> {
  const { tool, words } = readCommandLine(line);
  try {
    if (tool === 'zookeeper-shell') return await runZookeeperShell(terminal, words);
    const run = runTool(line, siteOf(terminal.store), typed);
    if (run === null) return [`${tool}: command not found`];
    let step = run.next();
    while (step.done !== true) step = run.next(await give(terminal, step.value));
    return step.value;
  } catch (error) {
    if (error instanceof Interrupted) return ['^C'];
    throw error;
  }
}

class Interrupted extends Error {}

const PORT = 9092;

/** Its view is the present one: an answer may have taken a minute. */
function siteOf(store: PlaygroundStore): ToolSite {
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

/** A record is on its way once the producer has it; everything else is done when Kafka says so. */
async function give({ session, store }: Terminal, command: Command): Promise<ToolAnswer> {
  const outcome = await session.send(command);
  if (!outcome.ok) return { ok: false, error: 'IllegalArgumentException', message: outcome.reason };
  if (command.type === 'produce') return { ok: true, text: '' };
  return when(store, ({ view }) => {
    const event = answerTo(view.events, outcome.commandId)?.event;
    if (event?.type === 'CommandDone') return { ok: true, text: event.text };
    return event?.type === 'CommandRefused' ? { ok: false, error: event.error, message: event.message } : null;
  });
}

/** What is found in the state as soon as it is there. */
function when<Found>(store: PlaygroundStore, find: (state: PlaygroundState) => Found | null): Promise<Found> {
  return new Promise((resolve, reject) => {
    const look = (state: PlaygroundState): boolean => {
      const found = find(state);
      if (found !== null) resolve(found);
      else if (state.view.run.scenario === '') reject(new Interrupted());
      else return false;
      return true;
    };
    if (look(store.getState())) return;
    const forget = store.subscribe((state) => (look(state) ? forget() : undefined));
  });
}

/** Looks at the server's tree for as long as that takes, and then at the one that the Znodes panel shows. */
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
  if (before === host) return zookeeperShell(words, await when(store, find));
  terminal.watchZnodes(host);
  try {
    return zookeeperShell(words, await when(store, find));
  } finally {
    terminal.watchZnodes(before);
  }
}
