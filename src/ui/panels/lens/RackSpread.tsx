import { useMemo } from 'react';
import { brokerOutlines } from '../../../app/store/selectors.ts';
import { rackSpread } from '../../../projection/topics/rack-spread.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { NoWrapNames } from '../../components/NoWrapNames.tsx';

/** The maximum number of partitions listed. */
const SHOWN = 12;

/** Shows the racks of a topic's replicas, if brokers have racks. */
export function RackSpread({ topic }: { readonly topic: string }) {
  const strings = useStrings();
  const brokers = usePlayground(brokerOutlines);
  const partitions = usePlayground((state) => state.view.partitions);
  const spread = useMemo(() => rackSpread(brokers, partitions, topic), [brokers, partitions, topic]);
  if (spread === null) return null;
  const { racks, rows, poor } = spread;
  return (
    <section className="sec">
      <h3>{strings.operator.spread(topic)}</h3>
      <table className="grid racks">
        <thead>
          <tr>
            <th scope="col">{strings.details.replica}</th>
            {racks.map((rack) => (
              <th key={rack ?? ''} scope="col">
                {rack === null ? strings.operator.noRack : strings.stage.rack(rack)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, SHOWN).map((row) => (
            <tr key={row.key}>
              <th scope="row">{row.key}</th>
              {row.replicas.map((ids, i) => (
                <td key={i}>
                  {ids.map((id) => (
                    <span key={id} className={id === row.leader ? 'rack-replica leads' : 'rack-replica'}>
                      {id}
                    </span>
                  ))}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > SHOWN ? <p className="note">{strings.stage.more(rows.length - SHOWN)}</p> : null}
      {poor.length > 0 ? (
        <p className="outlook bad">
          <NoWrapNames text={strings.operator.spreadPoor(poor.slice(0, SHOWN).join(', '))} />
        </p>
      ) : null}
      {poor.length === 0 && spread.minRacks > 1 ? (
        <p className="note">{strings.operator.spreadGood(spread.minRacks)}</p>
      ) : null}
    </section>
  );
}
