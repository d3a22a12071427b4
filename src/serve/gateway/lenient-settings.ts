import type { RequestFrame } from '../../engine/protocol/wire.ts';
import type { World } from '../../engine/world/world-state.ts';

const MIN_SESSION = 'group.min.session.timeout.ms';
const KAFKA_MIN_SESSION_MS = 6000;

/** Returns the function that warns, once for each value, about a client setting that only the timing profile allows. */
export function lenientSettingsCheck(
  { scenario, profile }: World,
  log: (line: string) => void,
): (request: RequestFrame) => void {
  const lowered = MIN_SESSION in scenario.cluster.brokerConfigs ? undefined : profile.brokerConfigs[MIN_SESSION];
  const minimumMs = Number(lowered ?? KAFKA_MIN_SESSION_MS);
  const reported = new Set<number>();
  return (request) => {
    if (request.api !== 'JoinGroup') return;
    const { sessionTimeoutMs } = request.body;
    if (sessionTimeoutMs < minimumMs || sessionTimeoutMs >= KAFKA_MIN_SESSION_MS || reported.has(sessionTimeoutMs))
      return;
    reported.add(sessionTimeoutMs);
    log(
      `Warning: the client ${JSON.stringify(request.clientId)} has session.timeout.ms=${sessionTimeoutMs}. The ${profile.name} timing accepts that, but a default Kafka rejects less than ${KAFKA_MIN_SESSION_MS} with INVALID_SESSION_TIMEOUT.`,
    );
  };
}
