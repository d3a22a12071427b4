import { describe, expect, test } from 'vitest';
import { bytesPerSecond, idleRate } from './replication-quota.ts';
import { NO_RATE, purgeSamples, recordBytes } from './sampled-rate.ts';

const KAFKA_DEFAULTS = { sampleCount: 11, windowMs: 1000 };

/**
 * Each row has the milliseconds to wait, the bytes to record (-1 to measure) and the result of SimpleRate in
 * kafka-clients 3.9.1.
 */
const MEASURED: readonly (readonly [number, number, number | null])[] = [
  [2382, 42407, null],
  [815, 3842, null],
  [14175, 4858, null],
  [845, 48641, null],
  [246, -1, 49036.66361136572],
  [651, 31406, null],
  [756, -1, 33989.19135308246],
  [571, -1, 27665.3633105246],
  [215, -1, 25854.141291108404],
  [468, -1, 22629.264392324094],
  [213, -1, 21413.61916771753],
  [5361, -1, 9104.117520909285],
  [7676, -1, 0],
  [369, -1, 0],
  [599, 22349, null],
  [502, 45441, null],
  [339, -1, 37473.74239911554],
  [3143, -1, 13689.418416801293],
  [791, -1, 11803.935225491903],
  [427, 11796, null],
  [420, 17056, null],
  [9220, -1, 2992.946058091286],
  [181, -1, 2937.7863761327767],
  [605, 7405, null],
  [12, -1, 3473.5581529028545],
  [754, 49904, null],
  [766, 16338, null],
  [805, -1, 23582.132564841497],
  [514, 47876, null],
  [858, 21018, null],
  [447, 19020, null],
  [679, 43756, null],
  [746, -1, 32247.05512800377],
  [472, -1, 30021.494370522003],
  [537, 37193, null],
  [833, -1, 29541.966134730177],
  [256, -1, 28648.552864737154],
  [627, -1, 26672.89925208975],
  [662, 31801, null],
  [883, -1, 25788.38018238225],
  [41, -1, 25689.361303614907],
  [53, 11208, null],
  [421, 25159, null],
  [869, 5882, null],
  [226, -1, 27620.626472384607],
  [81, 30252, null],
  [160, -1, 29636.98513074688],
  [4254, -1, 15107.303010890455],
];

describe('throttled replication rate', () => {
  test("matches Kafka's metric for the same transfers", () => {
    const said: (number | null)[] = [];
    let rate = NO_RATE;
    let nowMs = 1_700_000_000_000;
    for (const [waitMs, bytes] of MEASURED) {
      nowMs += waitMs;
      const at = { ...KAFKA_DEFAULTS, nowMs };
      if (bytes >= 0) rate = recordBytes(rate, bytes, at);
      else rate = purgeSamples(rate, at);
      said.push(bytes >= 0 ? null : Math.round(bytesPerSecond(rate, at) * 1000));
    }
    expect(said).toEqual(MEASURED.map(([, , measured]) => (measured === null ? null : Math.round(measured * 1000))));
  });

  test("averages a leader's first bytes over all windows", () => {
    const at = { ...KAFKA_DEFAULTS, nowMs: 1_700_000_000_000 };
    expect(bytesPerSecond(purgeSamples(recordBytes(idleRate(at), 11_000, at), at), at)).toBe(1000);
    expect(bytesPerSecond(purgeSamples(recordBytes(NO_RATE, 11_000, at), at), at)).toBe(11_000);
  });
});
