import { WRITE_BUDGET_BYTES, writtenBytes } from '../src/app/memory-budget.ts';
import { newLoadHistory } from '../src/projection/load/load-history.ts';
import { programsOf } from '../src/engine/world/new-world.ts';
import { applyDelta } from '../src/projection/apply-delta.ts';
import { EMPTY_VIEW } from '../src/projection/view.ts';
import type { FromViewPort, ToViewPort } from '../src/runtime/api/messages.ts';
import { codecs } from '../src/runtime/compression/loaded-codecs.ts';
import { RunPublisher } from '../src/runtime/history-worker/run-publisher.ts';
import { watchedPanels } from '../src/runtime/history-worker/watched-panels.ts';
import { serveHistory } from '../src/runtime/workers/history.ts';
import type { FromHistory, Port, ToHistory } from '../src/runtime/workers/messages.ts';
import { heaviestLessonScenario } from './bench-scenario.ts';
import { cpuMs, type Measurement } from './measure.ts';
import { heapMegabytes } from './memory.ts';

const VIEW_INTERVAL_US = 80_000;
const OPENS_US = 10_000_000;
const STORY = {
  stage: 'cluster',
  focus: 'orders-0',
  topics: ['orders'],
  clients: null,
  followsSamples: false,
} as const;

/** Plays the heaviest lesson for 15 virtual minutes in the history Worker's code, watched as Cluster watches it. */
export function measureLoadedHistory(): Measurement[] {
  let view = EMPTY_VIEW;
  const onView = (message: FromViewPort): void => {
    if (message.type === 'batch') message.messages.forEach(onView);
    else if (message.type === 'delta') view = applyDelta(view, message.delta);
  };
  const page = directPort<FromViewPort, ToViewPort>(onView);
  const conductor = directPort<FromHistory, ToHistory>((message) => {
    if (message.type === 'failed') throw new Error(message.stack);
  });
  serveHistory(conductor.port, new RunPublisher(page.port, watchedPanels, newLoadHistory), { codecs, programsOf });
  const scenario = heaviestLessonScenario();
  const commands = scenario.commands.map(({ atMs, command }) => ({ atUs: atMs * 1000, command }));
  conductor.send({ type: 'open', request: 1, line: 0, scenario, seed: 1, commands, atUs: OPENS_US });
  page.send({ type: 'watchMessages', which: 'ofAdmins' });
  page.send({ type: 'watchStory', watch: STORY });
  let nowUs = OPENS_US;
  return [5, 10, 15].flatMap((minutes) => {
    const fromUs = nowUs;
    const ms = cpuMs(() => {
      while (nowUs < minutes * 60_000_000) {
        conductor.send({ type: 'advance', toUs: (nowUs += VIEW_INTERVAL_US) });
        page.send({ type: 'want' });
      }
    });
    const name = `lesson under load, until minute ${minutes}`;
    return [
      { name: `${name}: history's CPU for a virtual second`, value: (ms * 1e6) / (nowUs - fromUs), unit: 'ms' },
      { name: `${name}: history's heap`, value: heapMegabytes(), unit: 'MB' },
      { name: `${name}: used of the memory limit`, value: (100 * writtenBytes(view)) / WRITE_BUDGET_BYTES, unit: '%' },
    ];
  });
}

/** Returns a port that delivers each message at once, so that `cpuMs` covers the work. */
function directPort<Out, In>(post: (message: Out) => void): { port: Port<Out, In>; send(message: In): void } {
  let handle: ((message: In) => void) | undefined;
  return {
    port: { post, onMessage: (handler) => (handle = handler), close: () => undefined },
    send: (message) => handle?.(message),
  };
}
