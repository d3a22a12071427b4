import type { Finding } from '../../app/code/findings.ts';
import { usePanelStrings } from '../context/playground-context.tsx';
import { shortOrder } from './use-exercise.ts';

/** Names a finding on its record or row. `count` is how often a duplicate is stored. */
export function OrderBadge({
  finding: { kind, isAllowed },
  count,
}: {
  readonly finding: Finding;
  readonly count: number;
}) {
  const { marks } = usePanelStrings().code.results;
  return (
    <span className={isAllowed ? 'code-badge allowed' : 'code-badge'}>
      {kind === 'duplicate' ? `×${count}` : marks[kind]}
    </span>
  );
}

export function MissingOrders({ findings }: { readonly findings: readonly Finding[] }) {
  const { missing } = usePanelStrings().code.results;
  const orders = findings.filter(({ kind }) => kind === 'missing').map(({ order }) => shortOrder(order));
  return orders.length === 0 ? null : <p className="code-missing">{missing(orders.join(', '))}</p>;
}
