import { readdirSync, readFileSync } from 'node:fs';
import type { Browser } from '@playwright/test';

/** CPU time in milliseconds. `rest` is everything else in Chromium, such as painting, storage and compilation. */
export type ThreadTimes = Readonly<Record<'page' | 'history' | 'conductorAndMachines' | 'rest', number>>;

/**
 * Returns a function that reads the CPU time of the threads so far. It needs Linux, and one page that has just replayed
 * a link, because the history Worker is recognized as the busiest one.
 */
export async function threadTimer(browser: Browser): Promise<() => Promise<ThreadTimes>> {
  const devtools = await browser.newBrowserCDPSession();
  const processes = async () => (await devtools.send('SystemInfo.getProcessInfo')).processInfo;
  const renderer = (await processes()).find(({ type, id }) => type === 'renderer' && workerThreadsOf(id).length > 0);
  if (renderer === undefined) throw new Error('no process has Workers');
  const history = workerThreadsOf(renderer.id).reduce((most, one) => (cpuMsOf(one) > cpuMsOf(most) ? one : most));
  return async () => {
    const totalMs = (await processes()).reduce((ms, { cpuTime }) => ms + cpuTime * 1000, 0);
    const others = workerThreadsOf(renderer.id).filter((threadId) => threadId !== history);
    const named = {
      page: cpuMsOf(renderer.id),
      history: cpuMsOf(history),
      conductorAndMachines: others.reduce((ms, threadId) => ms + cpuMsOf(threadId), 0),
    };
    return { ...named, rest: Object.values(named).reduce((left, ms) => left - ms, totalMs) };
  };
}

function workerThreadsOf(processId: number): number[] {
  return readdirSync(`/proc/${processId}/task`)
    .map(Number)
    .filter((threadId) => readFileSync(`/proc/${threadId}/comm`, 'utf8').startsWith('DedicatedWorker'));
}

function cpuMsOf(threadId: number): number {
  return Number(readFileSync(`/proc/${threadId}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
}
