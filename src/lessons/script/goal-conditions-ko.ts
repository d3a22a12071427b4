import type { goalConditionsEn } from './goal-conditions-en.ts';
import { koreanText } from '../../projection/narration/particles.ts';

export const goalConditionsKo: typeof goalConditionsEn = {
  clauses: {
    leader: ({ broker, partition }) => koreanText`브로커 ${broker}(이)가 ${partition}의 리더이다`,
    otherLeader: ({ partition, broker }) =>
      koreanText`${partition}의 리더가 브로커 ${broker}(이)가 아닌 다른 브로커이다`,
    noLeader: ({ partition }) => `${partition}에 리더가 없다`,
    inIsr: ({ broker, partition }) => koreanText`브로커 ${broker}(이)가 ${partition}의 ISR에 있다`,
    outOfIsr: ({ broker, partition }) => koreanText`브로커 ${broker}(이)가 ${partition}의 ISR에 없다`,
    isrSize: ({ partition, count }) => `${partition}의 ISR에 복제본이 ${count}개 있다`,
    available: ({ partition }) => koreanText`${partition}(을)를 읽을 수 있다`,
    unavailable: ({ partition }) => koreanText`${partition}(을)를 사용할 수 없다`,
    writable: ({ partition }) => koreanText`${partition}(이)가 acks=all 쓰기를 받는다`,
    unwritable: ({ partition }) => koreanText`${partition}(이)가 acks=all 쓰기를 받지 않는다`,
    running: ({ machine }) => koreanText`${machine}(이)가 실행 중이다`,
    registered: ({ broker }) => koreanText`컨트롤러가 브로커 ${broker}(을)를 살아 있다고 본다`,
    lagAtLeast: ({ group, count }) => `그룹 ${group}의 랙이 ${count} 이상이다`,
    lagAtMost: ({ group, count }) => `그룹 ${group}의 랙이 ${count} 이하이다`,
    topicSetting: ({ topic, config, value }) => `토픽 ${topic}의 설정이 ${config}=${value}이다`,
    clientSetting: ({ client, config, value }) => `${client}의 설정이 ${config}=${value}이다`,
    lost: () => 'ack를 받은 레코드가 유실된다',
    noneLost: () => 'ack를 받은 레코드가 하나도 유실되지 않는다',
    repeated: ({ group }) => koreanText`그룹 ${group}(이)가 레코드를 두 번 처리한다`,
    noneRepeated: ({ group }) => koreanText`그룹 ${group}(이)가 두 번 처리한 레코드가 없다`,
    skipped: ({ group }) => koreanText`그룹 ${group}(이)가 레코드를 건너뛴다`,
    storedTwice: ({ partition }) => `${partition}에 같은 값이 두 번 저장된다`,
  },
  and: '. 동시에 ',
  servers: { b: '브로커', c: '컨트롤러', zk: '주키퍼 서버' },
  instructions: '목표를 달성하세요.',
};
