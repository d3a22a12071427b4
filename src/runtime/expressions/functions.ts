import type { EvaluationContext } from './evaluation-context.ts';
import { CLIENT_FUNCTIONS } from './clients.ts';
import { CLUSTER_FUNCTIONS } from './cluster.ts';
import { FAILOVER_FUNCTIONS } from './failover.ts';
import { EVENT_FUNCTIONS } from './events.ts';
import { LOAD_FUNCTIONS } from './load.ts';
import { LOG_FILE_FUNCTIONS } from './log-files.ts';
import { PARTITION_FUNCTIONS } from './partitions.ts';
import { isList, type Scalar, type Value } from './value.ts';
import { SHARE_GROUP_FUNCTIONS } from './share-groups.ts';

/** A function that expressions can call. */
export interface ExpressionFunction {
  readonly min: number;
  readonly max: number;
  /** The number of leading arguments that are event patterns (see `pattern.ts`). */
  readonly pattern?: number;
  /** The arguments are never null, because a call with a null argument evaluates to null. */
  readonly read: (evidence: EvaluationContext, given: readonly (Scalar | readonly Scalar[])[]) => Value;
}

const VALUE_FUNCTIONS = {
  size: { min: 1, max: 1, read: (_, [list]) => (list !== undefined && isList(list) ? list.length : null) },
  duplicates: {
    min: 1,
    max: 1,
    read: (_, [list]) => (list !== undefined && isList(list) ? list.length - new Set(list).size : null),
  },
  has: {
    min: 2,
    max: 2,
    read: (_, [list, item]) =>
      list !== undefined && isList(list) && !isList(item ?? null) ? list.includes(item as Scalar) : null,
  },
  min: { min: 2, max: 2, read: (_, [a, b]) => numbers(a, b, Math.min) },
  max: { min: 2, max: 2, read: (_, [a, b]) => numbers(a, b, Math.max) },
  ceil: { min: 1, max: 1, read: (_, [x]) => (typeof x === 'number' ? Math.ceil(x) : null) },
  round: {
    min: 1,
    max: 2,
    read: (_, [x, digits = 0]) =>
      numbers(x, digits, (value, places) => Math.round(value * 10 ** places) / 10 ** places),
  },
} satisfies Readonly<Record<string, ExpressionFunction>>;

function numbers(a: Value | undefined, b: Value | undefined, of: (a: number, b: number) => number): Value {
  return typeof a === 'number' && typeof b === 'number' ? of(a, b) : null;
}

export const FUNCTIONS = {
  ...PARTITION_FUNCTIONS,
  ...LOG_FILE_FUNCTIONS,
  ...CLUSTER_FUNCTIONS,
  ...CLIENT_FUNCTIONS,
  ...SHARE_GROUP_FUNCTIONS,
  ...EVENT_FUNCTIONS,
  ...FAILOVER_FUNCTIONS,
  ...LOAD_FUNCTIONS,
  ...VALUE_FUNCTIONS,
} satisfies Readonly<Record<string, ExpressionFunction>>;

export type FunctionName = keyof typeof FUNCTIONS;

export function functionOf(name: FunctionName): ExpressionFunction {
  return FUNCTIONS[name];
}

export function isFunctionName(name: string): name is FunctionName {
  return Object.hasOwn(FUNCTIONS, name);
}
