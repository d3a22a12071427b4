import { LIMITS } from '../../engine/kernel/limits.ts';
import type { Command } from '../../engine/world/command.ts';
import { isSlow, restoreLinkCommand, type LinkEnds } from '../../projection/configs/link-speed.ts';
import { peersOf } from '../../projection/lookup.ts';
import type { View } from '../../projection/view.ts';
import type { ExitStatus } from '../output.ts';
import { parseSeconds, requireMachines } from './faults.ts';
import { findImported } from './machine-names.ts';
import { advance, issue, ShellError, type Process } from './process.ts';

/** Cuts the links that are not cut yet. */
export function cutLink(process: Process): Promise<ExitStatus> {
  const view = process.host.view();
  const links = linksOf(process, process.args).filter((link) => cutOf(view, link) !== 'both');
  return issueAll(
    process,
    links.map((link) => ({ type: 'cutLink', ...link })),
  );
}

/** Restores the links that are cut or delayed. */
export function healLink(process: Process): Promise<ExitStatus> {
  const view = process.host.view();
  const commands = linksOf(process, process.args).flatMap((link): Command[] => [
    ...(cutOf(view, link) === 'no' ? [] : [{ type: 'healLink', ...link } as const]),
    ...(isSlow(view, link) ? [restoreLinkCommand(view, link)] : []),
  ]);
  return issueAll(process, commands);
}

/** Sets the latency of links. The first argument is the latency. */
export function delayLink(process: Process): Promise<ExitStatus> {
  const [latency = '', ...machines] = process.args;
  const latencyMs = 1000 * parseSeconds(latency);
  // A bare number could be meant as milliseconds, seconds or a broker id.
  if (!latency.endsWith('s') || !(latencyMs > 0 && latencyMs <= LIMITS.latencyMs))
    throw new ShellError(`delay-link: expected a latency of up to 60s first, such as 200ms, not '${latency}'`);
  return issueAll(
    process,
    linksOf(process, machines).map((link) => ({ type: 'slowLink', ...link, latencyMs })),
  );
}

const ZONE_ACTIONS = new Map([
  ['power-off', 'powerOff'],
  ['start', 'start'],
  ['isolate', 'isolate'],
  ['reconnect', 'reconnect'],
] as const);

/** Acts on every machine of a zone, as in `zone isolate b`. */
export function zoneFault(process: Process): Promise<ExitStatus> {
  const [word, rack, ...rest] = process.args;
  const action = [...ZONE_ACTIONS].find(([name]) => name === word)?.[1];
  if (action === undefined || rack === undefined || rest.length > 0)
    throw new ShellError(`zone: expected one of ${[...ZONE_ACTIONS.keys()].join(', ')}, and then the name of a zone`);
  return issueAll(process, [{ type: 'zone', rack, action }]);
}

/** Returns the links from the first machine to the others, or all of its links if it is the only one. */
function linksOf(process: Process, words: readonly string[]): LinkEnds[] {
  const view = process.host.view();
  const machines = requireMachines(process, words);
  // The first word names several machines if it is a Compose service with replicas.
  const sourceCount = Math.max(1, findImported(view, words[0] ?? '').length);
  const others = machines.slice(sourceCount);
  return machines
    .slice(0, sourceCount)
    .flatMap((from, i) =>
      (others.length > 0 ? others : peersOf(view, from).filter((to) => !machines.slice(0, i).includes(to))).map(
        (to) => ({ from, to }),
      ),
    );
}

function cutOf({ links }: View, { from, to }: LinkEnds): View['links'][number]['cut'] {
  return links.find(({ a, b }) => (a === from && b === to) || (a === to && b === from))?.cut ?? 'no';
}

async function issueAll(process: Process, commands: readonly Command[]): Promise<ExitStatus> {
  await Promise.all(commands.map((command) => issue(process, command)));
  // The next command must find the links in their new state.
  await advance(process);
  return 0;
}
