import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findJsonSyntaxError } from './json-syntax-error.ts';

describe('JSON syntax errors', () => {
  test.each([
    ['', 1, 1, 'expected a value, got the end'],
    ['{"format": 1,\n "name": }', 2, 10, 'expected a value, got "}"'],
    ['{"a": 1,}', 1, 9, 'expected a name in double quotes, got "}"'],
    ['[1, 2', 1, 6, 'expected ], got the end'],
    ['[1 2]', 1, 4, 'expected a comma, got "2"'],
    ['[,]', 1, 2, 'expected a value, got ","'],
    ['{"a" 1}', 1, 6, 'expected a colon, got "1"'],
    ["{'a': 1}", 1, 2, 'unexpected text'],
    ['{"a": tru}', 1, 7, 'unexpected text'],
    ['[01]', 1, 3, 'expected a comma, got "1"'],
    ['{"a": "b\n"}', 1, 7, 'unterminated string'],
    ['{"a": "b}', 1, 7, 'unterminated string'],
    ['["\\x"]', 1, 2, 'invalid escape in a string'],
    ['{} {}', 1, 4, 'expected the end, got "{"'],
    ['{"a": 1, "b": [{"a": 2}], "a": 3}', 1, 27, 'the name "a" appears twice in one object'],
  ])('reports %j at line %i, column %i', (text, line, column, reason) => {
    expect(findJsonSyntaxError(text)).toEqual({ line, column, reason });
  });

  test('rejects deep nesting instead of overflowing the stack', () => {
    expect(findJsonSyntaxError('['.repeat(100_000))).toEqual({
      line: 1,
      column: 201,
      reason: 'nested deeper than 200 levels',
    });
  });

  test('accepts everything that JSON.parse accepts, except duplicate keys', async () => {
    const json = fc.oneof(
      fc.json(),
      fc.jsonValue().map((value) => JSON.stringify(value, null, 2)),
    );
    await fc.assert(
      fc.property(json, (text) => {
        expect(findJsonSyntaxError(text)).toBeNull();
      }),
      { numRuns: 500 },
    );
  });

  test('rejects everything that JSON.parse rejects', async () => {
    const spoilt = fc
      .tuple(fc.json(), fc.nat(), fc.constantFrom('', '"', '{', ']', ',', ':', '0', 'x', '\\', '\n'))
      .map(
        ([text, at, char]) => text.slice(0, at % (text.length + 1)) + char + text.slice((at % (text.length + 1)) + 1),
      );
    await fc.assert(
      fc.property(spoilt, (text) => {
        const refused = findJsonSyntaxError(text);
        try {
          JSON.parse(text);
        } catch {
          expect(refused).not.toBeNull();
          return;
        }
        if (refused !== null) expect(refused.reason).toContain('appears twice');
      }),
      { numRuns: 600 },
    );
  });
});
