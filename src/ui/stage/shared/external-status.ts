import type { ExternalClientView } from '../../../projection/machines-view.ts';
import type { Dictionary } from '../../i18n/en.ts';

type Strings = Dictionary['served']['external'];

/** Returns the name on a real client's card, which is its `client.id`. */
export function externalName({ name }: Pick<ExternalClientView, 'name'>, strings: Strings): string {
  return name === '' ? strings.unnamed : name;
}

/** Returns a real client's counters with their names. */
export function externalCounts(
  { produced, fetched, requestCount }: ExternalClientView,
  strings: Strings,
): { readonly name: string; readonly short: string; readonly value: string }[] {
  return [
    ...(produced === null
      ? []
      : [{ name: strings.produced, short: strings.producedShort, value: String(produced.count) }]),
    ...(fetched === null ? [] : [{ name: strings.fetched, short: strings.fetchedShort, value: String(fetched.count) }]),
    { name: strings.requests, short: strings.requests, value: String(requestCount) },
  ];
}

export function connectionStatus({ connectionCount }: ExternalClientView, strings: Strings): string {
  return connectionCount === 0 ? strings.disconnected : strings.connectionCount(connectionCount);
}

/** Returns the cards on one side of the brokers. A `client.id` that both produces and consumes has one on each. */
export function externalCards(
  clients: readonly ExternalClientView[],
  side: ExternalClientView['side'],
): ExternalClientView[] {
  return clients.flatMap((client) => client.parts ?? [client]).filter((card) => card.side === side);
}
