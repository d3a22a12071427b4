/**
 * Descriptions of the fields of a command, as plain data, because the engine imports no validation library. A command's
 * TypeScript type, its validation, its JSON Schema and its link syntax are all derived from these.
 */
export type FieldSpec = FieldType & {
  /** What the field means, for the command reference. */
  readonly meaning?: string;
};

type FieldType =
  | { readonly kind: 'text' | 'integer' | 'number'; readonly min: number; readonly max: number }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'bytes'; readonly max: number }
  | { readonly kind: 'choice'; readonly words: readonly string[]; readonly orNumber: FieldSpec | null }
  | { readonly kind: 'list' | 'table'; readonly item: FieldSpec; readonly max: number }
  | { readonly kind: 'nullable' | 'optional'; readonly inner: FieldSpec }
  | { readonly kind: 'object'; readonly fields: FieldSpecs; readonly check: Check<never> | null }
  | { readonly kind: 'variant'; readonly what: string; readonly options: Readonly<Record<string, FieldSpecs>> };

export type FieldSpecs = Readonly<Record<string, FieldSpec>>;

/** A rule that involves several fields. It returns the offending field and the reason, or null if the rule holds. */
export type Check<T> = (value: T) => { readonly path: string; readonly reason: string } | null;

/** A field whose values have the type `T`. The `valueType` property exists only for the type checker. */
export type Field<T> = FieldSpec & { readonly valueType?: readonly [T] };
type OptionalField<T> = Field<T> & { readonly kind: 'optional' };
type ValueOf<F> = F extends { readonly valueType?: readonly [infer T] } ? T : never;
type Flatten<T> = { [K in keyof T]: T[K] };

/** The type of an object with these fields, and with the properties of `Extra`. */
export type ObjectOf<F, Extra = unknown> = Flatten<
  Extra & { readonly [K in keyof F as F[K] extends OptionalField<unknown> ? never : K]: ValueOf<F[K]> } & {
    readonly [K in keyof F as F[K] extends OptionalField<unknown> ? K : never]?: ValueOf<F[K]>;
  }
>;

export const field = {
  described: <F extends FieldSpec>(spec: F, meaning: string): F => ({ ...spec, meaning }),
  text: (min: number, max: number): Field<string> => ({ kind: 'text', min, max }),
  integer: (min: number, max = Number.MAX_SAFE_INTEGER): Field<number> => ({ kind: 'integer', min, max }),
  number: (min: number, max: number): Field<number> => ({ kind: 'number', min, max }),
  /** Binary data, which is base64 text in JSON. */
  bytes: (max: number): Field<Uint8Array | string> => ({ kind: 'bytes', max }),
  boolean: (): Field<boolean> => ({ kind: 'boolean' }),
  choice: <const Word extends string>(...words: Word[]): Field<Word> => ({ kind: 'choice', words, orNumber: null }),
  /** A number, or one of a few words such as `earliest`. */
  numberOr: <const Word extends string>(orNumber: Field<number>, ...words: Word[]): Field<number | Word> => ({
    kind: 'choice',
    words,
    orNumber,
  }),
  list: <T>(item: Field<T>, max: number): Field<readonly T[]> => ({ kind: 'list', item, max }),
  /** An object with arbitrary keys, such as configs. */
  table: <T>(item: Field<T>, max: number): Field<Readonly<Record<string, T>>> => ({ kind: 'table', item, max }),
  nullable: <T>(inner: Field<T>): Field<T | null> => ({ kind: 'nullable', inner }),
  optional: <T>(inner: Field<T>): OptionalField<T> => ({ kind: 'optional', inner }),
  object: <F extends FieldSpecs>(fields: F, check: Check<ObjectOf<F>> | null = null): Field<ObjectOf<F>> => ({
    kind: 'object',
    fields,
    check,
  }),
  /** An object whose `type` property selects its other fields. `what` names it in error messages. */
  variant: <O extends Readonly<Record<string, FieldSpecs>>>(
    what: string,
    options: O,
  ): Field<{ [Type in keyof O]: ObjectOf<O[Type], { readonly type: Type }> }[keyof O]> => ({
    kind: 'variant',
    what,
    options,
  }),
};
