import { timeText, type Content } from '../../../projection/files/content.ts';
import {
  FIELDS,
  type FieldId,
  type FieldValues,
  type NamelessField,
  type Reason,
  type ReasonId,
} from '../../../projection/files/fields.ts';
import type { Told } from '../../../projection/files/span.ts';
import type { FieldWords, Plain } from '../../i18n/field-words.ts';

/** Returns Kafka's name for a field, or a translated one if it has none. */
export function nameOf(words: FieldWords, told: Told): string {
  return FIELDS[told.field].name ?? namelessText(words, told as Told<NamelessField>);
}

function namelessText<F extends NamelessField>(words: FieldWords, told: Told<F>): string {
  return words.names[told.field](told.value);
}

/** Formats a field's value in the user's language. */
export function valueOf(words: FieldWords, told: Told): string {
  if (told.field === 'record') return recordText(words, told.value);
  if (told.field === 'broken') return reasonText(words, told.value);
  const { value } = told;
  return isPlain(value) ? plainText(words, value) : saidText(words, told as Told<SaidField>);
}

type SaidField = keyof FieldWords['values'];

function saidText<F extends SaidField>(words: FieldWords, told: Told<F>): string {
  return words.values[told.field](told.value);
}

export function reasonText<R extends ReasonId>(words: FieldWords, reason: Reason<R>): string {
  return words.reasons[reason.reason](reason.values);
}

function recordText(words: FieldWords, { text }: FieldValues['record']): string {
  if ('control' in text) return text.control;
  const value = text.value.is === 'null' && text.key.is !== 'null' ? words.tombstone : contentText(words, text.value);
  return text.key.is === 'null' ? value : `${contentText(words, text.key)}: ${value}`;
}

function isPlain(value: FieldValues[FieldId]): value is Plain {
  if (typeof value !== 'object') return true;
  return 'is' in value || ('epochMs' in value && Object.keys(value).length === 1);
}

function plainText(words: FieldWords, value: Plain): string {
  if (typeof value !== 'object') return String(value);
  return 'epochMs' in value ? timeText(value) : contentText(words, value);
}

function contentText(words: FieldWords, content: Content): string {
  if (content.is === 'null') return 'null';
  if (content.sizeBytes === 0) return words.emptyContent;
  return content.isCut ? words.cutContent(content.shown, content.sizeBytes) : content.shown;
}
