const STOP_WORDS = new Set(
  [
    'a an and are as at be by can did do does for from get how i if in is it me mean my of on or s should t that the this to was what when where which why with you',
    '왜 어떻게 무엇 무엇인가요 뭔가요 뭐예요 하나요 되나요 있나요 방법 수 때 안 내',
  ].flatMap((words) => words.split(' ')),
);

/** Maps the words that people type to those that the course uses. */
const SYNONYMS = new Map(
  Object.entries({
    message: 'record',
    messages: 'record',
    lost: 'lose',
    loss: 'lose',
    duplicate: 'twice',
    duplicates: 'twice',
    purge: 'empty',
    big: 'large',
    메시지: '레코드',
    카프카: 'kafka',
    데이터: '레코드',
    메세지: '레코드',
    리밸런스: '리밸런싱',
    레플리카: '복제본',
    계수: '팩터',
    손실: '유실',
    도커: 'docker',
    주키퍼: 'zookeeper',
    접속: '연결',
  }),
);

const PARTICLE = /(?<=.)(?:에서는?|으로|이란|란|은|는|이|가|을|를|의|에|와|과|도|로|.?[나까어가]요)$/;

/** Splits a text into stems. A dotted name counts both whole and in parts. */
export function searchTokens(text: string): string[] {
  const words = text.toLowerCase().match(/[a-z\d]+(?:\.[a-z]+)*|[가-힣]+/g) ?? [];
  return words.flatMap((word) => (word.includes('.') ? [word, ...word.split('.').flatMap(stemsOf)] : stemsOf(word)));
}

function stemsOf(written: string): readonly string[] {
  const bare = written.replace(PARTICLE, '');
  if (STOP_WORDS.has(written) || STOP_WORDS.has(bare)) return [];
  const word = SYNONYMS.get(bare) ?? bare;
  if (/^\w/.test(word))
    return [
      word
        .replace(/ie[sd]$/, 'y')
        .replace(/(?<=...)(?:ing|ed|es|e|(?<!s)s)$/, '')
        .replace(/(?<=..([tpg]))\1$/, ''),
    ];
  // Pairs of syllables match a Korean word whatever its ending or spacing.
  return Array.from({ length: Math.max(1, word.length - 1) }, (_, i) => word.slice(i, i + 2));
}
