import type { Command } from '../../engine/world/command.ts';
import type { BrokerView, ReplicaView, View } from '../../projection/view.ts';

/** What a tool's request came to, in the words of the admin client. */
export type ToolAnswer =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly error: string; readonly message: string };

/** A part of a tool's run, with what it finds out. */
export type Asking<Found> = Generator<Command, Found, ToolAnswer>;

/** One run of a tool: it asks the cluster one thing after another, and returns the lines that it prints. Whoever runs it gives the commands and hands back the answers. */
export type ToolRun = Asking<readonly string[]>;

/** Where a tool runs. */
export interface ToolSite {
  /** As the tool's `--bootstrap-server` names it. */
  readonly bootstrapServer: string;
  /** Those that are registered, as DescribeCluster tells. */
  readonly brokerIds: readonly number[];
  /** How the tool's logger writes the present time. */
  readonly time: string;
  /** What tools read that ask more than our admin client does: groups and their offsets, the ends of logs, running producers. */
  readonly view: Pick<View, 'groups' | 'partitions' | 'producers'> & { readonly brokers: readonly ToolBroker[] };
}

/** What tools read of a broker. */
interface ToolBroker extends Pick<BrokerView, 'brokerId' | 'host' | 'rack' | 'process'> {
  readonly replicas: readonly Pick<ReplicaView, 'key' | 'logStartOffset' | 'highWatermark'>[];
}

/** A failure inside a tool: an exception of Java with its message. */
export class ToolError extends Error {
  /** Without its package. */
  readonly exception: string;
  /** Who raised it: the tool before it asked, or the cluster by its answer. */
  readonly origin: 'tool' | 'cluster';

  constructor(exception: string, message: string, origin: 'tool' | 'cluster' = 'tool') {
    super(message);
    this.name = 'ToolError';
    this.exception = exception;
    this.origin = origin;
  }

  /** As a stack trace begins. */
  get text(): string {
    return `${packageOf(this.exception)}${this.exception}: ${this.message}`;
  }
}

function packageOf(exception: string): string {
  if (
    exception === 'IllegalArgumentException' ||
    exception === 'RuntimeException' ||
    exception === 'NumberFormatException'
  )
    return 'java.lang.';
  if (exception === 'AdminCommandFailedException' || exception === 'AdminOperationException')
    return 'org.apache.kafka.server.common.';
  return exception === 'ConfigException' ? 'org.apache.kafka.common.config.' : 'org.apache.kafka.common.errors.';
}

/** The text of an answer; a refusal is thrown. */
export function expectDone(answer: ToolAnswer): string {
  if (!answer.ok) throw new ToolError(answer.error, answer.message, 'cluster');
  return answer.text;
}

/** Asks for all of them, and only then fails with the first that was refused, as an admin client's `all()` does. */
export function* askAll(commands: readonly Command[]): Asking<void> {
  const answers: ToolAnswer[] = [];
  for (const command of commands) answers.push(yield command);
  for (const answer of answers) expectDone(answer);
}

/** What stands in a list more than once. */
export function duplicatesOf<Item>(items: readonly Item[]): readonly Item[] {
  return [...new Set(items.filter((item, i) => items.indexOf(item) < i))];
}
