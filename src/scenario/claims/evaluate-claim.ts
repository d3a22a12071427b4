import { unreachable } from '../../engine/kernel/assert.ts';
import type {
  Claim,
  ClusterClaim,
  LoadClaim,
  PartitionClaim,
  RecordClaim,
  SafetyClaim,
  TraceClaim,
} from '../../engine/world/claim.ts';
import type { ClaimContext } from './claim-context.ts';
import { evaluateClusterClaim } from './evaluate-cluster-claims.ts';
import { evaluatePartitionClaim } from './evaluate-partition-claims.ts';
import { evaluateRecordClaim } from './evaluate-record-claims.ts';
import { evaluateSafetyClaim } from './evaluate-safety-claims.ts';
import { evaluateTraceClaim } from './evaluate-trace-claims.ts';
import type { ClaimResult } from './claim-result.ts';
import { evaluateLoadClaim } from './evaluate-load-claims.ts';

/**
 * Evaluates a claim. The context must be at exactly `claim.atMs`, before any event at that time. A claim about a
 * missing partition or log does not hold.
 */
export function evaluateClaim(claim: Claim, evidence: ClaimContext): ClaimResult {
  switch (claim.type) {
    case 'leader':
    case 'isr':
    case 'replica':
    case 'highWatermark':
    case 'highWatermarkUnchanged':
      return evaluatePartitionClaim(claim satisfies PartitionClaim, evidence);
    case 'logEquals':
    case 'logsAgree':
    case 'recordLost':
    case 'acknowledged':
    case 'consumed':
      return evaluateRecordClaim(claim satisfies RecordClaim, evidence);
    case 'controller':
    case 'activeControllers':
    case 'liveBrokers':
    case 'zooKeeperQuorum':
    case 'process':
      return evaluateClusterClaim(claim satisfies ClusterClaim, evidence);
    case 'traceCount':
    case 'inOrder':
    case 'refused':
    case 'commandRefused':
      return evaluateTraceClaim(claim satisfies TraceClaim, evidence);
    case 'bottleneck':
    case 'throughput':
      return evaluateLoadClaim(claim satisfies LoadClaim, evidence);
    case 'noAcknowledgedRecordLost':
    case 'promiseVoided':
    case 'guaranteeHolds':
    case 'invariantsHold':
      return evaluateSafetyClaim(claim satisfies SafetyClaim, evidence);
    default:
      return unreachable(claim);
  }
}
