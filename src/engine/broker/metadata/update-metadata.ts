import { changed } from '../../kernel/mutable.ts';
import { errorCode } from '../../protocol/errors.ts';
import type { RequestFrameOf } from '../../protocol/wire.ts';
import { copyBroker, noteForCoordinators, type BrokerState } from '../broker-state.ts';
import type { BrokerScope } from '../contract.ts';
import { controlRefusal, traceControlRefusal } from '../replication/control-epochs.ts';
import { deletedPartitions, updateMetadata } from './metadata-cache.ts';

/** UpdateMetadata (ReplicaManager.maybeUpdateMetadataCache): refused from an older controller or for an earlier registration. */
export function onUpdateMetadata(
  state: BrokerState,
  requestId: number,
  frame: RequestFrameOf<'UpdateMetadata'>,
  scope: BrokerScope,
): BrokerState {
  const { body } = frame;
  const error = controlRefusal(state, body);
  if (error !== null) traceControlRefusal(state, { api: 'UpdateMetadata', body, error }, scope);
  scope.effects.push({
    type: 'respond',
    requestId,
    api: 'UpdateMetadata',
    body: { errorCode: errorCode(error ?? 'NONE') },
  });
  if (error !== null) return state;
  const next: BrokerState = changed(copyBroker(state), {
    controllerEpoch: body.controllerEpoch,
    metadata: updateMetadata(state.metadata, body),
  });
  const partitions = deletedPartitions(state.metadata, body);
  return partitions.length === 0 ? next : noteForCoordinators(next, { type: 'partitionsDeleted', partitions });
}
