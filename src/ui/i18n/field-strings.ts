import type { Content } from '../../projection/files/content.ts';
import type {
  FieldId,
  FieldValues,
  NamelessField,
  ReasonId,
  ReasonValues,
  Time,
} from '../../projection/files/fields.ts';

/** Values that need no translation. */
export type Plain = string | number | bigint | Time | Content;

/** The fields whose values need translation. Records and corrupt ranges are formatted separately. */
type TranslatedField = Exclude<
  { [F in FieldId]: FieldValues[F] extends Plain ? never : F }[FieldId],
  'record' | 'broken'
>;

/** The strings that describe the fields of Kafka's files. A missing field is a type error. */
export interface FieldStrings {
  /** A one-sentence description of each field. */
  readonly about: Readonly<Record<FieldId, string>>;
  /** Names for fields that Kafka does not name. */
  readonly names: { readonly [F in NamelessField]: (value: FieldValues[F]) => string };
  /** Formatters for values that need translation. */
  readonly values: { readonly [F in TranslatedField]: (value: FieldValues[F]) => string };
  readonly reasons: { readonly [R in ReasonId]: (values: ReasonValues[R]) => string };
  readonly emptyContent: string;
  readonly cutContent: (shown: string, sizeBytes: number) => string;
  readonly tombstone: string;
}
