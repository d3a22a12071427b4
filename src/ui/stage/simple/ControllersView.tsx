import { minIsrOf } from '../../../projection/min-isr.ts';
import type { PartitionView } from '../../../projection/view.ts';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';

/** Shows the partition's state as the control plane has committed it. A broker may not have learned it yet. */
export function ControllersView({ partition }: { readonly partition: PartitionView }) {
  const { stage } = useStrings();
  const { details } = stage.simple;
  const mode = usePlayground(({ view }) => view.run.mode);
  const minIsr = usePlayground(({ view }) => minIsrOf(view, partition));
  const { leader, leaderEpoch, isr, elr } = partition;
  const idsOf = (ids: readonly number[]): string =>
    ids.length === 0 ? details.none : `[${ids.toSorted((a, b) => a - b).join(', ')}]`;
  const rows = [
    [stage.simple.roles.leader, leader === null || leader < 0 ? details.none : details.broker(leader)],
    [details.epochs, leader === null ? details.none : leaderEpoch],
    [details.isr(minIsr), idsOf(isr)],
    ...(mode === 'kraft' ? [['ELR', idsOf(elr ?? [])] as const] : []),
  ] as const;
  return (
    <section className="simple-card controllers-view" aria-label={details.viewOf[mode]}>
      <h2>{details.viewOf[mode]}</h2>
      <dl>
        {rows.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
