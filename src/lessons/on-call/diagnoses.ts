import type { LocalizedText } from '../../engine/kernel/language.ts';
import { BROKERS, CLIENTS, CONSUMERS, CONTROLLERS, LINK_ENDS, PARTITIONS } from './shop.ts';

export const DIAGNOSIS_GROUPS = ['machines', 'configs', 'clients'] as const;

interface DiagnosisKind {
  readonly group: (typeof DIAGNOSIS_GROUPS)[number];
  readonly label: LocalizedText;
  /** The question for its place, and the choices for each part of the answer. */
  readonly where: LocalizedText;
  readonly places: readonly (readonly string[])[];
}

const ON_BROKER = { where: { en: 'On which broker?', ko: '어느 브로커인가요?' }, places: [BROKERS] };
const ON_LINK = { where: { en: 'One end of the link', ko: '연결의 한쪽 끝' }, places: [LINK_ENDS, LINK_ENDS] };
const IN_CLIENT = { where: { en: 'In which client?', ko: '어느 클라이언트인가요?' }, places: [CLIENTS] };
const IN_CONSUMER = { ...IN_CLIENT, places: [CONSUMERS] };
const EVERYWHERE = { where: { en: '', ko: '' }, places: [] };

/** The causes that a learner can name, which are the same in every case. Some are never right. */
export const DIAGNOSES = {
  deadBroker: { group: 'machines', label: { en: 'A broker was killed', ko: '브로커가 강제 종료됨' }, ...ON_BROKER },
  deadController: {
    group: 'machines',
    label: { en: 'A controller went down', ko: '컨트롤러가 다운됨' },
    where: { en: 'Which controller?', ko: '어느 컨트롤러인가요?' },
    places: [CONTROLLERS],
  },
  failedDisk: { group: 'machines', label: { en: 'A disk has failed', ko: '디스크가 고장 남' }, ...ON_BROKER },
  cutLink: { group: 'machines', label: { en: 'A link is cut', ko: '네트워크 연결이 끊김' }, ...ON_LINK },
  slowLink: {
    group: 'machines',
    label: { en: 'A slow link causes retries', ko: '느린 연결 탓에 재시도함' },
    ...ON_LINK,
  },
  throttle: {
    group: 'configs',
    label: { en: 'Replication is throttled', ko: '복제에 스로틀이 걸림' },
    where: { en: 'Which broker cannot catch up?', ko: '어느 브로커가 따라잡지 못하나요?' },
    places: [BROKERS],
  },
  sizeLimit: { group: 'configs', label: { en: 'A size limit is too low', ko: '크기 제한이 너무 작음' }, ...ON_BROKER },
  retention: { group: 'configs', label: { en: 'Retention is too short', ko: '보존 기간이 너무 짧음' }, ...EVERYWHERE },
  wrongTopic: { group: 'configs', label: { en: 'A topic name is wrong', ko: '토픽 이름이 틀림' }, ...IN_CLIENT },
  wrongGroup: { group: 'configs', label: { en: 'A group id is wrong', ko: '그룹 ID가 틀림' }, ...IN_CONSUMER },
  traffic: { group: 'clients', label: { en: 'Traffic stays too high', ko: '트래픽이 계속 너무 많음' }, ...EVERYWHERE },
  slowProcessing: {
    group: 'clients',
    label: { en: 'Processing has slowed down', ko: '처리가 느려짐' },
    ...IN_CONSUMER,
  },
  poisonRecord: {
    group: 'clients',
    label: { en: 'One record keeps failing', ko: '레코드 하나가 계속 실패함' },
    where: { en: 'In which partition?', ko: '어느 파티션인가요?' },
    places: [PARTITIONS],
  },
  pollInterval: {
    group: 'clients',
    label: { en: 'Batches outlast the poll interval', ko: '배치 처리가 poll 간격을 넘김' },
    ...IN_CONSUMER,
  },
} as const satisfies Record<string, DiagnosisKind>;

export type DiagnosisName = keyof typeof DIAGNOSES;
export const DIAGNOSIS_NAMES = Object.keys(DIAGNOSES) as readonly DiagnosisName[];

/** A cause with its place. */
export interface Diagnosis {
  readonly name: DiagnosisName;
  readonly place: readonly string[];
}

/** Returns whether two diagnoses agree. The ends of a link may be in any order. */
export function isSameDiagnosis(named: Diagnosis | null, actual: Diagnosis): boolean {
  return named?.name === actual.name && named.place.toSorted().join() === actual.place.toSorted().join();
}

/** The two goals of every case. */
export const CASE_GOALS: readonly LocalizedText[] = [
  { en: 'Name the cause and its place.', ko: '원인과 그 위치를 맞힙니다.' },
  {
    en: 'Repair the shop, without weakening it or losing orders avoidably.',
    ko: '시스템을 약하게 만들거나 주문을 불필요하게 잃지 않고 복구합니다.',
  },
];
