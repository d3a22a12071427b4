import { utf8Encode } from '../../engine/kernel/bytes.ts';
import { drawAt, scaleDraw } from '../../engine/kernel/random.ts';
import type { CodecSample } from '../../scenario/links/view-state.ts';

/** The user's text is compared up to this length, so that a large paste does not stall the page. */
export const MAX_TEXT_LENGTH = 100_000;

/** Each sample has more values than one batch can hold. */
const VALUE_COUNT = 256;
const RANDOM_VALUE_BYTES = 100;
const CITIES = ['Seoul', 'Tokyo', 'Cairo', 'Lima', 'Oslo', 'Nairobi', 'Toronto'];
const ITEMS = ['green tea', 'notebook', 'umbrella', 'desk lamp', 'rice cooker', 'socks'];
const STATUSES = ['placed', 'paid', 'shipped'];
const PATHS = ['/orders', '/orders/17', '/cart', '/checkout', '/login'];

/** Returns the values of a sample's records, which are the same on every visit. `own` has one for each line of the text. */
export function sampleValues(sample: CodecSample, ownText: string): readonly Uint8Array[] {
  if (sample === 'own') return linesOf(ownText).map((line) => utf8Encode(line));
  return Array.from({ length: VALUE_COUNT }, (_, index) => GENERATORS[sample](index));
}

/** Returns the lines that are not blank. */
function linesOf(text: string): readonly string[] {
  return text
    .slice(0, MAX_TEXT_LENGTH)
    .split(/[\r\n]/)
    .filter((line) => line.trim() !== '');
}

const GENERATORS: Readonly<Record<Exclude<CodecSample, 'own'>, (index: number) => Uint8Array>> = {
  json: (index) => utf8Encode(order(index)),
  logs: (index) => utf8Encode(logLine(index)),
  random: (index) => Uint8Array.from({ length: RANDOM_VALUE_BYTES }, (_, at) => drawer(index)(at, 256)),
};

/** Returns a function that draws the numbered field of one value, as an integer below a bound. */
function drawer(index: number): (field: number, bound: number) => number {
  const key = drawAt(0, index);
  return (field, bound) => scaleDraw(drawAt(key, field), bound);
}

function order(index: number): string {
  const draw = drawer(index);
  return JSON.stringify({
    orderId: 100_035 + index,
    customer: `c-${draw(0, 10_000)}`,
    city: CITIES[draw(1, CITIES.length)],
    item: ITEMS[draw(2, ITEMS.length)],
    price: 100 + draw(3, 9900),
    status: STATUSES[draw(4, STATUSES.length)],
  });
}

function logLine(index: number): string {
  const draw = drawer(index);
  const second = String(Math.floor(index / 5)).padStart(2, '0');
  const request = `GET ${PATHS[draw(2, PATHS.length)] ?? '/'} HTTP/1.1`;
  return `10.0.${draw(0, 4)}.${draw(1, 200)} - - [14/Nov/2023:22:13:${second} +0000] "${request}" 200 ${1000 + draw(3, 9000)}`;
}
