/** A message's field layout. `generated/message-formats.ts` has one per message. */
export interface MessageFormat {
  /** The first flexible version (KIP-482), or null if there is none. */
  readonly flexibleFrom: number | null;
  readonly fields: readonly FieldFormat[];
}

export interface FieldFormat {
  /** Kafka's field name, such as `LeaderEpoch`. */
  readonly name: string;
  /** `int32`, `string`, `records`, ..., or the name of a struct, which has `fields`. */
  readonly type: string;
  readonly isArray?: true;
  /** True for a nullable struct, which is preceded by a presence byte. */
  readonly isOptional?: true;
  /** The inclusive range of versions that have this field. */
  readonly from: number;
  readonly to: number;
  /** From version `taggedFrom` on, this is a tagged field, which is omitted when it has its default value. */
  readonly tag?: number;
  readonly taggedFrom?: number;
  readonly fields?: readonly FieldFormat[];
}

/** The layout of a record of the metadata log. `generated/metadata-formats.ts` has one per record type. */
export interface RecordFormat extends MessageFormat {
  readonly name: string;
}
