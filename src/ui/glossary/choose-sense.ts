import type { Sense } from '../../lessons/format/senses.ts';
import type { TermId } from '../i18n/terms.ts';

interface Ambiguity {
  readonly other: Sense;
  /** Matches a sentence that means the usual term, even in a lesson that chose the other. */
  readonly meansUsual: RegExp;
  readonly meansOther: RegExp;
}

const AMBIGUITIES: Partial<Record<TermId, Ambiguity>> = {
  heartbeat: {
    other: 'brokerHeartbeat',
    meansUsual: /consumer|member|group|coordinator|컨슈머|멤버|그룹|코디네이터/i,
    meansOther: /broker|controller|브로커|컨트롤러/i,
  },
  fencing: {
    other: 'brokerFencing',
    meansUsual: /epoch|transaction|old\w* producer|에포크|트랜잭션|이전 프로듀서/i,
    meansOther: /broker|브로커|ISR/i,
  },
  idempotence: { other: 'idempotentProcessing', meansUsual: /producer|프로듀서/i, meansOther: /processing|처리/i },
  coordinator: {
    other: 'transactionCoordinator',
    meansUsual: /group|member|그룹|멤버/i,
    meansOther: /transaction|producer|트랜잭션|프로듀서/i,
  },
};

/** Returns the glossary entry that a word means in its sentence and lesson, or null if none fits. */
export function chooseSense(usual: TermId, sentence: string, senses: readonly Sense[]): TermId | null {
  if (usual === 'heartbeat' && /ZooKeeper|주키퍼/.test(sentence)) return 'session';
  // The entry is about moving replicas, not about a group's partitions.
  if (usual === 'reassignment' && /consumer|member|컨슈머|멤버/i.test(sentence)) return null;
  const ambiguity = AMBIGUITIES[usual];
  if (ambiguity === undefined || ambiguity.meansUsual.test(sentence)) return usual;
  return senses.includes(ambiguity.other) || ambiguity.meansOther.test(sentence) ? ambiguity.other : usual;
}
