import type { InstantUs } from '../../engine/kernel/units.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import type { World } from '../../engine/world/world-state.ts';
import { logMessagesOf } from './log-table.ts';
import { LOG_LEVELS, MAX_LOG_LINES, type LogLine, type LogPage, type LogQuery, type LogRow } from './log-view.ts';
import { clockOffsetMs } from '../clock.ts';

interface StoredLine {
  readonly line: LogLine;
  readonly record: TraceRecord;
}

const NAME_CHARACTER = String.raw`[\p{L}\p{N}_-]`;
/** A dot continues a name, unless it ends the sentence or begins the suffix of a deleted log's directory. */
const NAME_END = String.raw`(?!${NAME_CHARACTER}|\.(?![\w-]+-delete\b)${NAME_CHARACTER})`;

/** Matches a whole name, so `orders-1` is not in `orders-10`. A topic's name may have a partition number. */
export function namePattern({ name, isTopic }: NonNullable<LogQuery['about']>): RegExp {
  const literal = name.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return new RegExp(String.raw`(?<!${NAME_CHARACTER}|\.)${literal}${isTopic ? '(-\\d+)?' : ''}${NAME_END}`, 'u');
}

/** The logs of all processes of a branch, in time order. */
export class ProcessLogs {
  #lines: StoredLine[] = [];
  /** The processes that have lost lines to the limit. */
  #trimmedHosts = new Set<string>();
  readonly #maxLines: number;

  constructor(maxLines = MAX_LOG_LINES) {
    this.#maxLines = maxLines;
  }

  /** Returns the logs of a branch that shares the time before `atUs`. */
  fork(atUs: InstantUs): ProcessLogs {
    const fork = new ProcessLogs(this.#maxLines);
    fork.#lines = this.#lines.filter(({ line }) => line.atUs < atUs);
    fork.#trimmedHosts = new Set(this.#trimmedHosts);
    return fork;
  }

  traced(record: TraceRecord, world: World): void {
    for (const message of logMessagesOf(record, world)) {
      const id = (this.#lines.at(-1)?.line.id ?? -1) + 1;
      const { atUs } = record.id;
      this.#lines.push({
        line: { ...message, id, atUs, offsetMs: clockOffsetMs(world, atUs), host: record.host },
        record,
      });
    }
    if (this.#lines.length > this.#maxLines) this.#trim();
  }

  /** Returns the trace record of a line, unless the line was dropped. */
  recordOf(id: number): TraceRecord | undefined {
    return this.#lines.findLast(({ line }) => line.id === id)?.record;
  }

  /** Returns the matching lines up to the world's time. */
  read(query: LogQuery, { nowUs: untilUs, scenario }: Pick<World, 'nowUs' | 'scenario'>): LogPage {
    const levels = LOG_LEVELS.slice(LOG_LEVELS.indexOf(query.level));
    const find = query.find.trim().toLowerCase();
    const about = query.about === undefined ? null : namePattern(query.about);
    const isSelected = (host: string): boolean => query.hosts.length === 0 || query.hosts.includes(host);
    const hosts = new Set<string>();
    const repeats = new Map<string | number, { line: LogLine; count: number; first: LogLine }>();
    for (const { line } of this.#lines) {
      if (line.atUs >= untilUs) break;
      hosts.add(line.host);
      if (line.atUs < query.fromUs || !isSelected(line.host) || !levels.includes(line.level)) continue;
      const text = [line.level, line.text, line.logger, ...line.details].join(' ');
      if (find !== '' && !text.toLowerCase().includes(find)) continue;
      if (about?.test(text) === false) continue;
      const key = query.foldsRepeats ? `${line.host} ${line.repeatKey ?? text}` : line.id;
      const earlier = repeats.get(key);
      repeats.set(key, { line, count: (earlier?.count ?? 0) + 1, first: earlier?.first ?? line });
    }
    const rows = [...repeats.values()]
      .sort((a, b) => a.line.id - b.line.id)
      .slice(Math.max(0, repeats.size - query.maxRows))
      .map(({ line, count, first }): LogRow => ({ ...line, count, firstId: first.id, firstUs: first.atUs }));
    const isIncomplete = rows.length < repeats.size || [...this.#trimmedHosts].some(isSelected);
    return { rows, hosts: [...hosts], isIncomplete, epochMs: scenario.cluster.epochMs, untilUs };
  }

  /** Drops a quarter of the lines: the oldest of the most frequent kinds, so that a flood of retries hides no rare line. */
  #trim(): void {
    const counts = new Map<string, number>();
    const ranked = this.#lines.toReversed().map((stored) => {
      const kind = `${stored.line.host} ${stored.record.event.type}`;
      const newerCount = counts.get(kind) ?? 0;
      counts.set(kind, newerCount + 1);
      return { stored, newerCount };
    });
    ranked.sort((a, b) => a.newerCount - b.newerCount);
    const dropped = new Set(ranked.slice(this.#maxLines * 0.75).map(({ stored }) => stored));
    for (const { line } of dropped) this.#trimmedHosts.add(line.host);
    this.#lines = this.#lines.filter((stored) => !dropped.has(stored));
  }
}
