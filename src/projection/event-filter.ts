import { brokerHost } from '../engine/metadata/hosts.ts';

/** An event filter: all events, those of a machine, those of a partition such as `orders-0`, or certain types. */
export type EventFilter =
  | { readonly kind: 'any' }
  | { readonly kind: 'machine'; readonly host: string }
  | { readonly kind: 'partition'; readonly key: string }
  | { readonly kind: 'types'; readonly types: readonly string[] };

export const ANY_EVENT: EventFilter = { kind: 'any' };

/** A trace record or a view's event. */
interface HostEvent {
  readonly host: string;
  readonly event: { readonly type: string };
}

/** Returns whether an event matches a filter. A machine also matches events that mention its name or broker id. */
export function matchesFilter({ host, event }: HostEvent, of: EventFilter): boolean {
  switch (of.kind) {
    case 'any':
      return true;
    case 'machine':
      return (
        host === of.host ||
        Object.values(event).includes(of.host) ||
        ('brokerId' in event && brokerHost(Number(event.brokerId)) === of.host)
      );
    case 'partition':
      return 'topic' in event && 'partition' in event && `${String(event.topic)}-${String(event.partition)}` === of.key;
    case 'types':
      return of.types.includes(event.type);
  }
}
