import type { ControllerChannel } from '../../../broker/controller-client/controller-channel.ts';
import type { MetadataImage } from '../image/metadata-image.ts';
import { type QuorumView, sendToQuorum } from './quorum-channel.ts';
import { controllerRegistrationRequest } from '../../../protocol/generated/controller-registration-request.ts';
import { randomUuid } from '../../../kernel/random.ts';
import { listenersOf } from '../raft/snapshot-files.ts';
import { FEATURE_RANGES } from '../records/feature-levels.ts';

/** The owner of the connection on which a controller registers. */
export const CONTROLLER_REGISTRATION = 'controller-registration';

/** Registers a controller's process once, as soon as the cluster has metadata (ControllerRegistrationManager). */
export interface ControllerRegistration {
  readonly channel: ControllerChannel;
  readonly isSent: boolean;
}

export function maybeRegisterController(
  registration: ControllerRegistration,
  image: MetadataImage,
  quorum: QuorumView,
): ControllerRegistration {
  if (registration.isSent || image.features.size === 0) return registration;
  const { config } = quorum.raft;
  const body = controllerRegistrationRequest({
    controllerId: config.local.id,
    incarnationId: randomUuid(() => quorum.scope.context.draw('incarnation-id')),
    listeners: listenersOf(config, config.local.id).map((listener) => ({ ...listener, securityProtocol: 0 })),
    features: FEATURE_RANGES,
  });
  return { isSent: true, channel: sendToQuorum(registration.channel, { api: 'ControllerRegistration', body }, quorum) };
}
