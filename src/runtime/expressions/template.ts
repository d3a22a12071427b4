import { withParticle } from '../../projection/narration/particles.ts';
import { parseExpression } from './expression.ts';
import { isList, type Scalar, type Value } from './value.ts';
import { catalog, type Language } from '../../engine/kernel/language.ts';
import { listWithAnd } from '../../projection/words-en.ts';

/** Returns the expressions between braces in a template, in order. */
export function expressionsIn(text: string): readonly string[] {
  return Array.from(text.matchAll(BRACES)).flatMap((match) => match[1] ?? []);
}

/** A doubled brace stands for the brace itself. */
const BRACES = /\{\{|\}\}|\{([^{}]*)\}/g;
export const WITH_PARTICLE = /\{\{|\}\}|\{([^{}]*)\}(\([가-힣]+\)[가-힣])?/g;

/** Validates the braces and expressions in a template. Returns an error message or null. */
export function validateTemplate(text: string): string | null {
  if (/[{}]/.test(text.replace(BRACES, ''))) return 'has an unmatched brace';
  for (const source of expressionsIn(text)) {
    const parsed = parseExpression(source);
    if (!parsed.ok) return parsed.reason;
  }
  return null;
}

/** Replaces the expressions in a template with their values. */
export function renderTemplate(text: string, language: Language, read: (expression: string) => Value): string {
  return text.replace(WITH_PARTICLE, (match, source: string | undefined, particle: string | undefined) => {
    if (source === undefined) return match.charAt(0);
    const formatted = formatValue(read(source), language);
    return particle === undefined ? formatted : withParticle(formatted, particle);
  });
}

/** Returns a template that renders as the given text. */
export function escapeBraces(text: string): string {
  return text.replaceAll(/[{}]/g, '$&$&');
}

const UNKNOWN = '–';
const LISTS = catalog({ en: listWithAnd, ko: (items) => items.join(', ') });

function formatValue(value: Value, language: Language): string {
  if (value === null) return UNKNOWN;
  if (!isList(value)) return formatScalar(value);
  return value.length === 0 ? UNKNOWN : LISTS[language](value.map(formatScalar));
}

/** Formats a scalar. Numbers have no thousands separators, because they are usually offsets or ids. */
function formatScalar(value: Scalar): string {
  return typeof value === 'number' ? String(Math.round(value * 1000) / 1000) : String(value);
}
