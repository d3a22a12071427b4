import type { Content } from '../../projection/files/content.ts';
import type {
  FieldId,
  FieldValues,
  NamelessField,
  ReasonId,
  ReasonValues,
  Time,
} from '../../projection/files/fields.ts';

/** Values that read the same in every language. */
export type Plain = string | number | bigint | Time | Content;

/** A record is said by its key and value, what is broken by its reason. */
type SaidField = Exclude<{ [F in FieldId]: FieldValues[F] extends Plain ? never : F }[FieldId], 'record' | 'broken'>;

/** What a language must say about the bytes of a log dir: a missing field is a type error. */
export interface FieldWords {
  /** One plain sentence for each field: what it is for. */
  readonly about: Readonly<Record<FieldId, string>>;
  /** Of fields that Kafka has no name for. */
  readonly names: { readonly [F in NamelessField]: (value: FieldValues[F]) => string };
  /** Of values that need words. */
  readonly values: { readonly [F in SaidField]: (value: FieldValues[F]) => string };
  readonly reasons: { readonly [R in ReasonId]: (values: ReasonValues[R]) => string };
  readonly emptyContent: string;
  readonly cutContent: (shown: string, sizeBytes: number) => string;
  readonly tombstone: string;
}
