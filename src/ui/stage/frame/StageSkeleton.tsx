import { useMemo } from 'react';
import type { Size } from '../../interactions/use-size.ts';
import { fitStage, layoutStage } from '../../layout/stage-layout.ts';
import type { Rect } from '../../layout/geometry.ts';
import { consumerHeight, PRODUCER_HEIGHT } from '../shared/client-sizes.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';

/** The machines of the default scenario, so that the layout does not shift when it loads. */
const DEFAULT_NODES = {
  brokers: [1, 2, 3].map((brokerId) => ({ host: brokerHost(brokerId), brokerId })),
  servers: ['zk1', 'zk2', 'zk3'],
  producers: [{ host: 'producer-1', height: PRODUCER_HEIGHT }],
  consumers: [{ host: 'consumer-1', height: consumerHeight(3) }],
  admins: ['admin'],
  partitions: [],
  focus: null,
};

/** Placeholders for the machines while the run loads. */
export function StageSkeleton({ size }: { readonly size: Size }) {
  const { width, height, strip, cards, left, right } = useMemo(
    () => layoutStage({ ...DEFAULT_NODES, ...fitStage({ ...DEFAULT_NODES, ...size }) }),
    [size],
  );
  const boxes: readonly Rect[] = [strip, ...cards, ...left.boxes, ...right.boxes];
  return (
    <svg
      className="stage skeleton"
      width={size.width}
      height={size.height}
      viewBox={`0 0 ${width} ${height}`}
      aria-hidden="true"
    >
      {boxes.map((box, i) => (
        <rect key={i} x={box.x} y={box.y} width={box.width} height={box.height} rx={12} />
      ))}
    </svg>
  );
}
