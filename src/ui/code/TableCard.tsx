import { useEffect, useRef } from 'react';
import { isSamePlace, orderCount, type Finding } from '../../app/code/findings.ts';
import { hasUniqueIndex, orderIdOf, type TableName } from '../../projection/application-code.ts';
import type { Row } from '../../engine/client/database/database-state.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { MissingOrders, OrderBadge } from './OrderMarks.tsx';
import { shortOrder, useClock, useDerived, useExerciseState } from './use-exercise.ts';

const MAX_SHOWN_ROWS = 100;
const MAX_SHOWN_ITEMS = 6;
const NO_ROWS: readonly Row[] = [];

/** Shows a table's committed rows, and below them those of open transactions. */
export function TableCard({ table, findings }: { readonly table: TableName; readonly findings: readonly Finding[] }) {
  const strings = usePanelStrings().code.results;
  const rows = usePlayground(({ view }) => view.applications?.tables[table] ?? NO_ROWS);
  const pending = useDerived(({ view }) =>
    (view.applications?.uncommitted ?? []).filter((one) => one.op === 'insert' && one.table === table),
  );
  const isUnique = useExerciseState(({ code }) => hasUniqueIndex(code.program, table));
  const own = findings.filter(({ place }) => isSamePlace(place, { table }));
  const clock = useClock();
  const body = useRef<HTMLDivElement>(null);
  const rowCount = rows.length + pending.length;
  useEffect(() => {
    if (rowCount > 0) body.current?.scrollTo({ top: body.current.scrollHeight });
  }, [rowCount]);
  const name = `${strings.table} ${table}`;
  return (
    <section className="code-card code-table" aria-label={name}>
      <header>
        <Icon name="database" size={15} />
        <h3>{name}</h3>
        <span className="code-aside">{strings.outsideKafka}</span>
      </header>
      <div ref={body} className="code-rows" role="group" aria-label={table} tabIndex={0}>
        <table>
          <thead lang="en">
            <tr>
              <th>id</th>
              <th>order_id</th>
              <th>{table === 'bills' ? 'billed_at' : 'created_at'}</th>
            </tr>
          </thead>
          <tbody>
            {rows.slice(-MAX_SHOWN_ROWS).map(({ id, order, atUs }) => {
              const finding = own.find((one) => one.order === order);
              return (
                <tr key={id} data-broken={finding?.isAllowed === false ? '' : undefined}>
                  <td>{id}</td>
                  <td>
                    {orderIdOf(order)}{' '}
                    {finding && (
                      <OrderBadge finding={finding} count={rows.filter((row) => row.order === order).length} />
                    )}
                  </td>
                  <td>{clock(atUs)}</td>
                </tr>
              );
            })}
            {pending.slice(-MAX_SHOWN_ROWS).map(({ order }, i) => (
              <tr key={`pending ${i}`} className="pending">
                <td>–</td>
                <td>{orderIdOf(order)}</td>
                <td>{strings.states.uncommitted}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <MissingOrders findings={own} />
      {table === 'bills' ? (
        <p className="code-aside">
          {strings.billCount(
            rows.length,
            orderCount(
              rows.map(({ order }) => order),
              findings,
              { table },
            ),
          )}
          {isUnique ? ` · ${strings.hasUniqueIndex}` : ''}
        </p>
      ) : rowCount === 0 ? (
        <p className="code-aside">{strings.noRows}</p>
      ) : null}
    </section>
  );
}

/** Shows the orders that a crash would take with it: the pool's tasks, or the producer's unfinished sends. */
export function MemoryCard({ of }: { readonly of: 'pool' | 'unsent' }) {
  const strings = usePanelStrings().code.results;
  const items = useDerived(({ view }) =>
    (view.applications?.instances ?? []).flatMap(
      ({ execution }): { order: string; state: keyof typeof strings.items }[] =>
        of === 'pool'
          ? (execution?.tasks ?? []).map(({ order, thread }) => ({
              order,
              state: thread === null ? 'queued' : 'running',
            }))
          : (execution?.unsent ?? []).map(({ order, isInFlight }) => ({
              order,
              state: isInFlight ? 'inFlight' : 'waiting',
            })),
    ),
  );
  return (
    <section className="code-card code-memory" aria-label={strings[of]}>
      <header>
        <Icon name="hourglass" size={15} />
        <h3>{strings[of]}</h3>
        <span className="code-aside">{strings.inMemory}</span>
      </header>
      <ul>
        {items.slice(0, MAX_SHOWN_ITEMS).map(({ order, state }, i) => (
          <li key={i} data-state={state}>
            <b>{shortOrder(order)}</b> {strings.items[state]}
          </li>
        ))}
        {items.length > MAX_SHOWN_ITEMS ? <li>{strings.more(items.length - MAX_SHOWN_ITEMS)}</li> : null}
        {items.length === 0 ? <li>{strings.nothing}</li> : null}
      </ul>
    </section>
  );
}
