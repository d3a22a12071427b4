import { unreachable } from '../../kernel/assert.ts';
import { errorCode } from '../../protocol/errors.ts';
import type { RequestFrame } from '../../protocol/wire.ts';
import type { BrokerScope } from '../contract/contract.ts';
import type { BrokerState } from '../state/broker-state.ts';
import { describeProducers } from './describe-producers.ts';
import { describeLogDirs } from './log-dir-requests.ts';

type AdminApi = 'DescribeLogDirs' | 'DescribeProducers' | 'DescribeAcls' | 'CreateAcls' | 'DeleteAcls';

const NO_AUTHORIZER = { errorCode: errorCode('SECURITY_DISABLED'), errorMessage: 'No Authorizer is configured.' };

/** Returns the response to an admin request that changes nothing. ACL requests fail as without an authorizer (AclApis). */
export function adminResponse(
  state: BrokerState,
  requestId: number,
  frame: Extract<RequestFrame, { readonly api: AdminApi }>,
): BrokerScope['effects'][number] {
  const effect = { type: 'respond', requestId } as const;
  const { api, body } = frame;
  switch (api) {
    case 'DescribeLogDirs':
      return { ...effect, api, body: describeLogDirs(state, body) };
    case 'DescribeProducers':
      return { ...effect, api, body: describeProducers(state, body) };
    case 'DescribeAcls': {
      const errorMessage = 'No Authorizer is configured on the broker';
      return { ...effect, api, body: { throttleTimeMs: 0, ...NO_AUTHORIZER, errorMessage, resources: [] } };
    }
    case 'CreateAcls':
      return { ...effect, api, body: { throttleTimeMs: 0, results: body.creations.map(() => NO_AUTHORIZER) } };
    case 'DeleteAcls': {
      const filterResults = body.filters.map(() => ({ ...NO_AUTHORIZER, matchingAcls: [] }));
      return { ...effect, api, body: { throttleTimeMs: 0, filterResults } };
    }
    default:
      return unreachable(api);
  }
}
