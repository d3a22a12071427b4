import type { CodecName } from '../../engine/kernel/codecs.ts';
import type { ProducerView } from '../../projection/machines-view.ts';

/** Returns the run's producer that uses a codec, if any. Among several, it prefers one that is named after the codec. */
export function producerWith(producers: readonly ProducerView[], codec: CodecName): ProducerView | undefined {
  const users = producers.filter(({ compression }) => compression?.codec === codec);
  return users.find(({ name }) => name === codec) ?? users[0];
}
