import type { LogGuarantee } from '../../engine/world/claim.ts';
import type { GuaranteeViolation } from './guarantees.ts';
import type { ProcessingViolation } from './processor-output.ts';
import { type Language, catalog } from '../../engine/kernel/language.ts';
import { guaranteesEn } from './guarantees-en.ts';
import { guaranteesKo } from './guarantees-ko.ts';

export const GUARANTEE_WORDS = catalog({ en: guaranteesEn, ko: guaranteesKo });

const MAX_VALUE_CHARS = 24;

/** Describes a violation in one sentence, without a final period. */
export function describeViolation(violation: GuaranteeViolation, language: Language): string {
  const words = GUARANTEE_WORDS[language];
  if ('outcome' in violation) return describeProcessing(violation, words);
  const {
    offset,
    otherOffset = -1,
    brokerIds: [leader = -1, follower = -1],
  } = violation;
  const key = `${violation.topic}-${violation.partition}`;
  const [value, other] = [quoted(violation.value), quoted(violation.otherValue ?? null)];
  const texts: Readonly<Record<LogGuarantee, string>> = {
    'no-loss': offset < 0 ? words.neverArrived(value, key) : words.lost(value, offset, key),
    'no-duplicates': words.duplicated(value, key, otherOffset, offset),
    ordered: words.reordered(value, other, key, offset, otherOffset),
    'no-divergence': words.diverged(offset, key, leader, value, follower, other),
  };
  return texts[violation.guarantee];
}

function describeProcessing(
  { outcome, group, topic, partition, offset, value, output }: ProcessingViolation,
  words: typeof guaranteesEn,
): string {
  const key = `${topic}-${partition}`;
  const named = value === null ? '' : ` (${quoted(value)})`;
  const record = words.record(offset, key, named);
  if (output === null) return outcome === 'repeated' ? words.repeated(group, record) : words.skipped(group, record);
  const result = quoted(output.value);
  return outcome === 'repeated'
    ? words.outputRepeated(result, output.topic, group, record)
    : words.outputMissing(result, output.topic, group, record);
}

function quoted(value: string | null): string {
  if (value === null) return 'null';
  const text = value.trimEnd();
  return `"${text.length > MAX_VALUE_CHARS ? `${text.slice(0, MAX_VALUE_CHARS)}…` : text}"`;
}
