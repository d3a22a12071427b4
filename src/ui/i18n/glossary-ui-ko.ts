import type { Dictionary } from './en.ts';

/** Korean strings for the glossary UI. */
export const glossaryUiKo: Dictionary['glossary'] = {
  title: '용어 설명',
  find: '용어 찾기',
  nothingFound: '그런 용어가 없습니다.',
  inKafka: '카프카에서 쓰는 이름:',
  openInspector: '인스펙터에서 보기',
};
