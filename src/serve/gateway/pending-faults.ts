import { namesTopic } from '../../engine/machine/intercept.ts';
import type { RequestFrame } from '../../engine/protocol/wire.ts';
import type { CommandFor } from '../../engine/world/command.ts';
import { topicIdOf } from '../../engine/world/request-commands.ts';
import type { ServedRun } from '../run/served-run.ts';

/**
 * The injected faults that wait for a real client's request. Machines cannot share a count, and a client has none until
 * it connects. The gateway therefore does the matching, and issues the engine's command for each request that matches.
 */
export class PendingFaults {
  private readonly run: ServedRun;
  private readonly waiting = new Set<{ readonly fault: CommandFor<'request'>; left: number }>();

  constructor(run: ServedRun) {
    this.run = run;
  }

  add(fault: CommandFor<'request'>): void {
    this.waiting.add({ fault, left: fault.count ?? 1 });
  }

  clear(): void {
    this.waiting.clear();
  }

  /** Injects the first matching fault for a request that a machine is about to send. Returns whether there was one. */
  applyTo(request: RequestFrame, machine: string, connection: number): boolean {
    for (const entry of this.waiting) {
      const { topic, clientId = request.clientId, ...fault } = entry.fault;
      if (fault.api !== request.api || clientId !== request.clientId) continue;
      if (fault.action.endsWith('Response') && !hasResponse(request)) continue;
      if (topic !== undefined && !namesTopic(request.body, { name: topic, id: topicIdOf(this.run.world, topic) }))
        continue;
      if (--entry.left === 0) this.waiting.delete(entry);
      this.run.issue({ ...fault, count: 1, clientId: machine, connection, correlationId: request.correlationId });
      return true;
    }
    return false;
  }
}

export function hasResponse(request: RequestFrame): boolean {
  return request.api !== 'Produce' || request.body.acks !== 0;
}
