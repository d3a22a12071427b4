import { createStore } from 'zustand/vanilla';
import type { Playground } from '../../app/playground.ts';
import { readsStdin, runLine } from '../../app/terminal/run-line.ts';

/** A command line and its output. */
export interface TerminalEntry {
  readonly id: number;
  readonly line: string;
  /** Null while it is running. */
  readonly printed: readonly string[] | null;
}

interface Terminal {
  /** Lists the runs, newest first. */
  readonly ran: readonly TerminalEntry[];
  /** The input history, newest last. It is persisted between visits. */
  readonly history: readonly string[];
  /** The command line that is waiting for input, if any. */
  readonly reading: string | null;
}

const KEY = 'highwater.lines';
const MAX_HISTORY = 100;
const MAX_ENTRIES = 20;

export const terminal = createStore<Terminal>(() => ({ ran: [], history: loadHistory(), reading: null }));
let lastId = 0;

/** Runs the typed line, or passes it as input to the waiting tool. */
export async function enterLine(playground: Playground, typed: string): Promise<void> {
  const { reading, history } = terminal.getState();
  const line = reading ?? typed.trim();
  if (reading === null) {
    const retained = [...history.filter((one) => one !== line), line].slice(-MAX_HISTORY);
    terminal.setState({ history: retained, reading: readsStdin(line) ? line : null });
    saveHistory(retained);
    if (readsStdin(line)) return;
  } else terminal.setState({ reading: null });
  lastId++;
  const id = lastId;
  const shown = reading === null ? line : `${line}\n>${typed}`;
  terminal.setState(({ ran }) => ({ ran: [{ id, line: shown, printed: null }, ...ran].slice(0, MAX_ENTRIES) }));
  // Print any exception, since the line would otherwise appear to run forever.
  const printed = await runLine(playground, line, reading === null ? null : typed).catch((error: unknown) => [
    String(error),
  ]);
  terminal.setState(({ ran }) => ({ ran: ran.map((one) => (one.id === id ? { ...one, printed } : one)) }));
}

/** Saves the history. Without localStorage, it lasts only for this page. */
function saveHistory(lines: readonly string[]): void {
  try {
    localStorage.setItem(KEY, JSON.stringify(lines));
  } catch {
    return;
  }
}

function loadHistory(): readonly string[] {
  try {
    const retained: unknown = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return Array.isArray(retained) ? retained.filter((line) => typeof line === 'string') : [];
  } catch {
    return [];
  }
}
