import type { Production } from '../../format/production.ts';

/** "In production" for the lesson on checkpoint files. */
export const CHECKPOINT_ADVICE: Production = {
  en: 'Do not edit or delete checkpoint files, because the broker maintains them. Shut brokers down gracefully: after a crash, a broker must verify its unflushed segments before it can serve requests.',
  ko: '체크포인트 파일은 브로커가 관리하므로 직접 고치거나 지우지 마세요. 브로커는 정상 종료하세요. 비정상 종료된 브로커는 디스크에 쓰였는지 모르는 세그먼트를 검사한 뒤에야 요청을 처리할 수 있습니다.',
  configs: [{ of: 'broker', name: 'replica.high.watermark.checkpoint.interval.ms', default: '5000' }],
  link: '41/operations/basic-kafka-operations/#graceful-shutdown',
};
