import { codecs } from '../src/runtime/compression/loaded-codecs.ts';
import { serveHistory } from '../src/runtime/workers/history.ts';
import type { FromHistory, Port, ToHistory } from '../src/runtime/workers/messages.ts';
import type { FromViewPort, SeekTarget, ToViewPort } from '../src/runtime/api/messages.ts';
import { RunPublisher } from '../src/runtime/history-worker/run-publisher.ts';
import { firstLook } from '../src/scenario/built-in/first-look.ts';
import { cpuMs, quantile, formatNumber, type Measurement } from './measure.ts';
import { programsOf } from '../src/engine/world/new-world.ts';
import { watchedPanels } from '../src/runtime/history-worker/watched-panels.ts';

const HOUR_US = 3_600_000_000;
const SEEKS = 200;
const STEPS = 200;
const MINUTE_US = 60_000_000;

/** Measures random seeks and small backward steps in the history Worker, over one hour of the default scenario. */
export function measureHistory(print: (text: string) => void): Measurement[] {
  const before = heapMegabytes();
  let looked: Extract<FromViewPort, { type: 'looked' }> | null = null;
  const page = fakePort<FromViewPort, ToViewPort>((message) => {
    if (message.type === 'looked') looked = message;
  });
  const conductor = fakePort<FromHistory, ToHistory>(() => undefined);
  serveHistory(conductor.port, new RunPublisher(page.port, watchedPanels), { codecs, programsOf });
  conductor.give({
    type: 'open',
    request: 1,
    line: 0,
    scenario: firstLook,
    seed: firstLook.seed,
    commands: [],
    atUs: MINUTE_US,
  });
  for (let atUs = MINUTE_US; atUs < HOUR_US; atUs += 1_000_000) {
    conductor.give({ type: 'advance', toUs: atUs + 1_000_000 });
    page.give({ type: 'want' });
  }
  const heap = heapMegabytes() - before;
  const look = (at: SeekTarget): number => cpuMs(() => page.give({ type: 'look', at }));
  // Times spread over the hour, in scattered order.
  const seeks = Array.from({ length: SEEKS }, (_, i) =>
    look({ kind: 'moment', atUs: (i * 0.618034 * HOUR_US) % HOUR_US }),
  );
  look({ kind: 'moment', atUs: HOUR_US / 2 });
  const steps = Array.from({ length: STEPS }, (_, i) =>
    look({ kind: 'moment', atUs: HOUR_US / 2 - (i + 1) * 250_000 }),
  );
  const kept = (looked as Extract<FromViewPort, { type: 'looked' }> | null)?.kept;
  print(
    `history: ${kept?.checkpointCount ?? 0} moments kept, said to take ${formatNumber((kept?.bytes ?? 0) / 1e6)} MB, at most ${formatNumber((kept?.longestGapUs ?? 0) / 1e6)} s apart`,
  );
  print(
    `history: seek p50 ${formatNumber(quantile(seeks, 0.5))}, p99 ${formatNumber(quantile(seeks, 0.99))} ms; step back p50 ${formatNumber(quantile(steps, 0.5))} ms`,
  );
  return [
    { name: 'an hour of the default scene: heap', value: heap, unit: 'MB' },
    {
      name: 'an hour of the default scene: seek, p95',
      value: quantile(seeks, 0.95),
      unit: 'ms',
    },
    {
      name: 'an hour of the default scene: step back, p95',
      value: quantile(steps, 0.95),
      unit: 'ms',
    },
  ];
}

/** Creates a port whose other end is the benchmark. */
function fakePort<Out, In>(
  take: (message: Out) => void,
): { readonly port: Port<Out, In>; readonly give: (message: In) => void } {
  let handle: (message: In) => void = () => undefined;
  return {
    port: { post: (message) => take(message), onMessage: (how) => (handle = how), close: () => undefined },
    give: (message) => handle(message),
  };
}

/** Includes array buffers, because arena bytes are outside the JavaScript heap. */
function heapMegabytes(): number {
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1e6;
}
