import type { RequestFaultTrace } from '../../engine/machine/request-fault.ts';
import type { Templates } from './format.ts';
import { DETAIL, say, span } from './sentence.ts';

function outcome({ action, delayMs, error }: RequestFaultTrace): string {
  if (error !== null) return `rejected with ${error}`;
  return action.startsWith('drop') ? 'lost' : `delayed by ${delayMs}\u00a0ms`;
}

/** English templates for injected request faults. `nameOf` returns a machine's name within a sentence. */
export function faultsInEnglish(nameOf: (host: string) => string): Pick<Templates, RequestFaultTrace['type']> {
  return {
    FaultInjected: (event, host) => {
      const { api, count, forTopic: topic, action } = event;
      const [noun, direction] = action.endsWith('Response') ? ['response', 'to'] : ['request', 'from'];
      const messages = count === 1 ? `${api} ${noun}` : `${count} ${api} ${noun}s`;
      return say`The next ${messages} ${direction} ${nameOf(host)}${topic === null ? '' : ` for ${topic}`} will be ${span('out', outcome(event))}.`;
    },
    FaultTriggered: (event, host) => {
      const { api, action, peer } = event;
      const message = action.endsWith('Response')
        ? `response from ${nameOf(peer)} to ${nameOf(host)}`
        : `request from ${nameOf(host)} to ${nameOf(peer)}`;
      return action.startsWith('drop')
        ? say`The ${api} ${message} was ${span('out', 'lost')}.${DETAIL} The connection closed, so ${nameOf(host)} cannot know whether the request was handled.`
        : say`The ${api} ${message} is ${span('out', outcome(event))}.`;
    },
  };
}
