import { measure } from '../../interactions/measure.ts';
import { fitText } from '../../layout/text-measure.ts';

/** A sample value such as `order #1042` is shortened to its number, and one such as `v-29abcde` loses its padding. */
const SERIAL_VALUE = /^(?:\p{L}+ )+(#[\d-]+) *…?$|^(v\d*-\d+)(?:abc[a-z…]*|[A-Z]{3}[A-Z…]*)$/u;

/** Shortens a sample value to its number, and any other value to the width. */
export function shortValue(value: string, width: number): string {
  const [, number, name] = SERIAL_VALUE.exec(value) ?? [];
  return fitText(number ?? name ?? value, { size: 12 }, { width, measure });
}
