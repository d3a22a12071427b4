import type { View } from '../../../projection/view.ts';
import type { ProducerView, ConsumerView } from '../../../projection/machines-view.ts';
import { nextOffsetsOf } from '../../../projection/leading-replica.ts';

/** Returns the producer that has the send box: the first that writes to the topic, or else the first. */
export function writerOf({ producers }: Pick<View, 'producers'>, topic: string | undefined): ProducerView | undefined {
  return producers.find((producer) => producer.topic === topic) ?? producers[0];
}

/** Returns the consumer whose progress is shown: the first that has an offset in the partition, or else the first. */
export function readerOf(view: Pick<View, 'consumers' | 'groups'>, key: string): ConsumerView | undefined {
  return (
    view.consumers.find((consumer) => nextOffsetsOf(view, consumer).some((row) => row.key === key)) ?? view.consumers[0]
  );
}

/** Returns the offset that a consumer reads next in a partition, or null if it has none. */
export function nextOffsetIn(view: Pick<View, 'groups'>, consumer: ConsumerView, key: string): number | null {
  return nextOffsetsOf(view, consumer).find((row) => row.key === key)?.position ?? null;
}
