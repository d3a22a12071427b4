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
  const strings = useStrings();
  const now = usePlayground(({ view }) => stateEvent(view.events, transactionalId, Infinity));
  const before = usePlayground(({ view }) => (now === null ? null : stateEvent(view.events, transactionalId, now.id)));
  const entry = now?.event.type === 'TransactionStateChanged' ? now.event.state : null;
  const from = before?.event.type === 'TransactionStateChanged' ? before.event.state : TRANSACTION_TRANSITIONS.initial;
  return (
    <>
      <StateCard title={strings.charts.manager} chart={TRANSACTION_MANAGER_TRANSITIONS} state={state} />
      {now === null || entry === null ? null : (
        <StateCard
          title={strings.charts.coordinator}
          chart={TRANSACTION_TRANSITIONS}
          state={entry}
          last={{ from, to: entry, atUs: now.atUs }}
        />
      )}
    </>
  );
}

/** Returns the transaction's latest state change before an event. */
function stateEvent(events: readonly EventView[], transactionalId: string, beforeId: number): EventView | null {
  return (
    events.findLast(
      (entry) =>
        entry.id < beforeId &&
        entry.event.type === 'TransactionStateChanged' &&
        entry.event.transactionalId === transactionalId,
    ) ?? null
  );
}
