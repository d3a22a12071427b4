import type { Scope } from '../../kernel/scope.ts';
import type { NetworkEffect } from '../../network-client/contract.ts';
import type { BrokerScope } from './contract.ts';

/**
 * Narrows the scope for a network client. The cast is safe because the client only adds effects that a broker also has.
 */
export function networkScope(scope: BrokerScope): Scope<NetworkEffect> {
  return scope as Scope<NetworkEffect>;
}
