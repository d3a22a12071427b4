import type { Guarantee, LogGuarantee } from '../../engine/world/claim.ts';
import { bilingual, type Bilingual } from './bilingual.ts';
import type { GuaranteeViolation } from './guarantees.ts';
import type { ProcessingViolation } from './processor-output.ts';

/** What each guarantee states, as a clause. */
export const GUARANTEE_TEXTS: Readonly<Record<Guarantee, Bilingual>> = {
  'no-loss': bilingual('no acknowledged record is lost', 'ack를 받은 레코드 가운데 유실된 것이 없습니다'),
  'no-duplicates': bilingual('no record is written twice', '두 번 기록된 레코드가 없습니다'),
  ordered: bilingual("each producer's records are in order", '각 프로듀서의 레코드가 보낸 순서대로 있습니다'),
  'no-divergence': bilingual('the in-sync replicas do not diverge', 'ISR의 복제본이 서로 어긋나지 않습니다'),
  'processed-at-least-once': bilingual('no group skips a record', '레코드를 건너뛴 그룹이 없습니다'),
  'processed-exactly-once': bilingual(
    'no group skips or repeats a record',
    '레코드를 건너뛰거나 중복 처리한 그룹이 없습니다',
  ),
};

const MAX_VALUE_CHARS = 24;

/** Describes a violation in one sentence, without a final period. */
export function describeViolation(violation: GuaranteeViolation, language: keyof Bilingual): string {
  if ('outcome' in violation) return describeProcessing(violation)[language];
  const { offset, otherOffset, brokerIds } = violation;
  const key = `${violation.topic}-${violation.partition}`;
  const [value, other] = [quoted(violation.value), quoted(violation.otherValue ?? null)];
  const texts: Readonly<Record<LogGuarantee, Bilingual>> = {
    'no-loss':
      offset < 0
        ? bilingual(
            `${value} was sent to ${key} with acks=0 and never arrived`,
            `${key}에 acks=0으로 보낸 레코드가 도착하지 않았습니다: ${value}`,
          )
        : bilingual(
            `${value} was acknowledged at offset ${offset} of ${key}, and is lost`,
            `${key}의 오프셋 ${offset}에서 ack를 받은 레코드가 유실되었습니다: ${value}`,
          ),
    'no-duplicates': bilingual(
      `${value} is in ${key} twice, at offsets ${otherOffset} and ${offset}`,
      `${key}의 오프셋 ${otherOffset}, ${offset}에 같은 레코드가 있습니다: ${value}`,
    ),
    ordered: bilingual(
      `${value} was sent before ${other}, but follows it in ${key} (offsets ${offset} and ${otherOffset})`,
      `${key}에서 먼저 보낸 ${value}(오프셋 ${offset}) 레코드가 ${other}(오프셋 ${otherOffset}) 뒤에 있습니다`,
    ),
    'no-divergence': bilingual(
      `at offset ${offset} of ${key}, broker ${brokerIds[0]} has ${value} and broker ${brokerIds[1]} has ${other}`,
      `${key}의 오프셋 ${offset}에 있는 레코드가 다릅니다. 브로커 ${brokerIds[0]}: ${value}, 브로커 ${brokerIds[1]}: ${other}`,
    ),
  };
  return texts[violation.guarantee][language];
}

function describeProcessing({
  outcome,
  group,
  topic,
  partition,
  offset,
  value,
  output,
}: ProcessingViolation): Bilingual {
  const named = value === null ? '' : ` (${quoted(value)})`;
  const { en, ko } = bilingual(
    `offset ${offset} of ${topic}-${partition}${named}`,
    `${topic}-${partition}의 오프셋 ${offset}${named} 레코드`,
  );
  if (output === null)
    return outcome === 'repeated'
      ? bilingual(`Group ${group} processed ${en} more than once`, `${group} 그룹이 ${ko}를 중복 처리했습니다`)
      : bilingual(
          `Group ${group} moved past ${en} without processing it`,
          `${group} 그룹이 ${ko}를 처리하지 않고 지나갔습니다`,
        );
  const result = quoted(output.value);
  return outcome === 'repeated'
    ? bilingual(
        `${result} is committed in ${output.topic} more than once, because group ${group} repeated the output for ${en}`,
        `${group} 그룹이 ${ko}의 출력을 ${output.topic}에 중복 기록했습니다: ${result}`,
      )
    : bilingual(
        `${result} is missing from ${output.topic}, although group ${group} has committed past ${en}`,
        `${group} 그룹이 ${ko}까지 커밋했지만 ${output.topic}에 그 출력이 없습니다: ${result}`,
      );
}

function quoted(value: string | null): string {
  if (value === null) return 'null';
  const text = value.trimEnd();
  return `"${text.length > MAX_VALUE_CHARS ? `${text.slice(0, MAX_VALUE_CHARS)}…` : text}"`;
}
