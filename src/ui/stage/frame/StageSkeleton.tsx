import { useMemo } from 'react';
import type { Size } from '../../interactions/use-size.ts';
import { clamp, type Rect } from '../../layout/geometry.ts';
import { layoutSimple, simpleFormOf } from '../../layout/simple-layout.ts';
import { brokerHost } from '../../../engine/metadata/hosts.ts';

/** The brokers of the default cluster, so that the layout does not shift when it loads. */
const DEFAULT_BROKERS = [1, 2, 3].map((brokerId) => ({ host: brokerHost(brokerId), hasReplica: true }));

/** Placeholders for the machines while the run loads. */
export function StageSkeleton({ size }: { readonly size: Size }) {
  const { x, width, height, boxes } = useMemo(() => skeletonOf(size), [size]);
  return (
    <svg
      className="stage skeleton"
      width={size.width}
      height={size.height}
      viewBox={`${x} 0 ${width} ${height}`}
      aria-hidden="true"
    >
      {boxes.map((box, i) => (
        <rect key={i} x={box.x} y={box.y} width={box.width} height={box.height} rx={12} />
      ))}
    </svg>
  );
}

interface Skeleton extends Size {
  readonly x: number;
  readonly boxes: readonly Rect[];
}

const SIMPLE_PRODUCER_HEIGHT = 108;

function skeletonOf(size: Size): Skeleton {
  // The style sheet gives Replicas this padding.
  const padding = Math.max(clamp(0.04 * size.width - 30, 10, 24), (size.width - 1560) / 2);
  const { cards, producer, consumer, strip } = layoutSimple({
    width: size.width - 2 * padding,
    height: size.height - 4,
    form: simpleFormOf(size.width),
    brokers: DEFAULT_BROKERS,
    leader: brokerHost(1),
    hasPosts: false,
    detailRows: 0,
  });
  const clients = [
    { ...producer, height: Math.min(producer.height, SIMPLE_PRODUCER_HEIGHT) },
    { ...consumer, height: Math.max(0, consumer.height - 36) },
  ];
  return { ...size, x: -padding, boxes: [strip, ...cards, ...clients] };
}
