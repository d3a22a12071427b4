import type { TransactionView } from '../../../projection/producer/producer-view.ts';
import { Pairs, type Pair } from '../../components/Pairs.tsx';
import { useSend } from '../../menus/use-send.ts';
import { mayCall, TRANSACTION_CALLS } from './transaction-calls.ts';
import { TransactionCharts } from './TransactionCharts.tsx';
import { TransactionOffsets } from './TransactionOffsets.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { useGuard } from '../../components/use-guard.ts';

/** Shows a transactional producer's state and partitions, with controls to begin and end a transaction. */
export function TransactionSection({
  host,
  transaction,
}: {
  readonly host: string;
  readonly transaction: TransactionView;
}) {
  const guard = useGuard();
  const strings = usePanelStrings();
  const send = useSend();
  const { clients, stage } = strings;
  const { state, partitions, pendingPartitions, coordinator, lastError, request, transactionalId } = transaction;
  const rows: Pair[] = [
    [clients.transactionState, state, 'mono'],
    [clients.coordinator, coordinator === null ? clients.coordinatorUnknown : stage.broker(coordinator)],
    [
      clients.txnPartitions,
      [...partitions.toSorted(), ...pendingPartitions.map((key) => `(${key})`)].join(' ') || '–',
      'mono',
    ],
    [clients.txnRequest, request ?? '–', 'mono'],
  ];
  if (lastError !== null) rows.push([strings.details.lastError, lastError, 'mono']);
  return (
    <section className="stack sec">
      <h3>
        {clients.transaction}
        <small className="mono">{transactionalId}</small>
      </h3>
      <Pairs rows={rows} />
      <div className="actions">
        {TRANSACTION_CALLS.map((call) => (
          <button
            key={call}
            type="button"
            className="btn"
            disabled={!mayCall(state, call)}
            {...guard('clients')}
            onClick={() => send([{ type: `${call}Transaction`, client: host }])}
          >
            {clients[call]}
          </button>
        ))}
      </div>
      <TransactionCharts transaction={transaction} />
      <TransactionOffsets host={host} isOpen={state === 'IN_TRANSACTION'} />
    </section>
  );
}
