import type { Incident } from '../processing/incidents.ts';
import { offsetRange, partitionNumber } from './format.ts';
import { koreanText } from './particles.ts';

/** Says in one Korean sentence how records came to be repeated or skipped. */
export function incidentInKorean({
  outcome,
  cause,
  client,
  previousClient,
  key,
  from,
  end,
  resumedOffset,
}: Incident): string {
  const [partition, offsets] = [`파티션 ${partitionNumber(key)}`, `오프셋 ${offsetRange(from, end)}`];
  const result = koreanText`${offsets}(을)를 ${outcome === 'repeated' ? '다시 처리했습니다' : '건너뛰었습니다'}.`;
  return {
    committedOffset: koreanText`${client}(이)가 ${partition}(을)를 ${previousClient === client ? '' : '넘겨받아 '}커밋된 오프셋 ${resumedOffset}부터 읽었으므로 ${result}`,
    offsetReset: koreanText`${partition}의 커밋된 오프셋이 ${resumedOffset}(으)로 재설정되어 ${client}(이)가 ${result}`,
    seek: koreanText`seek 호출로 ${partition}의 현재 위치가 ${resumedOffset}(으)로 바뀌어 ${client}(이)가 ${result}`,
    autoOffsetReset: koreanText`${partition}에 유효한 오프셋이 없어 auto.offset.reset에 따라 ${resumedOffset}부터 읽었으므로 ${client}(이)가 ${result}`,
    truncation: koreanText`${partition}의 로그가 잘린 뒤 오프셋이 재사용되어 ${client}(이)가 ${result}`,
    zombie: koreanText`${partition}(이)가 재할당된 뒤에도 ${client}(이)가 배치 처리를 계속해 ${result}`,
    retention: koreanText`그룹이 처리하기 전에 ${partition}의 ${offsets}(이)가 삭제되어 ${client}(이)가 ${resumedOffset}부터 읽었습니다.`,
    failed: koreanText`${partition}의 ${offsets} 처리에 실패했고, ${client}(은)는 다음으로 넘어갔습니다.`,
  }[cause];
}
