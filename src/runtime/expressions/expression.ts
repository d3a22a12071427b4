import jsep from 'jsep';
import { FUNCTIONS, functionOf, isFunctionName, type FunctionName } from './functions.ts';
import { parseEventPattern } from './pattern.ts';
import type { Scalar } from './value.ts';
import { errorMessage } from '../../engine/kernel/error-message.ts';

/** A parsed and validated expression. Every function and event that it names exists. */
export type Expression =
  | { readonly kind: 'value'; readonly value: Scalar }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'call'; readonly name: FunctionName; readonly given: readonly Expression[] }
  | { readonly kind: 'opening'; readonly of: Expression }
  | { readonly kind: 'unary'; readonly operator: '-' | '!'; readonly of: Expression }
  | { readonly kind: 'binary'; readonly operator: Operator; readonly left: Expression; readonly right: Expression };

const OPERATORS = ['||', '&&', '==', '!=', '<', '<=', '>', '>=', '+', '-', '*', '/'] as const;
export type Operator = (typeof OPERATORS)[number];

export type ParsedExpression =
  | { readonly ok: true; readonly expression: Expression }
  | { readonly ok: false; readonly reason: string };

const MAX_CHARS = 500;

/** Parses an untrusted expression and validates its function names, argument counts, event types and event fields. */
export function parseExpression(source: string): ParsedExpression {
  if (source.length > MAX_CHARS)
    return { ok: false, reason: `is ${source.length} characters long; at most ${MAX_CHARS} are allowed` };
  try {
    return { ok: true, expression: toExpression(jsep(source) as jsep.CoreExpression) };
  } catch (error) {
    return {
      ok: false,
      reason: `${JSON.stringify(source)}: ${errorMessage(error)}`,
    };
  }
}

/** Parses and caches a trusted expression. Throws if it is invalid. */
export function expressionOf(source: string): Expression {
  const known = CACHE.get(source);
  if (known !== undefined) return known;
  const parsed = parseExpression(source);
  if (!parsed.ok) throw new Error(parsed.reason);
  CACHE.set(source, parsed.expression);
  return parsed.expression;
}

const CACHE = new Map<string, Expression>();

class InvalidExpressionError extends Error {}

function toExpression(node: jsep.CoreExpression): Expression {
  switch (node.type) {
    case 'Literal':
      return { kind: 'value', value: scalar(node.value) };
    case 'ArrayExpression':
      return { kind: 'list', items: node.elements.map((item) => toOperand(item)) };
    case 'UnaryExpression':
      if (node.operator !== '-' && node.operator !== '!')
        throw new InvalidExpressionError(`${node.operator} is not supported`);
      return { kind: 'unary', operator: node.operator, of: toOperand(node.argument) };
    case 'BinaryExpression': {
      const operator = OPERATORS.find((one) => one === node.operator);
      if (operator === undefined)
        throw new InvalidExpressionError(`${node.operator} is not supported; valid operators: ${OPERATORS.join(' ')}`);
      return { kind: 'binary', operator, left: toOperand(node.left), right: toOperand(node.right) };
    }
    case 'CallExpression':
      return call(node);
    case 'Identifier':
      throw new InvalidExpressionError(
        `${node.name} is not a value; put strings in quotes and call functions with parentheses`,
      );
    case 'Compound':
      throw new InvalidExpressionError(
        node.body.length === 0 ? 'the expression is empty' : 'expected a single expression',
      );
    default:
      throw new InvalidExpressionError('only values, lists, function calls and operators are allowed');
  }
}

function toOperand(node: jsep.Expression | null): Expression {
  if (node === null) throw new InvalidExpressionError('a value is missing between commas');
  return toExpression(node as jsep.CoreExpression);
}

function scalar(value: unknown): Scalar {
  if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean') return value;
  throw new InvalidExpressionError('null is not allowed, because every comparison with it is false');
}

function call(node: jsep.CallExpression): Expression {
  const { name } = node.callee;
  if (typeof name !== 'string') throw new InvalidExpressionError('only functions may be called');
  const given = node.arguments.map(toOperand);
  if (name === 'opening') {
    const [of] = given;
    if (of === undefined || given.length !== 1)
      throw new InvalidExpressionError('opening() takes exactly one argument');
    return { kind: 'opening', of };
  }
  if (!isFunctionName(name))
    throw new InvalidExpressionError(
      `there is no function ${name}; valid functions: ${Object.keys(FUNCTIONS).join(', ')}, opening`,
    );
  const { min, max, pattern } = functionOf(name);
  if (given.length < min || given.length > max)
    throw new InvalidExpressionError(
      `${name}() has ${given.length} arguments but takes ${min === max ? min : `${min} to ${max}`}`,
    );
  for (const one of given.slice(0, pattern ?? 0)) {
    if (one.kind !== 'value' || typeof one.value !== 'string')
      throw new InvalidExpressionError(`${name}() needs an event pattern in quotes`);
    const error = parseEventPattern(one.value);
    if (typeof error === 'string') throw new InvalidExpressionError(error);
  }
  return { kind: 'call', name, given };
}
