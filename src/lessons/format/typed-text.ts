import { parseExpression } from '../../runtime/expressions/expression.ts';
import { escapeBraces } from '../../runtime/expressions/template.ts';

/** Turns typed text into a template. Braces stay text, unless they enclose a valid expression that calls a function. */
export function templateOfTyped(text: string): string {
  return text.replaceAll(/\{([^{}]*)\}|[{}]/g, (match, source: string = '') =>
    /\w\(/.test(source) && parseExpression(source).ok ? match : escapeBraces(match),
  );
}
