import type { manualEn } from './strings-en.ts';

export const manualKo: typeof manualEn = {
  title: 'Highwater 설명서',
  open: 'Highwater 열기',
  contents: '목차',
  next: (title) => `다음: ${title}`,
  search: '설명서 검색',
  searching: '검색 중…',
  results: (count) => `검색 결과 ${count}개`,
  searchFailed: '검색할 설명서를 불러오지 못했습니다. 네트워크 연결을 확인하세요.',
  retry: '다시 시도',
  replay: '처음부터 재생',
};
