import type { TransactionView } from '../../../projection/producer/producer-view.ts';
import { TRANSACTION_TRANSITIONS, TRANSACTION_MANAGER_TRANSITIONS } from '../../../projection/states/machine-charts.ts';
import type { EventView } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { StateCard } from '../states/StateCard.tsx';

/** Shows a transaction's two state machines, the producer's and the coordinator's. */
export function TransactionCharts({
  transaction: { transactionalId, state },
}: {
  readonly transaction: TransactionView;
}) {
  const words = useStrings();
  const now = usePlayground(({ view }) => stateEvent(view.events, transactionalId, Infinity));
  const before = usePlayground(({ view }) => (now === null ? null : stateEvent(view.events, transactionalId, now.id)));
  const told = now?.event.type === 'TransactionStateChanged' ? now.event.state : null;
  const from = before?.event.type === 'TransactionStateChanged' ? before.event.state : TRANSACTION_TRANSITIONS.initial;
  return (
    <>
      <StateCard title={words.charts.manager} chart={TRANSACTION_MANAGER_TRANSITIONS} state={state} />
      {now === null || told === null ? null : (
        <StateCard
          title={words.charts.coordinator}
          chart={TRANSACTION_TRANSITIONS}
          state={told}
          last={{ from, to: told, atUs: now.atUs }}
        />
      )}
    </>
  );
}

/** Returns the transaction's latest state change before an event. */
function stateEvent(events: readonly EventView[], transactionalId: string, beforeId: number): EventView | null {
  return (
    events.findLast(
      (told) =>
        told.id < beforeId &&
        told.event.type === 'TransactionStateChanged' &&
        told.event.transactionalId === transactionalId,
    ) ?? null
  );
}
