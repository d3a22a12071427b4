import { connectionOf, type NetworkView } from '../../projection/network-view.ts';
import { stateReport, type Report } from '../../projection/story/narration/report.ts';
import type { View } from '../../projection/view.ts';
import type { WhyQuestion } from '../../projection/why/why-view.ts';
import type { networkEn } from '../i18n/network-en.ts';

/** Says in one sentence how far the clients of a container network have got, or what stops them. */
export function networkReport(view: View, strings: typeof networkEn): Report {
  if (view.network === null) return stateReport('');
  const { text, host } = networkHeadline(view.network, strings);
  const about = host === null ? [] : [{ kind: 'machine', host } as const];
  return { ...stateReport(text), about, question: questionAbout(view, host) };
}

/** Returns the sentence above a container network, with the machine that it is about. */
function networkHeadline(
  { brokers, clients }: NetworkView,
  { narrator, problems, kinds }: typeof networkEn,
): { readonly text: string; readonly host: string | null } {
  for (const { problem, process, brokerId, host } of brokers) {
    if (problem?.kind === 'startFailed') return { text: narrator.startFailed(brokerId), host };
    if (process === 'starting' || process === 'stopping') return { text: narrator[process](brokerId), host };
  }
  // A definite failure matters more than an address that may work.
  const [failed] = [...brokers, ...clients]
    .flatMap(({ problem, host }) => (problem === null ? [] : { problem, host }))
    .sort((a, b) => Number(a.problem.kind === 'outsideHost') - Number(b.problem.kind === 'outsideHost'));
  if (failed !== undefined) return { text: problems.sentence(failed.problem), host: failed.host };
  const client = clients.find((one) => connectionOf(one) !== 'connected') ?? clients[0];
  if (client === undefined) return { text: narrator.noClients, host: null };
  const { host, steps, kind } = client;
  const step = (['bootstrap', 'metadata', 'leader'] as const).find((one) => steps[one] !== 'done');
  if (step === undefined && clients.length > 1) return { text: narrator.allConnected, host };
  return { text: narrator[connectionOf(client) === 'down' ? 'down' : (step ?? 'connected')](kinds[kind]), host };
}

/** Asks about a machine that is down, or else about the step of a client that the headline reports. */
function questionAbout({ network, events }: View, host: string | null): WhyQuestion | null {
  const member = [...(network?.clients ?? []), ...(network?.brokers ?? [])].find((one) => one.host === host);
  if (member === undefined) return null;
  const { problem, process } = member;
  const down =
    problem?.kind === 'brokerDown'
      ? network?.brokers.find(({ brokerId }) => brokerId === problem.target?.brokerId)
      : undefined;
  if (down !== undefined || process !== 'running') return { kind: 'machine', host: (down ?? member).host };
  const latest = events.findLast(
    ({ event, ...one }) =>
      one.host === host &&
      (event.type === 'ProcessStarting' ||
        (event.type === 'ConnectionStep' && event.outcome === (problem?.kind ?? 'ok'))),
  );
  return latest?.event.type === 'ConnectionStep' ? { kind: 'event', id: latest.id } : null;
}
