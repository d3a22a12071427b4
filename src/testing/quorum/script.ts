import { eventLines, messageLine } from './trace-lines.ts';
import { TestQuorum } from './test-quorum.ts';

/** The state of a script while it runs. */
export class Script {
  readonly output: string[] = [];
  /** The topics and APIs that the trace shows. */
  shown: readonly string[] = [];
  readonly quorum: TestQuorum = new TestQuorum({
    onMessage: (from, to, message) => {
      if ('api' in message && this.shown.includes(message.api))
        this.output.push(`${from} -> ${to} ${messageLine(message)}`);
    },
    onEvent: (id, event) => {
      const [topic = '', ...lines] = eventLines(event, this.quorum.stateOf(id).raft) ?? [];
      if (this.shown.includes(topic)) this.output.push(...lines.map((line) => `${id} ${line}`));
    },
  });
}

/** The arguments of a command: its plain words, the same words as numbers, and its `name=value` pairs. */
export interface Arguments {
  readonly words: readonly string[];
  readonly ids: readonly number[];
  readonly options: Readonly<Record<string, string>>;
}

export type ScriptCommands = Readonly<Record<string, (script: Script, args: Arguments) => void>>;

/** Returns the directory id of a node, or the id of an incarnation. */
export function uuidOf(id: number): string {
  return `1${String(id).padStart(31, '0')}`;
}
