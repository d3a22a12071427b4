import type { PartitionView } from '../../../projection/view.ts';
import { usePage, useStrings } from '../../context/playground-context.tsx';

const PITCH = 24;

/** Shows a partition's replicas in fixed positions. Clicking one explains why it is in or out of the ISR. */
export function IsrRings({ partition }: { readonly partition: PartitionView }) {
  const { playground } = usePage();
  const strings = useStrings();
  const { key, isr, replicas, adding } = partition;
  return [...new Set([...isr, ...replicas])]
    .toSorted((a, b) => a - b)
    .map((id, place) => {
      const look = isr.includes(id) ? 'in' : adding.includes(id) ? 'coming' : 'out';
      const state = strings.stage.roleNames[look === 'in' ? 'isr' : look];
      return (
        <button
          key={id}
          type="button"
          className={`ring ${look}`}
          style={{ transform: `translateX(${place * PITCH}px)`, marginRight: place * PITCH }}
          title={`${strings.why.ask} ${state}`}
          aria-label={`${strings.why.ask} ${strings.stage.broker(id)}, ${state}`}
          onClick={() => playground.requestExplanation({ kind: 'replica', key, brokerId: id })}
        >
          {id}
        </button>
      );
    });
}
