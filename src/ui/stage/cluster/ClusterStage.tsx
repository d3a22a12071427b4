import { usePlayground } from '../../context/playground-context.tsx';
import type { DrawingProps } from '../levels.ts';

/** Draws every partition as a row and every broker as a column. */
export function ClusterStage({ size }: DrawingProps) {
  const partitions = usePlayground(({ view }) => view.partitions);
  return (
    <ul data-drawing style={size}>
      {partitions.map(({ key }) => (
        <li key={key}>{key}</li>
      ))}
    </ul>
  );
}
