import type { RequestFaultTrace } from '../../engine/machine/request-fault.ts';
import type { Templates } from './format.ts';
import { koreanSentence } from './particles.ts';
import { DETAIL, span } from './sentence.ts';

function outcome({ action, delayMs, error }: RequestFaultTrace): string {
  if (error !== null) return `${error} 오류로 거부`;
  return action.startsWith('drop') ? '유실' : `${delayMs}ms 지연`;
}

/** Korean templates for injected request faults. `nameOf` returns a machine's name. */
export function faultsInKorean(nameOf: (host: string) => string): Pick<Templates, RequestFaultTrace['type']> {
  return {
    FaultInjected: (event, host) => {
      const { api, count, forTopic: topic, action } = event;
      const [noun, verb] = action.endsWith('Response') ? ['응답', '받을'] : ['요청', '보낼'];
      return koreanSentence`${nameOf(host)}(이)가 다음에 ${verb} ${topic === null ? '' : `${topic} 토픽의 `}${api} ${noun} ${count}개가 ${span('out', outcome(event))}됩니다.`;
    },
    FaultTriggered: (event, host) => {
      const { api, action, peer } = event;
      const [from, to, noun] = action.endsWith('Response') ? [peer, host, '응답'] : [host, peer, '요청'];
      return action.startsWith('drop')
        ? koreanSentence`${nameOf(from)}(이)가 ${nameOf(to)}에 보낸 ${api} ${noun}(이)가 ${span('out', '유실')}되었습니다.${DETAIL} 연결이 끊겨 ${nameOf(host)}(은)는 요청이 처리되었는지 알 수 없습니다.`
        : koreanSentence`${nameOf(from)}(이)가 ${nameOf(to)}에 보낸 ${api} ${noun}(이)가 ${span('out', outcome(event))}됩니다.`;
    },
  };
}
