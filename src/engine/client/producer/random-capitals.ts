import { utf8Decode } from '../../kernel/bytes.ts';
import { drawAt } from '../../kernel/random.ts';

const CAPITAL_A = 65;
const LETTER_COUNT = 26;
/** The 31 bits that are used of each draw are enough for five evenly distributed letters. */
const LETTERS_PER_DRAW = 5;

/** Returns random letters from A to Z, which depend only on the key (ProducerPerformance.generateRandomPayload). */
export function randomCapitals({ key, length }: { readonly key: number; readonly length: number }): string {
  const bytes = new Uint8Array(length);
  for (let start = 0; start < length; start += LETTERS_PER_DRAW) {
    let digits = drawAt(key, start) >>> 1;
    for (let i = start; i < Math.min(length, start + LETTERS_PER_DRAW); i++) {
      bytes[i] = CAPITAL_A + (digits % LETTER_COUNT);
      digits = (digits / LETTER_COUNT) | 0;
    }
  }
  return utf8Decode(bytes);
}
