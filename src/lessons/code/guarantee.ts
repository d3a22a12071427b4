import { isValidOrder, orderIdOf } from '../../engine/protocol/database-messages.ts';
import type { Place, Rule } from '../format/code-exercise.ts';
import type { Violation } from './check-result.ts';

/** What a run has left behind. The comparison with Java fills this in from a real cluster and database. */
export interface Results {
  /** The orders that the application was given, in their order. */
  readonly input: readonly string[];
  readonly ordersIn: (place: Place) => readonly string[];
  /** The number of customers whose request may have been lost with a crash, and who saw it fail. */
  readonly lostRequests: number;
}

/** Returns the first way in which the results break the rules, or null. */
export function findViolation(rules: readonly Rule[], results: Results): Violation | null {
  for (const rule of rules) {
    const place: Place = 'table' in rule ? { table: rule.table } : { topic: rule.topic };
    const found = checkRule(rule, results, results.ordersIn(place));
    if (found !== null) return { ...found, place };
  }
  return null;
}

function checkRule(rule: Rule, results: Results, actual: readonly string[]): Omit<Violation, 'place'> | null {
  const expected = expectedOrders(rule, results);
  const [expectedIds, actualIds] = [expected.map(orderIdOf), actual.map(orderIdOf)];
  const ranks = actualIds.map((id) => expectedIds.indexOf(id));
  const isFirst = (i: number): boolean => actualIds.indexOf(actualIds[i] ?? '') === i;
  const excused = 'table' in rule && rule.table === 'orders' ? results.lostRequests : 0;
  const candidates: readonly (readonly [Violation['kind'], string | undefined])[] = [
    ['unexpected', actual.find((_, i) => ranks[i] === -1)],
    ['reordered', actual.find((_, i) => rule.inOrder === true && isOvertaken(ranks, i))],
    ['duplicate', actual.find((_, i) => rule.times === 'exactlyOnce' && !isFirst(i))],
    ['missing', expected.filter((order) => !actualIds.includes(orderIdOf(order)))[excused]],
  ];
  const [kind, order] = candidates.find(([, one]) => one !== undefined) ?? [];
  return kind === undefined || order === undefined ? null : { kind, order };
}

/** Returns whether an order first appears after a later one. `ranks` has each stored order's position in the input. */
export function isOvertaken(ranks: readonly number[], index: number): boolean {
  const own = ranks[index] ?? 0;
  return ranks.indexOf(own) === index && ranks.slice(0, index).some((rank) => rank > own);
}

function expectedOrders({ orders }: Rule, { input, ordersIn }: Results): readonly string[] {
  if (orders === 'stored') return ordersIn({ table: 'orders' });
  return orders === 'all' ? input : input.filter((order) => isValidOrder(order) === (orders === 'valid'));
}
