import { unreachable } from '../../engine/kernel/assert.ts';
import type { ClaimOf, TraceClaim } from '../../engine/world/claim.ts';
import type { TraceRecord } from '../../engine/machine/contract.ts';
import { bilingual } from './bilingual.ts';
import { recordsWithin, type ClaimContext } from './claim-context.ts';
import type { ClaimResult } from './claim-result.ts';
import { rejectedCommands } from './rejected-commands.ts';
import { inBounds, matches, patternText } from './values.ts';

/** Evaluates claims about the count and order of trace events, and about errors. */
export function evaluateTraceClaim(claim: TraceClaim, evidence: ClaimContext): ClaimResult {
  switch (claim.type) {
    case 'traceCount': {
      const count = recordsWithin(evidence, claim).filter((record) => matches(record, claim)).length;
      return { holds: inBounds(count, claim), found: bilingual(`${count} times`, `${count}번`) };
    }
    case 'inOrder':
      return evaluateOrder(claim, evidence);
    case 'refused': {
      const errors = recordsWithin(evidence, claim).flatMap((record) => clientErrors(record, claim.client));
      const found = [...new Set(errors)].toSorted().join(', ');
      return {
        holds: errors.includes(claim.error),
        found:
          found === ''
            ? bilingual('no errors', '오류가 없었습니다')
            : bilingual(`errors received: ${found}`, `받은 오류: ${found}`),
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
            ? bilingual('no such command was rejected', '해당 명령은 거부되지 않았습니다')
            : bilingual(refused.map((one) => one.reason).join('; '), refused.map((one) => one.reason).join('; ')),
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
  if (missing === undefined) return { holds: true, found: bilingual('all of them', '모두') };
  return {
    holds: false,
    found: bilingual(
      `the first ${next}, then no ${patternText(missing)}`,
      `처음 ${next}개까지. 그 뒤 ${patternText(missing)} 없음`,
    ),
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
