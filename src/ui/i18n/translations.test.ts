import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { en } from './en.ts';
import { glossaryEn } from './glossary-en.ts';
import { glossaryKo } from './glossary-ko.ts';
import { ko } from './ko.ts';
import { panelStringsEn } from './panel-strings-en.ts';
import { panelStringsKo } from './panel-strings-ko.ts';

type Leaf = readonly [path: string, text: string];

/** Returns every string with its path. For a template function it returns the source. */
function leaves(words: object, path = ''): readonly Leaf[] {
  return Object.entries(words).flatMap(([key, value]: [string, unknown]) => {
    const at = path === '' ? key : `${path}.${key}`;
    if (typeof value === 'string') return [[at, value] as const];
    if (typeof value === 'function') return [[at, String(value)] as const];
    return typeof value === 'object' && value !== null ? leaves(value, at) : [];
  });
}

function sources(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test)\.tsx?$/.test(name))
    .map((name) => join(folder, name));
}

const SRC = fileURLToPath(new URL('../..', import.meta.url));
const ENGLISH = leaves({
  ...en,
  ...panelStringsEn,
});
const KOREAN = new Map(
  leaves({
    ...ko,
    ...panelStringsKo,
  }),
);

/** Returns the literal text of a template, without parameters or interpolations. */
function visible(text: string): string {
  const parts = [...text.matchAll(/`((?:[^`\\]|\\.)*)`|'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"/g)].map(
    ([, a, b, c]) => a ?? b ?? c ?? '',
  );
  const words = /=>|function/.test(text) ? parts.join(' ') : text;
  return words.replaceAll(/\$\{[^}]*\}|\\x\w\w/g, '').trim();
}

/** Strings that are the same in both languages, such as names, units and Kafka identifiers. */
const NAMES: ReadonlySet<string> = new Set(
  [
    'highwater, Highwater, kafka, Kafka, Kafka:, ZooKeeper, KRaft, Znodes, IndexedDB, JSON, API, CPU, SIGCONT, SIGTERM, KafkaConsumer.resume(), zxid, v, HW, LSO, LEO, ISR, acks, ack, all, HW / LEO, HW  · LEO',
    'Produce, Fetch, linger.ms, correlation id, client id, ms, B, KiB, MiB, GiB, compression.type, min.insync.replicas, broker.id, __cluster_metadata, auto.offset.reset',
  ]
    .flatMap((names) => names.split(', '))
    .concat('Kafka 3.9, ZooKeeper', 'Kafka 4.4, KRaft'),
);

describe('translations', () => {
  test('have the same keys in both languages', () => {
    expect([...KOREAN.keys()].toSorted()).toEqual(ENGLISH.map(([path]) => path).toSorted());
  });

  test('translate every string except names', () => {
    const left = ENGLISH.filter(([path, text]) => {
      const words = visible(text);
      return words === visible(KOREAN.get(path) ?? '') && /\p{L}/u.test(words) && !NAMES.has(words);
    });
    expect(left).toEqual([]);
  });

  test('contain no unused keys', () => {
    const code = sources(SRC)
      .filter((file) => !/i18n\/.*-?(en|ko)\.ts$/.test(file) && !/\/(cli|testing)\//.test(file))
      .map((file) => readFileSync(file, 'utf8'))
      .join('\n');
    const identifiers = new Set(code.match(/[\w-]+/g));
    // An action's hint is looked up by the action's name, and a headline about output by its outcome.
    const isUsed = (key: string): boolean => identifiers.has(key) || identifiers.has(key.replace(/(Hint|Output)$/, ''));
    const unused = ENGLISH.filter(([path]) => !path.split('.').every(isUsed));
    expect(unused.map(([path]) => path)).toEqual([]);
  });
});

/** All Korean text in the source. */
const KOREAN_TEXTS = sources(SRC)
  .filter((file) => !/\/glossary\/|particles\.ts$/.test(file))
  .flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .map((line, i) => ({ place: `${file.slice(SRC.length)}:${i + 1}`, line }))
      .filter(({ line }) => /[가-힣]/.test(line)),
  );

function found(pattern: RegExp): readonly string[] {
  return KOREAN_TEXTS.filter(({ line }) => pattern.test(line)).map(
    ({ place, line }) => `${place} ${pattern.exec(line)?.[0] ?? ''}`,
  );
}

describe('the glossary', () => {
  test.each([
    ['zombie', /acks=0.*1/],
    ['fencing', /leader from committing|리더가 커밋/],
    ['minIsr', /NOT_ENOUGH_REPLICAS.*acks=0.*1/],
  ])('does not claim that %s prevents all writes', (term, says) => {
    const texts = [glossaryEn, glossaryKo].map(
      (words) => leaves(words).find(([path]) => path.endsWith(`${term}.text`))?.[1],
    );
    expect(texts).toEqual([expect.stringMatching(says), expect.stringMatching(says)]);
  });
});

describe('Korean', () => {
  test('avoids known literal translations from English', () => {
    expect(
      found(/파티션을 정리합니다|아래에서 로그가|로그를? 청소|ZooKeeper도 잊|쓰이지 않아 잊|확인된 레코드/),
    ).toEqual([]);
  });

  test.each([
    ['카프카', /카프까|캎카/],
    ['리더', /리이더|지도자/],
    ['팔로워', /팔로어|팔로우어|추종자/],
    ['하이워터마크', /하이 워터 ?마크|하이워터 마크|하이와터/],
    ['리더 에포크', /리더에포크|리더 에폭|리더에폭/],
    ['주키퍼', /ZooKeeper (?:서버|세션|등록)/],
    ['깨뜨려', /망가뜨려/],
    ['장애 스케줄', /장애 시나리오/],
    ['an ordinal number', /[}\d]번째/],
    ['컨트롤러', /콘트롤러|컨트럴러|콘트롤/],
    ['브로커', /브로카|중개자/],
    ['파티션', /파티숀|파티셔[^너닝]/],
    ['세그먼트', /세그멘트|세그먼츠/],
    ['오프셋', /옵셋|오프세트|오프셑/],
    ['컨슈머', /컨수머|콘슈머|소비자/],
    ['프로듀서', /프로듀써|생산자/],
  ])('uses the standard spelling of %s', (_, others) => {
    expect(found(others)).toEqual([]);
  });

  test('chooses the particle after a name or number by its pronunciation', () => {
    // Durations and byte sizes always end in the same sound.
    expect(
      found(
        /(?<!span\([^)]*\)|size|zeros|byteSize\([^)]*\)|under\([^)]*\)|\(이\)라'\))\}(?:은|는|이|가|을|를|과|와|으로|로)(?![가-힣])/i,
      ),
    ).toEqual([]);
  });

  test('leaves no particle unresolved', () => {
    const open = [...KOREAN].filter(
      ([, text]) => /\((?:은|이|을|과|으)\)/.test(visible(text)) && !/withParticle|koreanText/.test(text),
    );
    expect(open).toEqual([]);
  });
});
