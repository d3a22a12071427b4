import { useMemo } from 'react';
import type { Size } from '../../interactions/use-size.ts';
import { fitStage, layoutStage } from '../../layout/stage-layout.ts';
import { clamp, type Rect } from '../../layout/geometry.ts';
import { layoutSimple, simpleFormOf } from '../../layout/simple-layout.ts';
import { usePlayground } from '../../context/playground-context.tsx';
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
  const isSimple = usePlayground(({ uiState }) => uiState.level === 'simple');
  const { x, width, height, boxes } = useMemo(
    () => (isSimple ? simpleBoxes(size) : detailedBoxes(size)),
    [isSimple, size],
  );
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

function detailedBoxes(size: Size): Skeleton {
  const { width, height, strip, cards, left, right } = layoutStage({
    ...DEFAULT_NODES,
    ...fitStage({ ...DEFAULT_NODES, ...size }),
  });
  return { x: 0, width, height, boxes: [strip, ...cards, ...left.boxes, ...right.boxes] };
}

const SIMPLE_PRODUCER_HEIGHT = 108;

function simpleBoxes(size: Size): Skeleton {
  // The style sheet gives the Simple stage this padding.
  const padding = Math.max(clamp(0.04 * size.width - 30, 10, 24), (size.width - 1560) / 2);
  const { cards, producer, consumer, strip } = layoutSimple({
    width: size.width - 2 * padding,
    height: size.height - 4,
    form: simpleFormOf(size.width),
    brokers: DEFAULT_NODES.brokers.map(({ host }) => ({ host, hasReplica: true })),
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
