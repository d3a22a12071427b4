import type { Finding } from '../../app/code/findings.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { shortOrder } from './use-exercise.ts';

interface OrderBadgeProps {
  readonly finding: Finding;
  /** How often a duplicate is stored. */
  readonly count: number;
  /** Whether the committed offset has passed the order. */
  readonly isPassed?: boolean;
}

/** Names a finding on its record or row. */
export function OrderBadge({ finding: { kind, isAllowed }, count, isPassed = false }: OrderBadgeProps) {
  const { marks } = usePanelStrings().code.results;
  const text = kind === 'duplicate' ? `×${count}` : marks[kind === 'missing' && isPassed ? 'skipped' : kind];
  return <span className={isAllowed ? 'code-badge allowed' : 'code-badge'}>{text}</span>;
}

export function MissingOrders({ findings }: { readonly findings: readonly Finding[] }) {
  const { missing } = usePanelStrings().code.results;
  const orders = findings.filter(({ kind }) => kind === 'missing').map(({ order }) => shortOrder(order));
  return orders.length === 0 ? null : <p className="code-missing">{missing(orders.join(', '))}</p>;
}
