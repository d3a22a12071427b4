import { codecsFor, loadCodecs } from '../compression/load-codecs.ts';
import { mentionsZstd } from '../compression/mentions-zstd.ts';
import { serveHistory } from '../workers/history.ts';
import type { FromHistory, ToHistory } from '../workers/messages.ts';
import type { FromViewPort, ToHistoryWorker, ToViewPort } from '../api/messages.ts';
import { RunPublisher } from './run-publisher.ts';
import { portOf } from '../workers/worker-port.ts';
import { lazyCode, withLazyCode, type LazyCode } from '../workers/lazy-code.ts';
import { LAZY_PROGRAMS } from '../workers/load-programs.ts';
import { needsPanels } from './panel-messages.ts';
import { KRAFT_PROGRAMS } from '../../engine/machine/programs/kraft.ts';
import { CLIENT_PROGRAMS } from '../../engine/machine/programs/clients.ts';
import type { ProgramGroup, Programs } from '../../engine/machine/process-kinds.ts';

const ZSTD = lazyCode(loadCodecs);
const LOAD = lazyCode(async () => (await import('../../projection/load/load-history.ts')).newLoadHistory);
const PANELS = lazyCode(async () => (await import('./watched-panels.ts')).watchedPanels);

/** The parts of the Worker scope that the history Worker uses. */
export interface HistoryScope {
  readonly answer: (question: number) => void;
  /** Terminates the Worker with an error that is reported to the page. */
  readonly die: (error: unknown) => void;
}

/**
 * Implements the history Worker and returns the handler for the page's messages. Each run has one channel to its
 * conductor and one to the page, which uses it to poll for view changes and to seek.
 */
export function serveHistoryWorker({ answer, die }: HistoryScope): (message: ToHistoryWorker) => void {
  let channels: readonly MessagePort[] = [];
  return (message) => {
    if ('isFree' in message) {
      for (const channel of channels) {
        channel.onmessage = null;
        channel.close();
      }
      channels = [];
      return answer(message.isFree);
    }
    channels = [message.conductor, message.view];
    const conductor = portOf<FromHistory, ToHistory>(message.conductor, () => message.conductor.close());
    const view = portOf<FromViewPort, ToViewPort>(message.view, () => message.view.close());
    const show = new RunPublisher(
      withLazyCode(view, (request) => (needsPanels(request) ? [PANELS] : null), die),
      (...args) => PANELS.get()(...args),
      (world) => (world.scenario.cluster.hardware === undefined ? null : LOAD.get()(world)),
    );
    // The channel buffers messages until a listener is attached.
    codecsFor({ usesZstd: false })
      .then((codecs) => serveHistory(withLazyCode(conductor, neededByRun, die), show, { codecs, programsOf }))
      .catch(die);
  };
}

function neededByRun(message: ToHistory): LazyCode<unknown>[] {
  // Preload the panels once the run plays, so that they do not depend on the network later.
  if (message.type === 'advance') PANELS.preload();
  if (message.type === 'advance' || message.type === 'mark') return [];
  const usesZooKeeper = message.type === 'open' && message.scenario.cluster.mode === 'zookeeper';
  const hasHardware = message.type === 'open' && message.scenario.cluster.hardware !== undefined;
  return [
    ...(usesZooKeeper ? [LAZY_PROGRAMS.zookeeper] : []),
    ...(hasHardware ? [LOAD] : []),
    ...(mentionsZstd(message) ? [ZSTD] : []),
  ];
}

/** The programs of a first visit come with this Worker, so that their download does not wait for the run to open. */
function programsOf(group: ProgramGroup): Programs {
  if (group === 'zookeeper') return LAZY_PROGRAMS.zookeeper.get();
  return group === 'kraft' ? KRAFT_PROGRAMS : CLIENT_PROGRAMS;
}
