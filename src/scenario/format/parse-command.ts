import {
  refine,
  flag,
  integer,
  list,
  nullable,
  object,
  oneOf,
  optional,
  parseWith,
  real,
  record,
  tagged,
  text,
  textOr,
  type Parsed,
  type Parser,
  bytes,
} from './schema.ts';
import type { Field, FieldSpec, FieldSpecs, Check } from '../../engine/world/fields.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import { type CommandSpec, COMMANDS, type Command } from '../../engine/world/command.ts';
import { MACHINE } from '../../engine/world/command-fields.ts';
import { LIMITS } from '../../engine/kernel/limits.ts';

/** Returns the schema that validates a field of the command table. */
export function parserOf<T>(field: Field<T>): Parser<T> {
  return parserOfSpec(field) as Parser<T>;
}

function parserOfSpec(spec: FieldSpec): Parser<unknown> {
  switch (spec.kind) {
    case 'text':
      return text({ min: spec.min, max: spec.max });
    case 'integer':
      return integer({ min: spec.min, max: spec.max });
    case 'number':
      return real({ min: spec.min, max: spec.max });
    case 'boolean':
      return flag;
    case 'bytes':
      return bytes(spec.max);
    case 'choice':
      return spec.orNumber === null ? oneOf(...spec.words) : textOr(oneOf(...spec.words), parserOfSpec(spec.orNumber));
    case 'list':
      return list(parserOfSpec(spec.item), spec.max);
    case 'table':
      return record(parserOfSpec(spec.item), spec.max);
    case 'nullable':
      return nullable(parserOfSpec(spec.inner));
    case 'optional':
      return optional(parserOfSpec(spec.inner));
    case 'object':
      return objectParser(spec.fields, spec.check);
    case 'variant':
      return variantParser(
        spec.what,
        Object.entries(spec.options).map(([type, fields]) => [type, { fields }]),
      );
    default:
      return unreachable(spec);
  }
}

function objectParser(fields: FieldSpecs, check: Check<never> | null): Parser<unknown> {
  const parser = object(Object.fromEntries(Object.entries(fields).map(([name, spec]) => [name, parserOfSpec(spec)])));
  return check === null ? parser : refine(parser as Parser<never>, check);
}

function variantParser(
  what: string,
  options: readonly [string, Pick<CommandSpec, 'fields' | 'check'>][],
): Parser<unknown> {
  const parsers = options.map(
    ([type, { fields, check = null }]) =>
      [type, objectParser({ type: { kind: 'choice', words: [type], orNumber: null }, ...fields }, check)] as const,
  );
  return tagged(what, Object.fromEntries(parsers));
}

export const instantMs = real({ min: 0, max: LIMITS.timeMs });
export const machineName = parserOf(MACHINE);
export const commandParser = variantParser('a command', Object.entries(COMMANDS)) as Parser<Command>;

/** Validates a command from outside. An error names the offending field and the reason. */
export function parseCommand(value: unknown): Parsed<Command> {
  return parseWith(commandParser, value);
}
