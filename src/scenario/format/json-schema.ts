import { toJsonSchema, type JsonSchema } from '@valibot/to-json-schema';
import type { Parser } from './schema.ts';

/**
 * Converts a schema to JSON Schema. The checks that JSON Schema cannot express are left out, so the result may accept
 * more than the schema, but never less. `definitions` names the parts that are written once and referred to.
 */
export function jsonSchemaOf(
  parser: Parser<unknown>,
  definitions: Readonly<Record<string, Parser<unknown>>>,
): JsonSchema {
  const convert = (schema: Parser<unknown>): JsonSchema => {
    const { $schema: _, ...converted } = toJsonSchema(schema, {
      typeMode: 'output',
      errorMode: 'ignore',
      overrideSchema: ({ valibotSchema }) => {
        const name = Object.keys(definitions).find((key) => definitions[key] === valibotSchema);
        if (name !== undefined && valibotSchema !== schema) return { $ref: `#/definitions/${name}` };
        const { type, options, value } = valibotSchema as Parser<unknown> & {
          readonly options: Parser<unknown>[];
          readonly value: Parser<unknown>;
        };
        if (type === 'lazy') return { anyOf: options.map(convert) };
        return type === 'map' ? { type: 'object', additionalProperties: convert(value) } : undefined;
      },
    });
    delete converted.$defs;
    return converted;
  };
  const entries = Object.entries(definitions).map(([name, schema]) => [name, convert(schema)] as const);
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    ...convert(parser),
    definitions: Object.fromEntries(entries),
  };
}
