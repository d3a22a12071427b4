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
export function nameOf(strings: FieldStrings, decoded: FieldWithValue): string {
  return FIELDS[decoded.field].name ?? namelessText(strings, decoded as FieldWithValue<NamelessField>);
}

function namelessText<F extends NamelessField>(strings: FieldStrings, decoded: FieldWithValue<F>): string {
  return strings.names[decoded.field](decoded.value);
}

/** Formats a field's value in the user's language. */
export function valueOf(strings: FieldStrings, decoded: FieldWithValue): string {
  if (decoded.field === 'record') return recordText(strings, decoded.value);
  if (decoded.field === 'broken') return reasonText(strings, decoded.value);
  const { value } = decoded;
  return isPlain(value)
    ? plainText(strings, value)
    : translatedText(strings, decoded as FieldWithValue<TranslatedField>);
}

type TranslatedField = keyof FieldStrings['values'];

function translatedText<F extends TranslatedField>(strings: FieldStrings, decoded: FieldWithValue<F>): string {
  return strings.values[decoded.field](decoded.value);
}

export function reasonText<R extends ReasonId>(strings: FieldStrings, reason: Reason<R>): string {
  return strings.reasons[reason.reason](reason.values);
}

function recordText(strings: FieldStrings, { text }: FieldValues['record']): string {
  if ('control' in text) return text.control;
  const value =
    text.value.is === 'null' && text.key.is !== 'null' ? strings.tombstone : contentText(strings, text.value);
  return text.key.is === 'null' ? value : `${contentText(strings, text.key)}: ${value}`;
}

function isPlain(value: FieldValues[FieldId]): value is Plain {
  if (typeof value !== 'object') return true;
  return 'is' in value || ('epochMs' in value && Object.keys(value).length === 1);
}

function plainText(strings: FieldStrings, value: Plain): string {
  if (typeof value !== 'object') return String(value);
  return 'epochMs' in value ? timeText(value) : contentText(strings, value);
}

function contentText(strings: FieldStrings, content: Content): string {
  if (content.is === 'null') return 'null';
  if (content.sizeBytes === 0) return strings.emptyContent;
  return content.isCut ? strings.cutContent(content.shown, content.sizeBytes) : content.shown;
}
