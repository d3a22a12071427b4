import { exceptionName } from '../../engine/client/admin/exceptions.ts';
import { errorMessage } from '../../engine/client/shared/error-messages.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { ProcessSpec } from '../../engine/machine/process-kinds.ts';
import type { ErrorName } from '../../engine/protocol/errors.ts';
import type { LogLevel, LogMessage } from './log-view.ts';

/** What a process knows about itself. A log entry sees this and its own event, and nothing else of the world. */
export interface LoggingProcess {
  readonly program: ProcessSpec;
  readonly isKafka4: boolean;
}

type TraceEvent = TraceRecord['event'];
export type LogEntry<Event> = (event: Event, process: LoggingProcess) => LogMessage | readonly LogMessage[];
export type LogTable = { readonly [Type in TraceEvent['type']]?: LogEntry<Extract<TraceEvent, { type: Type }>> };

function atLevel(level: LogLevel): (logger: string, text: string, ...details: string[]) => LogMessage {
  return (logger, text, ...details) => ({ level, logger, text, details });
}

export const debug = atLevel('DEBUG');
export const info = atLevel('INFO');
export const warn = atLevel('WARN');
export const error = atLevel('ERROR');

export const KAFKA = 'org.apache.kafka';

/** Returns a node's id in a log. The coordinator on broker 1 is 2147483646 in Kafka 3.9, and +1 in Kafka 4.4. */
export function nodeName(id: number, { isKafka4 }: LoggingProcess): string {
  const brokerId = 2 ** 31 - 1 - id;
  return isKafka4 && brokerId < id ? `+${brokerId}` : String(id);
}

const PACKAGES: readonly (readonly [RegExp, string])[] = [
  [/^(Illegal(State|Argument)|Runtime|NumberFormat)Exception$/, 'java.lang'],
  [/^((Retriable)?CommitFailed|NoOffsetForPartition|LogTruncation)Exception$/, `${KAFKA}.clients.consumer`],
  [/^BufferExhaustedException$/, `${KAFKA}.clients.producer`],
  [/^Admin(CommandFailed|Operation)Exception$/, `${KAFKA}.server.common`],
  [/^(Kafka|InvalidRecord)Exception$/, `${KAFKA}.common`],
  [/^ConfigException$/, `${KAFKA}.common.config`],
];

const ERROR_CODE = /^[A-Z_]+$/;

/** Returns the Java class of an error, which is an exception's name or a code such as `NOT_ENOUGH_REPLICAS`. */
export function exceptionClass(name: string): string {
  const simple = ERROR_CODE.test(name) ? exceptionName(name as ErrorName) : name;
  return `${PACKAGES.find(([pattern]) => pattern.test(simple))?.[1] ?? `${KAFKA}.common.errors`}.${simple}`;
}

/** Returns the first line of an error's stack trace. */
export function exceptionLine(thrown: { readonly error: string; readonly message?: string }): string {
  const message = thrown.message ?? (ERROR_CODE.test(thrown.error) ? errorMessage(thrown.error as ErrorName) : null);
  return exceptionClass(thrown.error) + (message === null ? '' : `: ${message}`);
}
