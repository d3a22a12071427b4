import { createScanner, printParseErrorCode, visit } from 'jsonc-parser';

/** A syntax error in JSON. `JSON.parse` words errors differently in each browser and often omits the position. */
export interface JsonSyntaxIssue {
  /** Lines and columns count from 1. */
  readonly line: number;
  readonly column: number;
  readonly reason: string;
}

/** JSONC is JSON with comments and trailing commas. */
type Dialect = 'json' | 'jsonc';

/** The parser is recursive, so deeper nesting could exhaust the stack. No format that we read comes close. */
const MAX_DEPTH = 200;

const REASONS: Readonly<Partial<Record<ReturnType<typeof printParseErrorCode>, string>>> = {
  InvalidSymbol: 'unexpected text',
  InvalidNumberFormat: 'invalid number',
  UnexpectedEndOfNumber: 'invalid number',
  PropertyNameExpected: 'expected a name in double quotes',
  ValueExpected: 'expected a value',
  ColonExpected: 'expected a colon',
  CommaExpected: 'expected a comma',
  CloseBraceExpected: 'expected }',
  CloseBracketExpected: 'expected ]',
  EndOfFileExpected: 'expected the end',
  InvalidCommentToken: 'comments are not allowed',
  UnexpectedEndOfString: 'unterminated string',
  InvalidUnicode: 'invalid escape in a string',
  InvalidEscapeCharacter: 'invalid escape in a string',
  InvalidCharacter: 'control character in a string',
};

class JsonSyntaxError extends Error {
  readonly offset: number;

  constructor(offset: number, reason: string) {
    super(reason);
    this.offset = offset;
  }
}

/** Returns the first syntax error, or null. A duplicate key is an error too, because one value would be lost. */
export function findJsonSyntaxError(text: string, dialect: Dialect = 'json'): JsonSyntaxIssue | null {
  try {
    checkSyntax(text, dialect);
    return null;
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    const lines = text.slice(0, error.offset).split('\n');
    return { line: lines.length, column: (lines.at(-1) ?? '').length + 1, reason: error.message };
  }
}

/** Says why `JSON.parse` rejected a text. Its own message would quote the text, which could contain a password. */
export function describeJsonSyntaxError(text: string): string {
  const issue = findJsonSyntaxError(text);
  return issue === null ? 'invalid text' : `line ${issue.line}, column ${issue.column}: ${issue.reason}`;
}

function checkSyntax(text: string, dialect: Dialect): void {
  const keysByDepth: Set<string>[] = [];
  const open = (offset: number): void => {
    if (keysByDepth.push(new Set()) > MAX_DEPTH)
      throw new JsonSyntaxError(offset, `nested deeper than ${MAX_DEPTH} levels`);
  };
  const close = (): void => void keysByDepth.pop();
  visit(
    text,
    {
      onObjectBegin: open,
      onArrayBegin: open,
      onObjectEnd: close,
      onArrayEnd: close,
      onObjectProperty(key, offset) {
        const keys = keysByDepth.at(-1);
        if (keys?.has(key) === true)
          throw new JsonSyntaxError(offset, `the name ${JSON.stringify(key.slice(0, 60))} appears twice in one object`);
        keys?.add(key);
      },
      onError(code, offset, length) {
        // A longer token is not quoted, because it could be a password.
        const token = length === 1 ? `, got ${JSON.stringify(text[offset])}` : '';
        const found = offset >= text.length ? ', got the end' : token;
        throw new JsonSyntaxError(offset, `${REASONS[printParseErrorCode(code)] ?? 'invalid syntax'}${found}`);
      },
    },
    { disallowComments: dialect === 'json', allowTrailingComma: dialect === 'jsonc' },
  );
}

/** Removes the comments and trailing commas from valid JSONC. */
export function toPlainJson(text: string): string {
  const scanner = createScanner(text, true);
  const tokens: string[] = [];
  while (scanner.getPosition() < text.length) {
    scanner.scan();
    const token = text.slice(scanner.getTokenOffset(), scanner.getPosition());
    if ((token === '}' || token === ']') && tokens.at(-1) === ',') tokens.pop();
    tokens.push(token);
  }
  return tokens.join('');
}
