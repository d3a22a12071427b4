import type { Widened } from './en.ts';
import type { quotaEn } from './quota-en.ts';

export const quotaKo: Widened<typeof quotaEn> = {
  open: '할당량(quota)…',
  title: (clientIds) =>
    clientIds.length === 1 ? `클라이언트 ID ${clientIds[0]}의 할당량` : `클라이언트 ID ${clientIds.length}개의 할당량`,
  eachOf: (clientIds) => `할당량은 그룹이 아니라 클라이언트 ID에 적용됩니다. 다음 ID에 각각 설정합니다: ${clientIds}.`,
  hint: '브로커마다 적용되는 초당 바이트 수입니다. 이를 넘는 클라이언트는 지연될 뿐 오류를 받지 않습니다.',
  current: (bytesPerSecond) => `현재 할당량은 초당 ${bytesPerSecond}바이트입니다.`,
  byDefault: (bytesPerSecond) => `현재 기본 할당량인 초당 ${bytesPerSecond}바이트가 적용됩니다.`,
  mixed: '현재 클라이언트 ID마다 할당량이 다릅니다.',
  none: '현재 할당량이 없습니다.',
  noClient: '이 클라이언트는 더 이상 없습니다.',
  invalid: '초당 바이트 수를 1부터 1,000,000,000,000까지의 정수로 입력하세요.',
  apply: '적용',
  remove: '할당량 제거',
};
