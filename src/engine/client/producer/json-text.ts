import { drawAt } from '../../kernel/random.ts';

const WORD_FIELDS = Object.entries({
  status: ['created', 'paid', 'shipped', 'returned'],
  city: ['berlin', 'seoul', 'lagos', 'lima', 'austin', 'sydney'],
  channel: ['mobile', 'desktop', 'kiosk', 'partner'],
  payment: ['card', 'voucher', 'invoice', 'wallet'],
  category: ['books', 'garden', 'kitchen', 'outdoor', 'music', 'toys'],
  delivery: ['express', 'standard', 'pickup', 'freight'],
});
const NUMBER_FIELDS = ['userId', 'itemId', 'amount', 'latencyMs'];

/**
 * Returns the start of a sequence of JSON objects, which depends only on the key. Like typical events, they mix repeated
 * field names and words with random numbers and ids, so lz4 leaves about a half of them and gzip about a third.
 */
export function jsonText({ key, length }: { readonly key: number; readonly length: number }): string {
  let text = '';
  let drawCount = 0;
  const draw = (): number => drawAt(key, drawCount++);
  const id = (): string => draw().toString(36);
  while (text.length < length) {
    const ids = `"traceId":"${id()}${id()}${id()}${id()}${id()}","session":"${id()}${id()}${id()}"`;
    const numbers = NUMBER_FIELDS.map((name) => `"${name}":${draw() % 100_000}`);
    const words = WORD_FIELDS.map(([name, values]) => `"${name}":"${values[draw() % values.length]}"`);
    text += ` {${ids},${numbers.join(',')},${words.join(',')}}`;
  }
  return text.slice(0, length);
}
