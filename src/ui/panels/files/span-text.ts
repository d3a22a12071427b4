import { timeText, type Content } from '../../../projection/files/content.ts';
import {
  FIELDS,
  type FieldId,
  type FieldValues,
  type NamelessField,
  type Reason,
  type ReasonId,
} from '../../../projection/files/fields.ts';
import type { FieldWithValue } from '../../../projection/files/span.ts';
import type { FieldStrings, Plain } from '../../i18n/field-strings.ts';

/** Returns Kafka's name for a field, or a translated one if it has none. */
export function nameOf(words: FieldStrings, decoded: FieldWithValue): string {
  return FIELDS[decoded.field].name ?? namelessText(words, decoded as FieldWithValue<NamelessField>);
}

function namelessText<F extends NamelessField>(words: FieldStrings, decoded: FieldWithValue<F>): string {
  return words.names[decoded.field](decoded.value);
}

/** Formats a field's value in the user's language. */
export function valueOf(words: FieldStrings, decoded: FieldWithValue): string {
  if (decoded.field === 'record') return recordText(words, decoded.value);
  if (decoded.field === 'broken') return reasonText(words, decoded.value);
  const { value } = decoded;
  return isPlain(value) ? plainText(words, value) : translatedText(words, decoded as FieldWithValue<TranslatedField>);
}

type TranslatedField = keyof FieldStrings['values'];

function translatedText<F extends TranslatedField>(words: FieldStrings, decoded: FieldWithValue<F>): string {
  return words.values[decoded.field](decoded.value);
}

export function reasonText<R extends ReasonId>(words: FieldStrings, reason: Reason<R>): string {
  return words.reasons[reason.reason](reason.values);
}

function recordText(words: FieldStrings, { text }: FieldValues['record']): string {
  if ('control' in text) return text.control;
  const value = text.value.is === 'null' && text.key.is !== 'null' ? words.tombstone : contentText(words, text.value);
  return text.key.is === 'null' ? value : `${contentText(words, text.key)}: ${value}`;
}

function isPlain(value: FieldValues[FieldId]): value is Plain {
  if (typeof value !== 'object') return true;
  return 'is' in value || ('epochMs' in value && Object.keys(value).length === 1);
}

function plainText(words: FieldStrings, value: Plain): string {
  if (typeof value !== 'object') return String(value);
  return 'epochMs' in value ? timeText(value) : contentText(words, value);
}

function contentText(words: FieldStrings, content: Content): string {
  if (content.is === 'null') return 'null';
  if (content.sizeBytes === 0) return words.emptyContent;
  return content.isCut ? words.cutContent(content.shown, content.sizeBytes) : content.shown;
}
