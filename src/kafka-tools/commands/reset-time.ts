import { UsageError, type ToolOptions } from './tool-options.ts';
import type { ToolContext } from './tool.ts';

const DATE_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}(Z|[+-]\d\d(?::?\d\d)?)?$/;
const DURATION = /^P(?=.)(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i;

/** Returns the timestamp that `--to-datetime` or `--by-duration` selects, or null if neither is present. */
export function resetTimeOf(options: ToolOptions, { time }: ToolContext): number | null {
  const dateTime = options.one('to-datetime');
  if (dateTime !== null) return Math.max(0, parseDateTime(dateTime));
  const duration = options.one('by-duration');
  if (duration === null) return null;
  return Math.max(0, parseDateTime(time.replace(' ', 'T').replace(',', '.')) - parseDurationMs(duration));
}

/** Parses a time as Utils.getDateTime does. Without a zone it is in UTC. */
function parseDateTime(text: string): number {
  const match = DATE_TIME.exec(text);
  const zone = match?.[1];
  const timeMs = Date.parse(zone === undefined ? `${text}Z` : zone.length === 3 ? `${text}:00` : text);
  if (match === null || Number.isNaN(timeMs))
    throw new UsageError(
      `java.text.ParseException: Unparseable date: "${text}". Use the format YYYY-MM-DDTHH:mm:SS.sss.`,
    );
  return timeMs;
}

function parseDurationMs(text: string): number {
  const match = DURATION.exec(text);
  if (match === null)
    throw new UsageError(
      `java.time.format.DateTimeParseException: Text cannot be parsed to a Duration: "${text}". Use the format PnDTnHnMnS.`,
    );
  return Math.round(
    [86_400_000, 3_600_000, 60_000, 1000].reduce((sum, unitMs, i) => sum + unitMs * Number(match[i + 1] ?? 0), 0),
  );
}
