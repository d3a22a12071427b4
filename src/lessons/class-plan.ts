import type { LocalizedText } from './format/lesson.ts';

/** One lesson in the class plan, with its duration and instructions for the teacher. */
export interface ClassStep {
  readonly minutes: number;
  /** The lesson's id. */
  readonly lesson: string;
  readonly does: LocalizedText;
}

/** The duration of a class. */
export const CLASS_MINUTES = 50;

/** A single class for people who are new to Kafka. Each step depends only on earlier ones. */
export const CLASS_PLAN: readonly ClassStep[] = [
  {
    minutes: 5,
    lesson: 'the-cast',
    does: {
      en: 'Open it on the projector. Point at each machine and let the class say what it is for, then play the lesson yourself.',
      ko: '프로젝터에 띄웁니다. 머신을 하나씩 가리키며 무슨 일을 하는지 묻고, 레슨은 직접 진행합니다.',
    },
  },
  {
    minutes: 6,
    lesson: 'one-record',
    does: {
      en: 'Ask for the prediction by show of hands. Send a record with a word from the class, and pause wherever it arrives.',
      ko: '손을 들어 예측하게 합니다. 학생이 고른 단어를 레코드로 보내고, 레코드가 도착하는 곳마다 일시 정지합니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'three-replicas',
    does: {
      en: 'Let two learners do it at the projector: one takes the power from brokers, the other says beforehand whether writes will go on.',
      ko: '두 학생이 앞에 나와서 합니다. 한 명은 브로커의 전원을 끄고, 다른 한 명은 그때마다 쓰기가 계속될지 먼저 말합니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'high-watermark',
    does: {
      en: 'Ask for the prediction, and let one learner of each opinion say why. Then a third one cuts the link at the projector.',
      ko: '예측을 묻고, 의견마다 한 명씩 이유를 말하게 합니다. 그런 다음 다른 학생이 앞에 나와 선을 끊습니다.',
    },
  },
  {
    minutes: 9,
    lesson: 'acks',
    does: {
      en: 'Give each pair the link with a seed of its own. Collect on the board how many records each producer lost: the numbers differ, and the rule does not.',
      ko: '두 명씩 짝을 지어 시드가 서로 다른 링크를 줍니다. 프로듀서마다 잃은 레코드 수를 칠판에 모읍니다. 숫자는 달라도 규칙은 같습니다.',
    },
  },
  {
    minutes: 6,
    lesson: 'controller',
    does: {
      en: 'Ask for the prediction, then let the class choose who kills the controller. Open “Why?” on the new one and read it aloud.',
      ko: '예측을 묻고, 누가 컨트롤러를 강제 종료할지 학생들이 정하게 합니다. 새 컨트롤러에서 ‘왜?’를 열어 함께 읽습니다.',
    },
  },
  {
    minutes: 8,
    lesson: 'rolling-upgrade',
    does: {
      en: 'Let the pairs do it without hints, again each with its own seed. Whoever is done first shows it, and the class says why no client noticed.',
      ko: '짝마다 다른 시드로 힌트 없이 해 보게 합니다. 가장 먼저 끝낸 짝이 앞에서 보여 주고, 클라이언트가 왜 알아차리지 못했는지 함께 이야기합니다.',
    },
  },
];
