import { withParticle } from '../../projection/narration/particles.ts';
import type { dragEn, zoomEn } from './gestures-en.ts';

/** Korean strings for dragging on the stage. */
export const dragKo: typeof dragEn = {
  cable: (from) => `${from}의 네트워크 연결.`,
  replica: (key, from) => `${from}의 ${key}.`,
  byPointer: '다른 머신 위에서 놓으세요.',
  byKeys: 'Tab으로 다른 머신을 고르고 Enter를 누르세요. Esc는 취소입니다.',
  drops: {
    cut: ({ from, to }) => `연결 끊기: ${from} – ${to}`,
    heal: ({ from, to }) => `연결 복구: ${from} – ${to}`,
    move: ({ from, to, key }) => `${key} 옮기기: ${from} → ${to}`,
    moveLead: ({ from, to, key }) => `${key} 옮기기: ${from}(리더) → ${to}`,
    has: ({ to, key }) => `${to}에는 이미 ${withParticle(key, '(이)가')} 있습니다`,
    noCable: ({ from, to }) => `${from} – ${to}: 서로 통신하지 않습니다`,
    noBroker: ({ key }) => `${withParticle(key, '(은)는')} 브로커로만 옮길 수 있습니다`,
    moving: ({ key }) => `${withParticle(key, '(은)는')} 이미 옮기는 중입니다`,
  },
};

export const zoomKo: typeof zoomEn = {
  label: '확대와 축소',
  in: '확대',
  out: '축소',
  whole: '전체 보기',
  map: '전체 화면과 지금 보이는 부분',
};
