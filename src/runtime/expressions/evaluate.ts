import { unreachable } from '../../engine/kernel/assert.ts';
import type { EvaluationContext } from './evaluation-context.ts';
import type { Expression, Operator } from './expression.ts';
import { functionOf } from './functions.ts';
import { isEqual, isList, type Scalar, type Value } from './value.ts';

/** Evaluates an expression at one time in a run. */
export function evaluate(expression: Expression, evidence: EvaluationContext): Value {
  switch (expression.kind) {
    case 'value':
      return expression.value;
    case 'list': {
      const items = expression.items.map((item) => evaluate(item, evidence));
      return items.every((item): item is Scalar => item !== null && !isList(item)) ? items : null;
    }
    case 'opening':
      return evaluate(expression.of, evidence.opening());
    case 'call': {
      const { read } = functionOf(expression.name);
      const args = expression.given.map((one) => evaluate(one, evidence));
      return args.every((one) => one !== null) ? read(evidence, args) : null;
    }
    case 'unary': {
      const value = evaluate(expression.of, evidence);
      if (expression.operator === '!') return value === null ? null : value !== true;
      return typeof value === 'number' ? -value : null;
    }
    case 'binary':
      return evaluateBinary(expression.operator, evaluate(expression.left, evidence), () =>
        evaluate(expression.right, evidence),
      );
    default:
      return unreachable(expression);
  }
}

function evaluateBinary(operator: Operator, left: Value, rightOf: () => Value): Value {
  if (operator === '&&') return left === true && rightOf() === true;
  if (operator === '||') return left === true || rightOf() === true;
  const right = rightOf();
  if (left === null || right === null) return null;
  if (operator === '==') return isEqual(left, right);
  if (operator === '!=') return !isEqual(left, right);
  if (typeof left !== 'number' || typeof right !== 'number') return null;
  return applyNumericOperator(operator, left, right);
}

function applyNumericOperator(
  operator: Exclude<Operator, '&&' | '||' | '==' | '!='>,
  left: number,
  right: number,
): number | boolean | null {
  switch (operator) {
    case '<':
      return left < right;
    case '<=':
      return left <= right;
    case '>':
      return left > right;
    case '>=':
      return left >= right;
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return right === 0 ? null : left / right;
    default:
      return unreachable(operator);
  }
}
