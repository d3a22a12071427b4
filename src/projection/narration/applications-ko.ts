import type { Templates } from './format.ts';
import { koreanSentence } from './particles.ts';
import { span } from './sentence.ts';

/** Korean templates for the events of applications and their database. */
export const applicationsInKorean = {
  LineReached: ({ client, line }) => koreanSentence`${client}(이)가 다음에 ${line}번 줄을 실행합니다.`,
  CrashedAtLine: ({ line }, host) =>
    koreanSentence`${host}(이)가 ${line}번 줄 앞에서 ${span('out', '비정상 종료')}됐습니다.`,
  ExceptionThrown: ({ client, line, error, isCaught }) =>
    koreanSentence`${client}의 ${line}번 줄에서 ${span('out', error)} 예외가 발생했고, ${isCaught ? '프로그램이 잡았습니다' : '잡는 코드가 없습니다'}.`,
  RowInserted: ({ client, table, order }) =>
    koreanSentence`${client}(이)가 ${table} 테이블에 ${order} 행을 추가했습니다.`,
  RowDeleted: ({ client, table, order }) =>
    koreanSentence`${client}(이)가 ${table} 테이블에서 ${order} 행을 삭제했습니다.`,
  InsertIgnored: ({ client, table, order }) =>
    koreanSentence`${table} 테이블에 ${order} 행이 이미 있어 ${client}(이)가 행을 추가하지 않았습니다.`,
} satisfies Partial<Templates>;
