import type { FromHistory, Port, ToHistory } from '../workers/messages.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { givenRun } from '../api/given-run.ts';
import type { GivenRun } from '../api/messages.ts';
import { commandsUpToMoment } from '../api/script.ts';

type Open = Extract<ToHistory, { type: 'open' }>;

/** Conductors count their requests from 1. */
const OWN_REQUEST = 0;

/**
 * The history's port to a conductor that has yet to load its script and open its storage. The run that is expected is replayed meanwhile; if the
 * conductor then asks for just that, it gets the answer that is there. Any other run is opened as if nothing had been expected.
 */
export function withHeadStart(
  port: Port<FromHistory, ToHistory>,
  expected: GivenRun | null,
): Port<FromHistory, ToHistory> {
  if (expected === null) return port;
  const open = openOf(expected);
  let answered: ((answer: FromHistory) => void) | null = null;
  return {
    ...port,
    post: (message) => (answered === null ? port.post(message) : answered(message)),
    onMessage: (handle) => {
      answered = (answer) => {
        answered = null;
        port.onMessage((message) => {
          port.onMessage(handle);
          if (message.type !== 'open' || !isSame(message, open)) handle(message);
          else port.post(answer.type === 'opened' ? { ...answer, request: message.request } : answer);
        });
      };
      handle(open);
    },
  };
}

/** Null for what is no link to a run, or cannot be read: the page says why. */
export function runOfLink(link: string): GivenRun | null {
  const decoded = decodeLink(link);
  return decoded.ok ? givenRun(decoded.run) : null;
}

function openOf(expected: GivenRun): Open {
  const { scenario, seed, momentUs } = expected;
  return {
    type: 'open',
    request: OWN_REQUEST,
    scenario,
    seed,
    line: 0,
    commands: commandsUpToMoment(expected),
    atUs: momentUs,
  };
}

function isSame(one: Open, other: Open): boolean {
  const textOf = ({ scenario, seed, line, commands, atUs }: Open): string =>
    JSON.stringify([scenario, seed, line, commands, atUs]);
  return textOf(one) === textOf(other);
}
