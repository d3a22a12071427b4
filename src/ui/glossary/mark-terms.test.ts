import { describe, expect, test } from 'vitest';
import { glossaryEn } from '../i18n/glossary-en.ts';
import { glossaryKo } from '../i18n/glossary-ko.ts';
import { findTerms } from './find-terms.ts';
import { kafkaNames } from './term-info.ts';
import { SENSES } from '../../lessons/format/senses.ts';
import { markTerms } from './mark-terms.ts';
import { TERM_IDS, type TermId } from '../i18n/terms.ts';

function marked(language: 'en' | 'ko', text: string): readonly string[] {
  const parts = markTerms(language, text);
  expect(parts.map((part) => part.text).join('')).toBe(text);
  return parts.filter((part) => part.term !== null).map((part) => `${part.text}: ${part.term}`);
}

describe('marking terms', () => {
  test('marks only the first use of each term', () => {
    expect(marked('en', 'The leader dies. Another leader is elected from the ISR.')).toEqual([
      'leader: leader',
      'ISR: isr',
    ]);
    expect(marked('ko', '리더가 죽으면 ISR에서 새 리더를 뽑습니다.')).toEqual(['리더: leader', 'ISR: isr']);
  });

  test('prefers the longest match', () => {
    expect(marked('en', 'The leader epoch, the controller epoch, and min.insync.replicas=2.')).toEqual([
      'leader epoch: leaderEpoch',
      'controller epoch: controllerEpoch',
      'min.insync.replicas=2: minIsr',
    ]);
    expect(marked('ko', '리더 에포크와 컨슈머 그룹은 다릅니다.')).toEqual([
      '리더 에포크: leaderEpoch',
      '컨슈머 그룹: consumerGroup',
    ]);
  });

  test('allows Korean particles after a term, but no other syllables', () => {
    expect(marked('ko', '브로커들이 하이워터마크까지 읽습니다')).toEqual([
      '브로커: broker',
      '하이워터마크: highWatermark',
    ]);
    expect(marked('ko', '로그인, 리더십, 세션장, 토픽스')).toEqual([]);
    expect(marked('ko', '복제본 배치는 rack을 살핍니다. 레코드 배치는 그렇지 않습니다.')).toEqual([
      '복제본: replica',
      'rack: rack',
      '레코드 배치: batch',
    ]);
  });

  test.each([
    ['en', 'Broker 2 is fenced.', 'fenced: brokerFencing'],
    ['en', 'The broker fenced the old producer.', 'fenced: fencing'],
    ['en', 'The controller has had no heartbeat from broker 2.', 'heartbeat: brokerHeartbeat'],
    ['en', 'The controller is down. A member sends a heartbeat to broker 2.', 'heartbeat: heartbeat'],
    ['en', 'ZooKeeper received no heartbeat from broker 2.', 'heartbeat: session'],
    ['en', 'The transaction coordinator waits.', 'transaction coordinator: transactionCoordinator'],
    ['ko', '브로커 2의 펜싱이 해제되었습니다.', '펜싱: brokerFencing'],
  ] as const)('chooses the sense from the %s sentence "%s"', (language, text, expected) => {
    expect(marked(language, text)).toContain(expected);
  });

  test.each([
    ['Heartbeats stop.', 'brokerHeartbeat'],
    ['Make it idempotent.', 'idempotentProcessing'],
    ['An idempotent producer retries.', 'idempotence'],
    ['The group coordinator waits.', 'coordinator'],
  ])('applies the senses of a lesson unless "%s" names another', (text, expected) => {
    expect(markTerms('en', text, { senses: SENSES }).find(({ term }) => term !== null)?.term).toBe(expected);
  });

  test('ignores the ordinary uses of words', () => {
    expect(marked('en', 'A sequence of files is reassigned. Kafka records the change in a log line.')).toEqual([]);
  });

  test('takes the sense of a piece of narration from its sentence', () => {
    expect(markTerms('en', 'fenced', { sentence: 'Broker 2 is fenced.' })[0]?.term).toBe('brokerFencing');
  });

  test('names the classes of ZooKeeper mode only in that mode', () => {
    expect(TERM_IDS.map((id) => kafkaNames(id, 'kraft')).join()).not.toMatch(
      /UpdateMetadata|QuorumPeer|KafkaController|\/controller/,
    );
    expect(kafkaNames('quorum', 'zookeeper')).toBe('QuorumPeer');
  });

  test('ignores terms inside names, paths and configs', () => {
    expect(marked('en', 'leader-epoch-checkpoint, /controller, broker.rack, log.dirs, topic-0, session_1')).toEqual([]);
    expect(marked('en', 'A broker’s log.')).toEqual(['broker: broker', 'log: log']);
  });

  test.each(['en', 'ko'] as const)("matches every term's own name in %s", (language) => {
    const strings = language === 'en' ? glossaryEn : glossaryKo;
    const lost = TERM_IDS.filter((id) => !markTerms(language, strings[id].name).some((part) => part.term === id));
    // Texts use these terms in a different form than their heading.
    const otherForms: Readonly<Record<'en' | 'ko', readonly TermId[]>> = {
      en: ['watch'],
      ko: ['truncation', 'retention'],
    };
    expect(lost).toEqual(otherForms[language]);
  });

  test('defines each term in one or two sentences in both languages', () => {
    for (const id of TERM_IDS) {
      expect(glossaryEn[id].text, id).toMatch(/^([^.]|\.(?! |$))+\.( ([^.]|\.(?! |$))+\.)?$/);
      expect(glossaryKo[id].text, id).toMatch(/^([^.]|\.(?! |$))+다\.( ([^.]|\.(?! |$))+다\.)?$/);
    }
  });

  test.each([
    ['en', 'water', 'highWatermark'],
    ['ko', '하이 워터', 'highWatermark'],
    ['ko', '복제 계수', 'replicationFactor'],
    ['ko', '리밸런스', 'rebalance'],
    ['ko', '레플리카', 'replica'],
    ['ko', 'group.id', 'consumerGroup'],
    ['en', 'kept alive by pings', 'session'],
  ] as const)('searches the %s glossary for %s', (language, wanted, id) => {
    expect(findTerms(language === 'en' ? glossaryEn : glossaryKo, language, wanted)[0]).toBe(id);
    expect(findTerms(glossaryEn, 'en', 'nothing of the kind')).toEqual([]);
  });
});
