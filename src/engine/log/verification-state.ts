import type { EpochMs } from '../kernel/units.ts';
import { findProducer, type ProducerBatchHeader, type ProducerRejection, type Producers } from './producer-state.ts';

/**
 * The lowest sequence with which a producer has tried to start a transaction in this partition. It keeps a later batch
 * from overtaking one whose verification failed (VerificationStateEntry).
 */
export interface VerificationState {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lowestSequence: number;
  /** Whether the producer uses transactions version 2, in which each transaction starts at sequence 0. */
  readonly bumpsEpoch: boolean;
  readonly createdMs: EpochMs;
}

type States = readonly VerificationState[];

/** Records an attempt to start a transaction (ProducerStateManager.maybeCreateVerificationStateEntry). */
export function withAttempt(states: States, attempt: VerificationState): States {
  const { producerId, producerEpoch, lowestSequence } = attempt;
  const known = states.find((each) => each.producerId === producerId);
  if (known === undefined) return [...states, attempt];
  const replaces =
    producerEpoch === known.producerEpoch ? lowestSequence < known.lowestSequence : producerEpoch > known.producerEpoch;
  return replaces
    ? states.map((each) => (each === known ? { ...known, producerEpoch, lowestSequence } : each))
    : states;
}

/** Drops the state that a transactional batch settles. A version 2 marker has the next transaction's epoch, whose state stays. */
export function withoutSettled(states: States, batch: ProducerBatchHeader): States {
  if (states.length === 0 || !batch.isTransactional) return states;
  return states.filter(
    ({ producerId, producerEpoch, bumpsEpoch }) =>
      producerId !== batch.producerId || (bumpsEpoch && batch.isControl && producerEpoch === batch.producerEpoch),
  );
}

/** Rejects a client batch that has overtaken the first one of its transaction (ProducerAppendInfo.checkSequence). */
export function checkFirstSequence(
  { verifications, producers }: { readonly verifications: States; readonly producers: Producers },
  { producerId, baseSequence }: ProducerBatchHeader,
): ProducerRejection | null {
  const known = verifications.find((each) => each.producerId === producerId);
  if (known === undefined) return null;
  const startsAtZero = known.bumpsEpoch && (findProducer(producers, producerId)?.batches.length ?? 0) === 0;
  if (baseSequence <= known.lowestSequence && (!startsAtZero || baseSequence === 0)) return null;
  return {
    error: 'OUT_OF_ORDER_SEQUENCE_NUMBER',
    message: `Sequence ${baseSequence} is not the first of the transaction of producer ${producerId}`,
  };
}
