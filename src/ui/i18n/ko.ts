import { levelsKo } from './levels-ko.ts';
import { stageKo } from './stage-ko.ts';
import { narratorKo } from './narrator-ko.ts';
import { menuKo } from './menu-ko.ts';
import { chartsKo, panelKo, panelsKo, detailsKo } from './inspector-ko.ts';
import { dialogsKo } from './dialogs-ko.ts';
import { runStatesKo } from './run-states-ko.ts';
import { codecsKo, filesKo } from './files-ko.ts';
import { lessonsKo } from './lessons-ko.ts';
import { legacyKo } from './legacy-ko.ts';
import { operatorKo } from './operator-ko.ts';
import { flowKo } from './flow-ko.ts';
import { glossaryUiKo } from './glossary-ui-ko.ts';
import { paletteKo, shortcutsKo } from './palette-ko.ts';
import { sharingKo } from './sharing-ko.ts';
import { whyKo } from './why-ko.ts';
import { timeKo } from './time-ko.ts';
import type { Dictionary } from './en.ts';
import { runsKo } from './runs-ko.ts';
import { newClusterKo } from './new-cluster-ko.ts';
import { servedKo } from './served-ko.ts';
import { terminalKo } from './terminal-ko.ts';
import { controlPlaneKo } from './control-plane-ko.ts';
import { modesKo } from './modes-ko.ts';
import { zonesKo } from './zones-ko.ts';
import { storyKo } from './story-ko.ts';

export const ko: Dictionary = {
  appName: 'highwater',
  language: { code: 'ko', switch: 'English: 영어로 보기' },
  theme: {
    toLight: '밝은 테마',
    toDark: '어두운 테마',
    toProjector: '프로젝터 모드',
    withoutProjector: '프로젝터 모드 끄기',
  },
  header: {
    pageTitle: 'Highwater: Apache Kafka 시뮬레이터',
    navigation: '주 메뉴',
    course: '코스',
    breakIt: '깨뜨려 보기',
    open: '파일 또는 링크 열기',
    save: '저장 및 내보내기',
    gif: 'GIF로 내보내기',
    addTopic: '토픽 추가',
    addBroker: '브로커 추가',
    addProducer: '프로듀서 추가',
    addConsumer: '컨슈머 추가',
    help: '도움말',
    scenarios: '시나리오',
    share: '공유',
    shared: '링크를 복사했습니다',
    invariantsShort: (holding, all) => (holding === all ? `검사 ${all}개 통과` : `검사 ${all - holding}개 실패`),
    loss: '데이터 유실',
    lossAllowed: '보장 범위 밖의 유실',
    lossByOldBug: '옛 카프카의 버그로 유실',
    invariantsHint: '클러스터가 언제나 지켜야 하는 조건을 실행 내내 검사합니다.',
    more: '더 보기',
  },
  timing: { classroom: '슬로 모션', kafka: '실시간' },
  levels: levelsKo,
  stage: stageKo,
  story: storyKo,
  controlPlane: controlPlaneKo,
  modes: modesKo,
  menu: menuKo,
  panel: panelKo,
  panels: panelsKo,
  charts: chartsKo,
  details: detailsKo,
  why: whyKo,
  flow: flowKo,
  zones: zonesKo,
  lessons: lessonsKo,
  legacy: legacyKo,
  files: filesKo,
  operator: operatorKo,
  codecs: codecsKo,
  glossary: glossaryUiKo,
  terminal: terminalKo,
  palette: paletteKo,
  shortcuts: shortcutsKo,
  narrator: narratorKo,
  timeline: {
    label: '타임라인',
    yourMessage: '내 메시지',
    playback: '재생 제어',
    timingHeading: '시간 설정 (바꾸면 새로 실행합니다)',
    stretched: '눈으로 볼 수 있게 네트워크 지연을 늘렸습니다',
    play: '재생',
    pause: '일시 정지',
    previous: '이전 이벤트',
    speedOf: (speed) => `${speed}×`,
    cannotKeepUp: '이 컴퓨터가 따라가지 못해 느리게 재생합니다',
    slowerHint: (asked, reached) => `${asked}×를 요청했지만 이 컴퓨터에서는 ${reached}×로 실행됩니다`,
    moment: '보고 있는 시점',
    scrub: '끌면 과거를 볼 수 있습니다. Shift와 화살표 키로 다음 이벤트로 이동합니다',
  },
  time: timeKo,
  served: servedKo,
  dialog: dialogsKo,
  sharing: sharingKo,
  runs: runsKo,
  newCluster: newClusterKo,
  states: runStatesKo,
  ago: { seconds: (seconds) => `${seconds}초`, minutes: (minutes) => `${minutes}분` },
};
