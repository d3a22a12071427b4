import { check, checkStatements } from '../properties.ts';
import type { Statement } from '../statements.ts';

export function all(parent: Element, selector: string): Element[] {
  return [...parent.querySelectorAll(selector)];
}

/** Returns an element's text, with `|` around each of its labels. */
export function textOf(element: Element | null): string {
  const parts = [...(element?.childNodes ?? [])].map((node) =>
    node instanceof Element ? textOf(node) : (node.nodeValue ?? ''),
  );
  return `|${parts.join('')}|`.replaceAll(/\s/g, ' ').replaceAll(/ ?\|[| ]*/g, '|');
}

export function numberAt(element: Element, attribute: string): number {
  return Number(element.getAttribute(attribute));
}

/** Reads a count such as `1,200`. */
export function countIn(text = ''): number {
  return Number(text.replaceAll(',', ''));
}

/** Checks a label that must match at least one of the statements, so that a new kind of label cannot go unchecked. */
export function checkLabel<Of>(statements: readonly Statement<Of>[], text: string, subject: Of): void {
  check(
    statements.some(([pattern]) => text.match(pattern) !== null),
    'every label is checked',
    text,
  );
  checkStatements(statements, text, subject);
}
