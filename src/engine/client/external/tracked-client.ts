import type { Machine } from '../../kernel/machine-contract.ts';
import { mapGet } from '../../kernel/persistent-map.ts';
import { NO_ACTIVITY, withRequest, withResponse, type ExternalActivity } from './activity.ts';
import { externalClient, type ExternalState } from './external-client.ts';
import { withRole, type Roles } from './roles.ts';

export interface TrackedExternalState {
  readonly client: ExternalState;
  readonly activity: ExternalActivity;
  readonly roles: Roles;
}

type Start = Parameters<typeof externalClient.init>[0];
type Input = Parameters<typeof externalClient.step>[1];
type Effect = ReturnType<typeof externalClient.step>['effects'][number];

/** The process of a real client, with the activity that its card shows. The tracking changes none of its effects. */
export const trackedExternalClient: Machine<Start, TrackedExternalState, Input, Effect> = {
  init(start, context) {
    const { state, effects } = externalClient.init(start, context);
    return { state: { client: state, activity: NO_ACTIVITY, roles: {} }, effects };
  },
  step(before, input, context) {
    const { client } = before;
    const { state, effects } = externalClient.step(client, input, context);
    let { activity, roles } = before;
    const isFromBroker = input.type === 'received' || input.type === 'closed';
    const known = isFromBroker ? mapGet(client.connections, String(input.connection)) : undefined;
    if (known !== undefined) {
      const from = { brokerId: known.brokerId, atUs: context.nowUs };
      if (input.type !== 'received') activity = { ...activity, lastDisconnect: from };
      else if (input.message.kind === 'response')
        activity = withResponse(activity, input.message, from, input.connection);
    }
    for (const effect of effects)
      if (effect.type === 'send' && effect.message.kind === 'request') {
        roles = withRole(roles, effect.message.api, effect.connection, state.connections);
        activity = withRequest(activity, effect.message, context.nowUs);
      }
    return { state: { client: state, activity, roles }, effects };
  },
};
