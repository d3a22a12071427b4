import { measureEngine, measureInvariants, measureWithProjection } from './engine-speed.ts';
import type { Measurement } from './measure.ts';
import { measureBatches, measureCrc } from './batches.ts';
import { measureClients } from './clients.ts';
import { measureHistory } from './history.ts';
import { measureMemory } from './memory.ts';
import { measureOpenLink } from './open-link.ts';
import { measureRebalance } from './rebalance.ts';
import { measureScale } from './scale.ts';
import { measureSearch } from './search.ts';
import { measureSeek } from './seek.ts';
import { measureControlPlanes } from './control-planes.ts';
import { measureLoadedHistory } from './loaded-history.ts';
import { measureChartDelay } from './chart-delay.ts';
import { measureHardware } from './hardware.ts';

/**
 * Runs the measurement named on the command line. It prints progress to stdout, and the results as JSON on the last
 * line.
 */
const MEASUREMENTS: Readonly<
  Record<string, (print: (text: string) => void) => readonly Measurement[] | Promise<readonly Measurement[]>>
> = {
  classroom: (print) => measureEngine('classroom', print),
  kafka: (print) => measureEngine('kafka', print),
  'invariants-classroom': () => [measureInvariants('classroom')],
  'invariants-kafka': () => [measureInvariants('kafka')],
  'watched-classroom': (print) => [measureWithProjection('classroom', print)],
  'watched-kafka': (print) => [measureWithProjection('kafka', print)],
  'control-planes': measureControlPlanes,
  hardware: measureHardware,
  'loaded-history': measureLoadedHistory,
  'chart-delay': measureChartDelay,
  search: measureSearch,
  memory: measureMemory,
  clients: measureClients,
  'open-link': measureOpenLink,
  rebalance: measureRebalance,
  scale: measureScale,
  seek: measureSeek,
  history: measureHistory,
  batches: measureBatches,
  crc: measureCrc,
};

const measure = MEASUREMENTS[process.argv[2] ?? ''];
if (measure === undefined) throw new Error(`one of ${Object.keys(MEASUREMENTS).join(', ')}`);
const lines = await measure((text) => process.stdout.write(`${text}\n`));
process.stdout.write(`${JSON.stringify(lines)}\n`);
