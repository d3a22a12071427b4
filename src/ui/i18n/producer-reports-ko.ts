import type { Restart } from '../../projection/producer/sender-view.ts';
import type { PanelStrings } from './panel-strings-en.ts';
import { rangeText } from './producer-en.ts';
import { waitKo } from './producer-ko.ts';
import type { LastBatch } from './producer-reports-en.ts';

function lastBatchText({ recordCount, waitedUs }: LastBatch): string {
  return `마지막 배치는 ${waitKo(waitedUs)} 동안 기다렸고 레코드 ${recordCount}개를 담았습니다.`;
}

function bufferedText({ deliveredCount, failedCount }: Restart): string {
  if (deliveredCount + failedCount === 0) return '버퍼에 남은 레코드는 없었습니다.';
  if (failedCount === 0) return `닫히기 전에 레코드 ${deliveredCount}개를 마저 보냈습니다.`;
  return deliveredCount === 0
    ? `닫히기 전에 레코드 ${failedCount}개가 실패했습니다.`
    : `닫히기 전에 레코드 ${deliveredCount}개를 마저 보냈고, ${failedCount}개는 실패했습니다.`;
}

export const producerReportsKo: PanelStrings['producerReports'] = {
  real: (name) => ({
    headline: `${name}의 요청에 담긴 배치입니다.`,
    detail: '실제 클라이언트가 배치를 어떻게 채우고 얼마나 기다리는지는 브로커에서 보이지 않습니다.',
  }),
  idle: {
    headline: '프로듀서는 파티션마다 레코드를 배치로 모읍니다.',
    detail:
      '배치는 batch.size만큼 차거나 linger.ms가 지나면 준비됩니다. 같은 브로커로 가는 배치는 요청 하나에 함께 실립니다.',
  },
  atOnce: {
    headline: 'linger.ms=0이면 배치는 곧바로 준비됩니다.',
    detail: '다른 레코드를 기다리지 않으므로, 트래픽이 적으면 작은 요청이 많이 나갑니다.',
  },
  byTime: (last) => ({
    headline: 'linger.ms가 지나면 배치가 떠납니다.',
    detail: `${lastBatchText(last)} 오래 기다릴수록 요청은 줄고 커집니다.`,
  }),
  bySize: (last) => ({
    headline: '배치가 가득 차고 있습니다. 가득 찬 배치는 linger.ms를 기다리지 않습니다.',
    detail: `${lastBatchText(last)} 다음 레코드는 새 배치를 엽니다.`,
  }),
  sameBroker: '같은 브로커로 가는 배치는 같은 요청에 실려 일찍 떠납니다.',
  sticky: (key) => ({
    headline: `마지막 레코드는 키가 없었고 ${key} 파티션으로 갔습니다.`,
    detail: '프로듀서는 batch.size 바이트쯤 보낼 때까지 한 파티션에 머뭅니다.',
  }),
  held: (count) => ({
    headline: `프로듀서가 레코드 ${count}개를 메모리에 갖고 있습니다.`,
    detail: '전송이 성공하거나 실패할 때까지 배치를 보관합니다.',
  }),
  expects: (brokerId, key, sequence) => ({
    headline: `브로커 ${brokerId}의 ${key}에서 다음에 와야 할 시퀀스 번호는 ${sequence}입니다.`,
    detail: '시퀀스 번호는 이 프로듀서가 그 파티션에 보낸 레코드를 셉니다.',
  }),
  noRoom: (brokerId, count) => ({
    headline: `브로커 ${brokerId}에 보낸 요청 ${count}개에 응답이 없어서 배치가 기다립니다.`,
    detail: 'max.in.flight.requests.per.connection의 한도입니다. 그동안 배치는 계속 찹니다.',
  }),
  blocked: {
    headline: 'buffer.memory가 가득 차서 send()가 블로킹됩니다.',
    detail:
      '배치는 전송이 끝날 때까지 메모리를 차지합니다. send()는 max.block.ms까지 기다리고, 그 뒤에는 레코드가 실패합니다.',
  },
  delayed: {
    memory: (percent) => ({
      headline: 'send()가 버퍼 메모리가 비기를 계속 기다립니다.',
      detail: `전체 시간의 ${percent}%를 기다렸습니다. 메모리는 배치 전송이 끝나야 반환되므로 애플리케이션도 그 속도로 느려집니다.`,
    }),
    compression: (percent) => ({
      headline: 'send()가 압축하느라 바쁩니다.',
      detail: `전체 시간의 ${percent}%를 압축에 썼습니다. 압축은 애플리케이션 스레드에서 실행되므로 그동안 더 보낼 수 없습니다.`,
    }),
  },
  waiting: (key) => ({
    headline: `보낸 레코드가 ${key}의 배치에서 기다립니다.`,
    detail: 'send()는 이미 반환되었습니다. 배치는 batch.size만큼 차거나 linger.ms가 지나면 준비됩니다.',
  }),
  inFlight: (brokerId, recordCount, batchCount) => ({
    headline: `보낸 레코드가 ${recordCount}개짜리 배치에 담겨 브로커 ${brokerId} 쪽으로 전송되었습니다.`,
    detail: `${batchCount > 1 ? `그 브로커가 리더인 파티션의 배치 ${batchCount}개가 요청 하나에 실렸습니다. ` : ''}프로듀서는 ack를 받을 때까지 배치를 보관합니다.`,
  }),
  retry: (key, sequences) => ({
    headline: `프로듀서가 ${key}의 배치를 다시 보냅니다.`,
    detail:
      sequences === null
        ? '멱등성이 없으면 시퀀스 번호가 없어서, 브로커는 재시도와 새 배치를 구별하지 못합니다.'
        : `시퀀스는 ${rangeText(sequences)}입니다. 브로커는 이 번호로 이미 저장한 배치인지 알 수 있습니다.`,
  }),
  duplicate: (brokerId, sequences) => ({
    headline: `브로커 ${brokerId}에서 재시도를 알아보고 다시 저장하지 않았습니다.`,
    detail: `로그에 이 프로듀서의 시퀀스 ${rangeText(sequences)} 배치가 이미 있어서 ack만 보냈습니다.`,
  }),
  storedAgain: (brokerId, key) => ({
    headline: `브로커 ${brokerId}에서 재시도를 저장해서 ${key}에 같은 레코드가 두 번 들어 있습니다.`,
    detail: '재시도와 새 배치를 구별하지 못했습니다.',
  }),
  failed: (key, count, error) => ({
    headline: `프로듀서가 ${key === null ? '배치에 넣지 못한' : `${key}의`} 레코드 ${count}개를 포기했습니다.`,
    detail: `애플리케이션은 send()의 결과로 ${error} 오류를 받습니다.`,
  }),
  fenced: (name, epoch) => ({
    headline: `${name}의 에포크(${epoch})가 더는 최신이 아니어서 펜싱되었습니다.`,
    detail: '카프카는 그 에포크로 보낸 쓰기와 커밋을 거부합니다.',
  }),
  closing: (name, heldCount) => ({
    headline: `새 설정으로 재시작하려고 ${name} 프로듀서를 닫는 중입니다.`,
    detail: `카프카 클라이언트는 설정을 한 번만 읽습니다.${heldCount === 0 ? '' : ` 먼저 남은 레코드 ${heldCount}개를 마저 보냅니다.`}`,
  }),
  restarted: (name, restart, isIdempotent) => ({
    headline: `${name} 프로듀서가 새 설정으로 재시작했습니다.`,
    detail: `${bufferedText(restart)}${restart.hasAborted ? ' 닫으면서 열린 트랜잭션을 중단했으므로, read_committed 컨슈머는 그 레코드를 건너뜁니다.' : isIdempotent ? ' 시퀀스 번호는 다시 0부터 시작합니다.' : ''}`,
  }),
};
