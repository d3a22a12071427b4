import type { EventPattern, PatternValue } from '../../engine/world/claim.ts';
import { traceFieldsOf } from '../../projection/trace-fields.ts';
import { validatePattern } from '../../scenario/format/parse-claim.ts';

/**
 * Parses an event pattern such as `LeaderElected topic=orders partition=0`. Returns an error message if it is invalid.
 */
export function parseEventPattern(source: string): EventPattern | string {
  const known = CACHE.get(source);
  if (known !== undefined) return known;
  const [event = '', ...fields] = source.split(' ').filter((word) => word !== '');
  const kinds = traceFieldsOf(event) ?? {};
  const where: Record<string, PatternValue> = {};
  for (const field of fields) {
    const at = field.indexOf('=');
    if (at < 1) return `${JSON.stringify(field)} must have the form field=value, such as topic=orders`;
    const name = field.slice(0, at);
    const text = field.slice(at + 1);
    const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
    where[name] = kind === 'number' || kind === 'numbers' ? Number(text) : kind === 'flag' ? text === 'true' : text;
  }
  const pattern = { event, where };
  const error = validatePattern(pattern);
  if (error !== null) return `${JSON.stringify(source)}: ${error.path}: ${error.reason}`;
  CACHE.set(source, pattern);
  return pattern;
}

const CACHE = new Map<string, EventPattern>();
