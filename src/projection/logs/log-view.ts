import type { InstantUs } from '../../engine/kernel/units.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';

export const LOG_LEVELS = ['DEBUG', 'INFO', 'WARN', 'ERROR'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** What a process logs for one event. */
export interface LogMessage {
  readonly level: LogLevel;
  readonly logger: string;
  readonly text: string;
  /** The lines that follow the first, such as an exception. */
  readonly details: readonly string[];
  /** Lines with the same key are repeats, although their texts differ. By default only equal lines are. */
  readonly repeatKey?: string;
}

export interface LogLine extends LogMessage {
  /** The line's number in the run, over all processes. */
  readonly id: number;
  readonly atUs: InstantUs;
  /** How far the machine's clock had been stepped. */
  readonly offsetMs?: number;
  readonly host: string;
}

/** The latest of a line's repeats. */
export interface LogRow extends LogLine {
  readonly count: number;
  readonly firstId: number;
  readonly firstUs: InstantUs;
}

export interface LogQuery {
  /** An empty list selects every process. */
  readonly hosts: readonly string[];
  /** The lowest level to include. */
  readonly level: LogLevel;
  /** Text that a line must contain, in any case. */
  readonly find: string;
  /** A topic, partition or group that a line must name. A topic includes its partitions. */
  readonly about?: { readonly name: string; readonly isTopic: boolean };
  readonly foldsRepeats: boolean;
  readonly fromUs: InstantUs;
  /** The number of rows to return, counted from the end. */
  readonly maxRows: number;
}

export const ALL_LOGS: LogQuery = { hosts: [], level: 'INFO', find: '', foldsRepeats: true, fromUs: 0, maxRows: 500 };
export const MAX_LOG_LINES = 20_000;

export interface LogPage {
  readonly rows: readonly LogRow[];
  /** Every process that has a log. */
  readonly hosts: readonly string[];
  /** Whether older lines exceed `maxRows`, or are no longer retained. */
  readonly isIncomplete: boolean;
  /** The date at which the run began. */
  readonly epochMs: number;
  /** The exclusive end of the time that the page covers. */
  readonly untilUs: InstantUs;
}

export const NO_LOGS: LogPage = { rows: [], hosts: [], isIncomplete: false, epochMs: 0, untilUs: 0 };

/** Formats a date as Kafka's loggers do, such as `2026-01-01 14:01:31,204`. */
export function logTimestamp(epochMs: number): string {
  return new Date(Math.min(epochMs, LIMITS.timestampMs)).toISOString().replace('T', ' ').replace('.', ',').slice(0, -1);
}

/** Formats a date as a time of day in UTC, such as `14:01:31`. */
export function timeOfDay(epochMs: number): string {
  return logTimestamp(epochMs).slice(-12, -4);
}

/** Returns the lines of text that Kafka's default log4j pattern prints. */
export function formatLogLine(
  { atUs, offsetMs = 0, level, text, logger, details }: LogLine,
  epochMs: number,
): string[] {
  return [`[${logTimestamp(epochMs + offsetMs + atUs / 1000)}] ${level} ${text} (${logger})`, ...details];
}
