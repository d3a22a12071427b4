import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, TraceClaim } from '../../engine/world/claim.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { recordsWithin, type ClaimContext } from './claim-context.ts';
import { type ClaimResult, finding } from './claim-result.ts';
import { rejectedCommands } from './rejected-commands.ts';
import { inBounds, matches, patternText } from './values.ts';
import { inOneLanguage } from '../../engine/kernel/language.ts';

/** Evaluates claims about the count and order of trace events, and about errors. */
export function evaluateTraceClaim(claim: TraceClaim, evidence: ClaimContext): ClaimResult {
  switch (claim.type) {
    case 'traceCount': {
      const count = recordsWithin(evidence, claim).filter((record) => matches(record, claim)).length;
      return { holds: inBounds(count, claim), found: finding((words) => words.times(count)) };
    }
    case 'inOrder':
      return evaluateOrder(claim, evidence);
    case 'refused': {
      const errors = recordsWithin(evidence, claim).flatMap((record) => clientErrors(record, claim.client));
      const found = [...new Set(errors)].toSorted().join(', ');
      return {
        holds: errors.includes(claim.error),
        found: found === '' ? finding((words) => words.noErrors) : finding((words) => words.errors(found)),
      };
    }
    case 'commandRefused': {
      const refused = rejectedCommands(evidence).filter(
        ({ atUs, command }) =>
          command === claim.command && atUs >= (claim.sinceMs ?? 0) * 1000 && atUs < claim.atMs * 1000,
      );
      const holds = refused.some(({ reason }) => reason.includes(claim.because ?? ''));
      return {
        holds,
        found:
          refused.length === 0
            ? finding((words) => words.noRejection)
            : inOneLanguage(refused.map((one) => one.reason).join('; ')),
      };
    }
    default:
      return unreachable(claim);
  }
}

function evaluateOrder(claim: ClaimOf<'inOrder'>, evidence: ClaimContext): ClaimResult {
  let next = 0;
  for (const record of recordsWithin(evidence, claim)) {
    const wanted = claim.events[next];
    if (wanted !== undefined && matches(record, wanted)) next++;
  }
  const missing = claim.events[next];
  if (missing === undefined) return { holds: true, found: finding((words) => words.allEvents) };
  return {
    holds: false,
    found: finding((words) => words.missingEvent(next, patternText(missing))),
  };
}

/** Returns the errors that an event reported to any client, or to the named one. Followers do not count as clients. */
function clientErrors({ event }: TraceRecord, client: string | undefined): string[] {
  switch (event.type) {
    case 'RequestRefused':
      return (client === undefined ? !event.from.startsWith('broker-') : event.from === client) ? [event.error] : [];
    case 'RecordsFailed':
    case 'FetchFailed':
    case 'CommandRefused':
      return client === undefined || event.client === client ? [event.error] : [];
    default:
      return [];
  }
}
