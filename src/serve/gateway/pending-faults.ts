import { namesTopic } from '../../engine/machine/intercept.ts';
import type { RequestFrame } from '../../engine/protocol/wire.ts';
import type { CommandFor } from '../../engine/world/command.ts';
import { topicIdOf } from '../../engine/world/request-commands.ts';
import type { ServedRun } from '../run/served-run.ts';
import type { Fault, FaultStatus } from '../run/api.ts';
import { faultWarnings } from './fault-warnings.ts';

interface Entry {
  readonly fault: Fault;
  readonly count: number;
  fired: number;
}

/**
 * The injected faults that wait for a real client's request. Machines cannot share a count, and a client has none until
 * it connects. The gateway therefore does the matching, and issues the engine's command for each request that matches.
 */
export class PendingFaults {
  private readonly run: ServedRun;
  private readonly log: (line: string) => void;
  private readonly all: Entry[] = [];
  private readonly waiting = new Set<Entry>();

  constructor(run: ServedRun, log: (line: string) => void) {
    this.run = run;
    this.log = log;
  }

  add({ type: _type, count = 1, ...fault }: CommandFor<'request'>): void {
    for (const warning of faultWarnings(fault, this.run)) this.log(warning);
    const entry = { fault, count, fired: 0 };
    this.all.push(entry);
    this.waiting.add(entry);
  }

  clear(): void {
    this.waiting.clear();
  }

  /** Returns every fault that has been added, oldest first. */
  list(): FaultStatus[] {
    return this.all.map((entry) => {
      const { fault, count, fired } = entry;
      return { ...fault, count, fired, remaining: this.waiting.has(entry) ? count - fired : 0 };
    });
  }

  /** Injects the first matching fault for a request that a machine is about to send. Returns whether there was one. */
  applyTo(request: RequestFrame, machine: string, connection: number): boolean {
    for (const entry of this.waiting) {
      const { topic, clientId = request.clientId, ...fault } = entry.fault;
      if (fault.api !== request.api || clientId !== request.clientId) continue;
      if (fault.action.endsWith('Response') && !hasResponse(request)) continue;
      if (topic !== undefined && !namesTopic(request.body, { name: topic, id: topicIdOf(this.run.world, topic) }))
        continue;
      const { ok } = this.run.issue({
        ...fault,
        // Only an error can be confined to a topic. A response need not name the topics of its request.
        ...(fault.action === 'error' && topic !== undefined && { topic }),
        type: 'injectFault',
        count: 1,
        clientId: machine,
        connection,
        correlationId: request.correlationId,
      });
      if (ok && ++entry.fired === entry.count) this.waiting.delete(entry);
      return ok;
    }
    return false;
  }
}

export function hasResponse(request: RequestFrame): boolean {
  return request.api !== 'Produce' || request.body.acks !== 0;
}
