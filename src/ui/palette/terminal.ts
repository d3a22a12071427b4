import { createStore } from 'zustand/vanilla';
import type { Playground } from '../../app/playground.ts';
import { readsALine, runLine } from '../../app/terminal/run-line.ts';

/** A command line and its output. */
export interface Ran {
  readonly id: number;
  readonly line: string;
  /** Null while it is running. */
  readonly printed: readonly string[] | null;
}

interface Terminal {
  /** Newest first. */
  readonly ran: readonly Ran[];
  /** The input history, newest last. It is persisted between visits. */
  readonly history: readonly string[];
  /** The command line that is waiting for input, if any. */
  readonly reading: string | null;
}

const KEY = 'highwater.lines';
const MOST_LINES = 100;
const MOST_SHOWN = 20;

export const terminal = createStore<Terminal>(() => ({ ran: [], history: keptLines(), reading: null }));
let lastId = 0;

/** Runs the typed line, or passes it as input to the waiting tool. */
export async function enterLine(playground: Playground, typed: string): Promise<void> {
  const { reading, history } = terminal.getState();
  const line = reading ?? typed.trim();
  if (reading === null) {
    const kept = [...history.filter((one) => one !== line), line].slice(-MOST_LINES);
    terminal.setState({ history: kept, reading: readsALine(line) ? line : null });
    keepLines(kept);
    if (readsALine(line)) return;
  } else terminal.setState({ reading: null });
  lastId++;
  const id = lastId;
  const shown = reading === null ? line : `${line}\n>${typed}`;
  terminal.setState(({ ran }) => ({ ran: [{ id, line: shown, printed: null }, ...ran].slice(0, MOST_SHOWN) }));
  // Print any exception, since the line would otherwise appear to run forever.
  const printed = await runLine(playground, line, reading === null ? null : typed).catch((error: unknown) => [
    String(error),
  ]);
  terminal.setState(({ ran }) => ({ ran: ran.map((one) => (one.id === id ? { ...one, printed } : one)) }));
}

/** Saves the history. Without localStorage, it lasts only for this page. */
function keepLines(lines: readonly string[]): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(lines));
  } catch {
    return;
  }
}

function keptLines(): readonly string[] {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return Array.isArray(kept) ? kept.filter((line) => typeof line === 'string') : [];
  } catch {
    return [];
  }
}
