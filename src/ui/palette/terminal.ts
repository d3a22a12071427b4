import { createStore } from 'zustand/vanilla';
import type { Playground } from '../../app/playground.ts';
import { readsALine, runLine } from '../../app/terminal/run-line.ts';

/** One command line with what it printed. */
export interface Ran {
  readonly id: number;
  readonly line: string;
  /** Null while it runs. */
  readonly printed: readonly string[] | null;
}

interface Terminal {
  /** The newest first. */
  readonly ran: readonly Ran[];
  /** The newest last; kept for the next visit. */
  readonly history: readonly string[];
  /** The line that reads what is typed next; null: none does. */
  readonly reading: string | null;
}

const KEY = 'highwater.lines';
const MOST_LINES = 100;
const MOST_SHOWN = 20;

export const terminal = createStore<Terminal>(() => ({ ran: [], history: keptLines(), reading: null }));
let lastId = 0;

/** Runs what was typed, or gives it to the tool that waits for it. */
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
  // What a tool breaks off with is printed, as in a terminal; else the line would wait for ever.
  const printed = await runLine(playground, line, reading === null ? null : typed).catch((error: unknown) => [
    String(error),
  ]);
  terminal.setState(({ ran }) => ({ ran: ran.map((one) => (one.id === id ? { ...one, printed } : one)) }));
}

/** Storage may be refused; then lines last as long as the page. */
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
